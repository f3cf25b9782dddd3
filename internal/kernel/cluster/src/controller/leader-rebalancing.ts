import type { MetadataState, MetadataStore, Partition, TopicPartition } from '@streambus/metadata';
import {
  alignedDelayMs,
  type Clock,
  type Logger,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';

export interface LeaderRebalancingOptions {
  /** Interval between two checks, in milliseconds. */
  readonly checkIntervalMs: number;
  /**
   * Percentage of a broker's preferred partitions that others may lead before a rebalance starts
   * (`leader.imbalance.per.broker.percentage`).
   */
  readonly toleratedPercentage: number;
  /** How long a broker must have been active (`leader.rebalance.delay.seconds`). */
  readonly delayMs?: number;
}

export interface LeaderRebalancingDependencies {
  readonly store: Pick<MetadataStore, 'state' | 'electPreferredLeaders'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Leaderships return to a broker in this many steps, to spread the load of reconnecting clients. Small steps are merged. */
const stepsPerBroker = 10;
const minPartitionsPerStep = 10;

/**
 * Partitions that should return to their preferred leader in the next step. The preferred leader must be in sync and its broker active.
 *
 * @param isSettled - whether a broker incarnation has been active for long enough
 */
export function duePreferredElections(
  { topics, brokers, brokerLoads }: Pick<MetadataState, 'topics' | 'brokers' | 'brokerLoads'>,
  toleratedPercentage: number,
  isSettled: (incarnation: string) => boolean,
): readonly TopicPartition[] {
  const preferring = new Map<number, { readonly ledByOthers: TopicPartition[]; away: number }>();
  for (const { name, partitions } of topics.values()) {
    for (const { partition, preferred, canReturn } of displacedIn(partitions)) {
      const of = preferring.get(preferred) ?? { ledByOthers: [], away: 0 };
      preferring.set(preferred, of);
      of.away++;
      if (canReturn) of.ledByOthers.push({ name, partition });
    }
  }
  return [...preferring].flatMap(([brokerId, { ledByOthers, away }]) => {
    const broker = brokers.get(brokerId);
    if (broker?.status !== 'active' || broker.demotion !== undefined || !isSettled(broker.incarnation)) return [];
    const count = brokerLoads.get(brokerId)?.preferredLeaderCount ?? 0;
    if (away * 100 <= toleratedPercentage * count) return [];
    return ledByOthers.slice(0, Math.max(minPartitionsPerStep, Math.ceil(count / stepsPerBroker)));
  });
}

/** A partition whose leader is not its preferred leader. */
interface Displaced {
  readonly partition: number;
  readonly preferred: number;
  readonly canReturn: boolean;
}

/** The check runs every few seconds, and looks only at the topics that have changed since. */
const displacedOfLists = new WeakMap<readonly Partition[], readonly Displaced[]>();

function displacedIn(partitions: readonly Partition[]): readonly Displaced[] {
  const known = displacedOfLists.get(partitions);
  if (known !== undefined) return known;
  const found: Displaced[] = [];
  for (let partition = 0; partition < partitions.length; partition++) {
    const { replicas, isr, leader } = partitions[partition] as Partition;
    const preferred = replicas[0] as number;
    if (leader !== preferred) found.push({ partition, preferred, canReturn: isr.includes(preferred) });
  }
  displacedOfLists.set(partitions, found);
  return found;
}

/**
 * Returns leaderships to preferred leaders, one step at each check, with one metadata entry for each step. A broker
 * must be active at two checks in a row, so that a broker in a restart loop gets no leaderships, and for
 * `delayMs`. The metadata has no timestamps, so a new controller starts counting at its first check.
 *
 * @returns a function that stops the task
 */
export function startLeaderRebalancing(
  { checkIntervalMs, toleratedPercentage, delayMs = 0 }: LeaderRebalancingOptions,
  { store, clock, logger }: LeaderRebalancingDependencies,
): () => void {
  const ending = new AbortController();
  let dueAtMs: ReadonlyMap<string, number> = new Map();
  let timer: Timer;
  const check = async (): Promise<void> => {
    const nowMs = clock.monotonicMs();
    const isSettled = (incarnation: string): boolean => (dueAtMs.get(incarnation) ?? Number.POSITIVE_INFINITY) <= nowMs;
    const partitions = duePreferredElections(store.state, toleratedPercentage, isSettled);
    const active = [...store.state.brokers.values()].filter(({ status }) => status === 'active');
    dueAtMs = new Map(active.map(({ incarnation }) => [incarnation, dueAtMs.get(incarnation) ?? nowMs + delayMs]));
    if (partitions.length === 0) return;
    const { elections } = await store.electPreferredLeaders({ partitions }, { signal: ending.signal });
    const count = elections.filter(({ outcome }) => outcome === 'elected').length;
    logger.info({ count }, 'moved leaderships back to the preferred replicas');
  };
  const schedule = (): void => {
    timer = clock.setTimer(alignedDelayMs(clock, checkIntervalMs), () => {
      void check()
        .catch((thrown: unknown) => {
          reportIfProgrammingError(thrown);
          if (!ending.signal.aborted)
            logger.warn({ err: toError(thrown) }, 'cannot move leaderships back to the preferred replicas');
        })
        .then(() => {
          if (!ending.signal.aborted) schedule();
        });
    });
  };
  schedule();
  return () => {
    ending.abort();
    timer.cancel();
  };
}
