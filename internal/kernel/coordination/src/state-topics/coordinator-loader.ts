import { BrokerError } from '@streambus/broker-api';
import { CoordinatorError } from '@streambus/coordinator';
import type { MetadataDelta } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import { type Clock, type Logger, reportIfProgrammingError, toError, withDeadline } from '@streambus/runtime';

/** Time until a partition that could not be read is read again. */
const retryAfterMs = 5_000;

/** Time for a new leader to learn the high watermark from its followers. They may have to wait for this broker to start. */
const knownWithinMs = 500;

/** A coordinator whose state is stored in the partitions of an internal topic. */
export interface LoadedCoordinator {
  /** Reads the state of a partition from its log. */
  load(partition: number, leaderEpoch: number): Promise<void>;
  /** Forgets the state of a partition, because another broker coordinates it, or because it is to be loaded again. */
  unload(partition: number, successor?: Successor): void;
}

/** The next leader of a partition, which can be the same broker in a new leader epoch. */
export interface Successor {
  readonly leader: number;
  readonly leaderEpoch: number;
}

export interface CoordinatorLoaderDependencies {
  readonly nodeId: number;
  /** The internal topic that stores the coordinator's state. */
  readonly topic: string;
  readonly partitions: Pick<PartitionManager, 'settled' | 'lookup'>;
  readonly coordinator: LoadedCoordinator;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A partition of the internal topic whose leader is this broker. */
interface Led {
  readonly leaderEpoch: number;
  /** Set if its state cannot be loaded. */
  failure: { readonly sinceMs: number } | undefined;
  /** Resolves when its state is loaded, has failed to load, or waits for other replicas. */
  loading: Promise<void>;
}

/**
 * Loads the state of a coordinator when this broker becomes the leader of a partition, and unloads it when another broker does. Another leader may have
 * changed the state, so it is read again in each leader epoch.
 */
export class CoordinatorLoader {
  readonly #dependencies: CoordinatorLoaderDependencies;
  readonly #led = new Map<number, Led>();

  constructor(dependencies: CoordinatorLoaderDependencies) {
    this.#dependencies = dependencies;
  }

  follow(delta: MetadataDelta): void {
    for (const { name, partition, after } of delta.partitions) {
      if (name !== this.#dependencies.topic) continue;
      const epoch = after?.leader === this.#dependencies.nodeId ? after.leaderEpoch : undefined;
      if (this.#led.get(partition)?.leaderEpoch === epoch) continue;
      if (this.#led.delete(partition)) this.#dependencies.coordinator.unload(partition, successorOf(after));
      if (epoch !== undefined) this.#take(partition, epoch);
    }
  }

  /**
   * Resolves when all partitions are loaded, except those that wait for other replicas. Partitions that failed are
   * tried again; requests for partitions that wait for replicas receive COORDINATOR_LOAD_IN_PROGRESS.
   */
  async loaded(): Promise<void> {
    const nowMs = this.#dependencies.clock.monotonicMs();
    for (const [partition, { leaderEpoch, failure }] of this.#led) {
      if (failure !== undefined && nowMs - failure.sinceMs >= retryAfterMs) this.#take(partition, leaderEpoch, true);
    }
    await Promise.all([...this.#led.values()].map(({ loading }) => loading));
  }

  /** Whether this broker is the leader of a partition and cannot read it. */
  isUnreadable(partition: number): boolean {
    return this.#led.get(partition)?.failure !== undefined;
  }

  #take(partition: number, leaderEpoch: number, again = false): void {
    const led: Led = { leaderEpoch, failure: undefined, loading: Promise.resolve() };
    this.#led.set(partition, led);
    led.loading = this.#whileIndependent(partition, this.#load(partition, led, again));
  }

  /** Loads a partition once its leader knows the high watermark. */
  async #whileIndependent(partition: number, load: Promise<void>): Promise<void> {
    const { topic, partitions, clock } = this.#dependencies;
    let isDone = false;
    const loaded = load.finally(() => {
      isDone = true;
    });
    while (!isDone) {
      await withDeadline(loaded, { clock, timeoutMs: knownWithinMs });
      const lookup = partitions.lookup(topic, partition);
      if (lookup.kind === 'leading' && lookup.partition.latestOffset === undefined) return;
    }
  }

  /** An unreadable partition makes its own groups or transactions unavailable, and no others. */
  async #load(partition: number, led: Led, again: boolean): Promise<void> {
    const { topic, partitions, coordinator, clock, logger } = this.#dependencies;
    // The same change of the metadata opens the partition and makes it the leader.
    await partitions.settled(topic);
    if (this.#led.get(partition) !== led) return;
    try {
      await coordinator.load(partition, led.leaderEpoch);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      led.failure = { sinceMs: clock.monotonicMs() };
      if (again || this.#led.get(partition) !== led) return;
      if (thrown instanceof BrokerError && thrown.code === 'BROKER_STOPPING') return;
      if (thrown instanceof CoordinatorError && thrown.code === 'COORDINATOR_NOT_LEADER') {
        logger.info(
          { topic, partition },
          'cannot load a coordinator partition: its replica on this broker is not the leader yet, or is resigning',
        );
        return;
      }
      logger.error(
        { err: toError(thrown), topic, partition },
        'cannot load consumer groups or transactions from a partition: they are unavailable until a retry succeeds',
      );
    }
  }
}

function successorOf(after: MetadataDelta['partitions'][number]['after']): Successor | undefined {
  return after?.leader === undefined ? undefined : { leader: after.leader, leaderEpoch: after.leaderEpoch };
}
