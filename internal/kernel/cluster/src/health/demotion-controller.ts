import {
  type Broker,
  type Demotion,
  demotionsFromLevel,
  type MetadataState,
  type MetadataStore,
  metadataLevel,
  type SingleCommand,
} from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { type Clock, delay, type Logger, reportIfProgrammingError } from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';
import { transferMetadataLeadership } from '../controller/leadership-transfer.ts';
import type { Handovers } from '../handover/handovers.ts';
import { type DemotionChange, decideDemotion } from './decide-demotion.ts';
import type { PeerHealth } from './peer-health.ts';
import type { BrokerScores } from './scores.ts';

const warnEveryMs = 60_000;
/** A decision rests on current measurements, so it is not retried for long. */
const timeoutMs = 2000;
/** The controller accepts no proposals during a transfer, so one that fails must not be repeated at once. */
const retryAfterMs = 1000;

export interface DemotionControllerDependencies {
  /** The settings in force. */
  readonly config: Pick<BrokerConfig, 'nodeId' | 'brokerDemotionMode'>;
  readonly node: Pick<RaftNode, 'status' | 'subscribe' | 'transferLeadership'>;
  readonly store: Pick<MetadataStore, 'state' | 'batch'>;
  readonly health: Pick<PeerHealth, 'earlySuspects' | 'read'>;
  readonly handovers?: Pick<Handovers, 'anticipate'> | undefined;
  readonly scores: Pick<BrokerScores, 'all' | 'unwell' | 'update'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly stopping: AbortSignal;
}

/** Updates the scores, and carries out {@link decideDemotion} while this broker is the controller. */
export class DemotionController {
  readonly #dependencies: DemotionControllerDependencies;
  #warnedMs = Number.NEGATIVE_INFINITY;
  #isActing = false;
  /** The early suspects whose handover has begun. */
  #anticipated: readonly number[] = [];

  constructor(dependencies: DemotionControllerDependencies) {
    this.#dependencies = dependencies;
  }

  /** @returns whether a broker is unwell: only further measurements can end that */
  check(): boolean {
    const { node, scores, stopping } = this.#dependencies;
    scores.update();
    if (!this.#isActing && !stopping.aborted && node.status().role === 'leader') this.#decide();
    if (!stopping.aborted) this.#prepareForDemotion();
    return scores.unwell().length > 0;
  }

  get #mayAct(): boolean {
    const { config, store } = this.#dependencies;
    return config.brokerDemotionMode === 'act' && metadataLevel(store.state) >= demotionsFromLevel;
  }

  /**
   * Takes the steps that need a suspect's cooperation while its delays are still being measured, because each message
   * over a lossy link can take half a second. A false alarm costs a change of controller, and moves no partition.
   */
  #prepareForDemotion(): void {
    const { config, node, store, health, handovers } = this.#dependencies;
    const early = health.earlySuspects();
    this.#anticipated = this.#anticipated.filter((id) => early.includes(id));
    if (early.length === 0 || !this.#mayAct) return;
    const brokers = [...store.state.brokers.values()];
    if (brokers.some(({ demotion }) => demotion !== undefined)) return;
    const { leader, members } = node.status();
    if (early.includes(config.nodeId)) {
      if (leader === config.nodeId && !this.#isActing && this.#hasSuccessor()) void this.#act(() => this.#resign());
      return;
    }
    // Any voter can succeed a suspect controller.
    const mayDecide =
      leader === config.nodeId || (early.includes(leader) && members.voters.some((id) => id === config.nodeId));
    for (const { brokerId, incarnation } of mayDecide ? brokers : []) {
      if (!early.includes(brokerId) || this.#anticipated.includes(brokerId)) continue;
      this.#anticipated = [...this.#anticipated, brokerId];
      const demotion = { stage: 'demoted', symptom: 'network', sinceMs: 0 } as const;
      handovers?.anticipate({ kind: 'updateBroker', brokerId, incarnation, demotion });
    }
  }

  #decide(): void {
    const { config, store, scores, clock } = this.#dependencies;
    const { state } = store;
    const demoted = [...state.brokers.values()].filter(({ demotion }) => demotion !== undefined);
    const change = decideDemotion({
      brokers: state.brokers,
      brokerLoads: state.brokerLoads,
      mayAct: this.#mayAct,
      scores: scores.all,
      wallTimeMs: clock.wallTimeMs(),
    });
    const unfit = change === undefined ? demoted : change.reason === 'slow' ? change.brokers : [];
    // The successor has the same reports, and commits the demotion without this broker's disk or link.
    if (unfit.some(({ brokerId }) => brokerId === config.nodeId) && this.#hasSuccessor())
      void this.#act(() => this.#resign());
    else if (change !== undefined) void this.#act(() => this.#apply(change));
    if (change === undefined) this.#warnUnlessDemoted();
  }

  #hasSuccessor(): boolean {
    const { config, node, store } = this.#dependencies;
    return [...node.status().progress].some(
      ([id, { learner }]) => id !== config.nodeId && !learner && isFit(store.state, id),
    );
  }

  async #resign(): Promise<void> {
    const { config, health, clock, logger, stopping } = this.#dependencies;
    logger.info({}, 'this broker is slow or demoted: another broker must be the controller');
    const links = health.read().reports.get(config.nodeId)?.links ?? [];
    // Over one bad link, the transfer would fail or put the controller at its other end.
    const [worst] = links.toSorted((one, other) => other.silentMs + other.sustainedMs - one.silentMs - one.sustainedMs);
    const unwell = this.#dependencies.scores.unwell().map(({ brokerId }) => brokerId);
    await transferMetadataLeadership(this.#dependencies, worst === undefined ? unwell : [worst.peerId, ...unwell]);
    await delay(clock, retryAfterMs, stopping);
  }

  async #apply({ brokers, demotion, reason, suspect, replaced = [] }: DemotionChange): Promise<void> {
    const { store, logger, stopping: signal } = this.#dependencies;
    const commands = [...updatesOf(replaced, null), ...updatesOf(brokers, demotion)];
    await store.batch({ commands }, { signal, timeoutMs });
    const fieldsOf = (some: readonly Broker[]) => ({ brokers: some.map(({ brokerId }) => brokerId) });
    const fields = fieldsOf(brokers);
    if (replaced.length > 0)
      logger.info({ ...fieldsOf(replaced), reason: 'another broker is slow' }, 'ended the demotion of a broker');
    if (reason === 'slow') logger.warn({ ...suspect, ...fields }, 'demoted a slow broker');
    else if (demotion === null) logger.info({ ...fields, reason }, 'ended the demotion of a broker');
    else logger.info(fields, 'a demoted broker is well again, and returns to the in-sync replicas');
  }

  #warnUnlessDemoted(): void {
    const { config, store, scores, clock, logger } = this.#dependencies;
    if (clock.monotonicMs() - this.#warnedMs < warnEveryMs) return;
    for (const suspect of scores.unwell().filter(({ brokerId }) => !store.state.brokers.get(brokerId)?.demotion)) {
      this.#warnedMs = clock.monotonicMs();
      logger.warn({ ...suspect, mode: config.brokerDemotionMode }, 'a broker is slow, and is not demoted');
    }
  }

  async #act(action: () => Promise<void>): Promise<void> {
    const { clock, logger, stopping } = this.#dependencies;
    this.#isActing = true;
    try {
      await action();
    } catch (err) {
      reportIfProgrammingError(err);
      if (!stopping.aborted) logger.warn({ err }, 'cannot change the demotion of a broker; retrying');
      await delay(clock, retryAfterMs, stopping).catch(() => {});
    } finally {
      this.#isActing = false;
    }
  }
}

function updatesOf(brokers: readonly Broker[], demotion: Demotion | null): SingleCommand[] {
  return brokers.map(({ brokerId, incarnation }) => ({ kind: 'updateBroker', brokerId, incarnation, demotion }));
}

function isFit({ brokers }: MetadataState, brokerId: number): boolean {
  const broker = brokers.get(brokerId);
  return broker?.status === 'active' && broker.demotion === undefined;
}
