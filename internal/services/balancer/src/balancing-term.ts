import type { BrokerPresence } from '@streambus/cluster';
import {
  isBeingReassigned,
  type MetadataDelta,
  type MetadataState,
  type MetadataStore,
  metadataLevel,
  type SingleCommand,
  submitEach,
} from '@streambus/metadata';
import {
  type Clock,
  type Logger,
  partitionKey,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';
import type { BrokerConfig } from '@streambus/settings';
import {
  type BalanceDecision,
  type BalanceMove,
  type BalanceView,
  changedBy,
  demotedBrokers,
  type LoadReport,
  servedKey,
} from './balance-view.ts';
import { decideBalance } from './decide-balance.ts';
import { LoadReports, type RequestLoad } from './load-reports.ts';

/** Settings of the {@link BalancingTerm}. The first one can change while it runs. */
export type BalancerConfig = Pick<
  BrokerConfig,
  'balanceEnable' | 'balanceCheckIntervalSeconds' | 'balanceAbsenceSeconds' | 'balanceDiskPercent'
> &
  Partial<Pick<BrokerConfig, 'leaderRebalanceDelaySeconds'>>;

export interface BalancerDependencies {
  readonly store: Pick<MetadataStore, 'state' | 'submit' | 'read' | 'subscribe'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly askLoad: RequestLoad;
  /** See {@link BalanceView.vacated}. The balancer adds the brokers that its own moves have left empty. */
  readonly vacated: Set<number>;
}

/** The state of the balancer, as shown to operators. */
export interface BalanceStatus {
  readonly isEnabled: boolean;
  readonly waitsFor: string;
  readonly reports: ReadonlyMap<number, LoadReport>;
  readonly underWay: readonly BalanceMove[];
  /** The next ones, {@link maxShown} at most. */
  readonly next: readonly BalanceMove[];
}

/** Partitions that move at the same time. */
const maxMoves = 10;
const maxShown = 100;

/**
 * Traffic is measured over this many checks, so that a short burst moves nothing. Each change restarts the measurement.
 */
const checksPerMeasurement = 10;

/** For this long, a partition is not moved again for disk usage or traffic, and a cancelled move is not repeated. */
const recentMs = 3_600_000;

/** Delay between one move's end and the next one's start. It grows so that planning takes at most 5 % of the time. */
const soonMs = 200;
const pauseFactor = 20;

/** The first metadata level at which brokers can have settings that older versions do not know. */
const fromLevel = 2;

/** Balances the cluster for as long as this broker is the controller. */
export class BalancingTerm {
  readonly #config: BalancerConfig;
  readonly #dependencies: BalancerDependencies;
  readonly #presence: BrokerPresence;
  readonly #reports: LoadReports;
  readonly #ending = new AbortController();
  readonly #unsubscribe: () => void;
  /** Moves that this broker has started, by their partition. */
  readonly #started = new Map<string, BalanceMove>();
  /** When brokers got or gave up replicas and leaderships, by {@link replicaKey}. */
  readonly #changedAtMs = new Map<string, number>();
  /** When moves were cancelled, by their partition. */
  readonly #declinedAtMs = new Map<string, number>();
  #soon: Timer | undefined;
  #checks = 0;
  #decisionMs = 0;
  #isBusy = false;
  #isWanted = false;
  /** Whether no decision has used the measured traffic yet. */
  #isTrafficNew = false;
  /** Whether a broker was demoted during the current measurement, so that others had its traffic. */
  #isTrafficSkewed = false;

  /** @param presence - of all brokers, since this one became the controller */
  constructor(config: BalancerConfig, dependencies: BalancerDependencies, presence: BrokerPresence) {
    const { store, clock, askLoad } = dependencies;
    this.#config = config;
    this.#dependencies = dependencies;
    this.#presence = presence;
    this.#reports = new LoadReports(askLoad, clock, (checksPerMeasurement * this.#intervalMs) / 2);
    this.#unsubscribe = store.subscribe((delta) => this.#follow(delta), { isFromNow: true });
  }

  stop(): void {
    this.#ending.abort();
    this.#soon?.cancel();
    this.#unsubscribe();
  }

  /** Starts the moves that are needed. Called periodically. */
  async check(): Promise<void> {
    this.#checks += 1;
    const endsMeasurement = this.#checks % checksPerMeasurement === 0;
    await this.#reports.read(this.#steady(), endsMeasurement);
    const hasDemotion = demotedBrokers(this.#dependencies.store.state).length > 0;
    this.#isTrafficNew = endsMeasurement && !this.#isTrafficSkewed;
    this.#isTrafficSkewed = hasDemotion || (this.#isTrafficSkewed && !endsMeasurement);
    await this.#act();
  }

  async describe(): Promise<BalanceStatus> {
    const { store } = this.#dependencies;
    if (!this.#reports.areYoungerThan(2 * this.#intervalMs)) await this.#reports.read(this.#steady(), false);
    const { balanceEnable: isEnabled } = this.#config;
    const { moves, waitsFor } = this.#decide(store.state, maxShown + this.#started.size, !isEnabled);
    return {
      isEnabled,
      waitsFor,
      reports: this.#reports.all,
      underWay: [...this.#started.values()],
      next: moves.slice(0, maxShown),
    };
  }

  get #intervalMs(): number {
    return this.#config.balanceCheckIntervalSeconds * 1000;
  }

  /** Starts the next moves without waiting for the next check. Changes that arrive together are examined once. */
  #follow({ partitions }: MetadataDelta): void {
    if (this.#started.size === 0 || this.#soon !== undefined) return;
    const hasEnded = partitions.some(
      ({ topicId, partition, after }) =>
        this.#started.has(partitionKey(topicId, partition)) && (after === undefined || !isBeingReassigned(after)),
    );
    if (!hasEnded) return;
    this.#soon = this.#dependencies.clock.setTimer(Math.max(soonMs, this.#decisionMs * pauseFactor), () => {
      this.#soon = undefined;
      void this.#act();
    });
  }

  async #act(): Promise<void> {
    this.#isWanted = true;
    if (this.#isBusy) return;
    this.#isBusy = true;
    while (this.#isWanted && !this.#ending.signal.aborted) {
      this.#isWanted = false;
      this.#forgetArrived();
      if (!this.#config.balanceEnable) continue;
      try {
        const { clock, store } = this.#dependencies;
        const startedMs = clock.monotonicMs();
        const decision = this.#decide(store.state, maxMoves, this.#isTrafficNew);
        this.#decisionMs = clock.monotonicMs() - startedMs;
        this.#isTrafficNew = false;
        await this.#carryOut(decision);
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (this.#ending.signal.aborted) break;
        this.#dependencies.logger.warn({ err: toError(thrown) }, 'cannot balance the cluster; retrying');
      }
    }
    this.#isBusy = false;
  }

  #decide(state: MetadataState, atOnce: number, isTrafficNew: boolean): BalanceDecision {
    if (metadataLevel(state) < fromLevel) {
      const waitsFor = 'the upgrade of all brokers';
      return { moves: [], cancelled: [], served: [], unserved: [], waitsFor };
    }
    const view: BalanceView = {
      state,
      reports: this.#reports.all,
      steady: this.#steady(),
      away: this.#away(),
      vacated: this.#dependencies.vacated,
      started: new Set(this.#started.keys()),
      recent: new Set(this.#changedAtMs.keys()),
      declined: new Set(this.#declinedAtMs.keys()),
      fullPercent: this.#config.balanceDiskPercent,
      maxMoves: atOnce,
      isTrafficNew,
    };
    return decideBalance(view);
  }

  #away(): ReadonlySet<number> {
    return this.#presence.inStatus('fenced', this.#config.balanceAbsenceSeconds * 1000);
  }

  #steady(): ReadonlySet<number> {
    const delayMs = (this.#config.leaderRebalanceDelaySeconds ?? 0) * 1000;
    return this.#presence.inStatus('active', Math.max(this.#intervalMs, delayMs));
  }

  async #carryOut({ moves, cancelled, served, unserved }: BalanceDecision): Promise<void> {
    const { logger } = this.#dependencies;
    const commands: SingleCommand[] = [
      ...served.map((brokerId) => shareGiven(brokerId, true)),
      ...unserved.map((brokerId) => shareGiven(brokerId, false)),
      ...cancelled.map(({ name, partition }) => ({ kind: 'cancelReassignment' as const, name, partition })),
      ...moves.map(({ name, partition, to }) => ({
        kind: 'beginReassignment' as const,
        name,
        partition,
        targetReplicas: to,
      })),
    ];
    // A leadership move takes effect immediately; a partition with new replicas gets its leader when they are in sync.
    const handedOver = moves.filter(({ from, to }) => to.every((id) => from.includes(id)));
    if (handedOver.length > 0) {
      const partitions = handedOver.map(({ name, partition }) => ({ name, partition }));
      commands.push({ kind: 'electPreferredLeaders', partitions });
    }
    if (commands.length === 0) return;
    for (const move of moves) this.#started.set(partitionKey(move.topicId, move.partition), move);
    for (const { key } of cancelled) this.#started.delete(key);
    const refusals = await submitEach(this.#dependencies, commands, { signal: this.#ending.signal });
    for (const { name: topic, partition, from, to, reason } of moves)
      logger.info({ topic, partition, from, to }, `moving a partition: ${reason}`);
    const refused = refusals.find((refusal) => refusal !== undefined);
    if (refused !== undefined) logger.info({ reason: refused.message }, 'a partition stays where it is');
  }

  #noteArrival(move: BalanceMove, nowMs: number): void {
    const { store, vacated } = this.#dependencies;
    for (const changed of changedBy(move, this.#away())) this.#changedAtMs.set(changed, nowMs);
    for (const id of move.from) if (store.state.brokerLoads.get(id)?.replicaCount === 0) vacated.add(id);
  }

  #forgetArrived(): void {
    const { store, clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    for (const [key, move] of this.#started) {
      const { name, topicId, partition, to } = move;
      const topic = store.state.topics.get(name);
      const present = topic?.topicId === topicId ? topic.partitions[partition] : undefined;
      if (present !== undefined && isBeingReassigned(present)) continue;
      this.#started.delete(key);
      if (present === undefined) continue;
      const hasArrived = present.replicas.every((id, index) => id === to[index]);
      if (hasArrived) this.#noteArrival(move, nowMs);
      else this.#declinedAtMs.set(key, nowMs);
    }
    // A broker that returns may get its replicas back.
    const away = this.#away();
    for (const changed of this.#changedAtMs.keys())
      if (away.has(Number(changed.slice(changed.lastIndexOf('/') + 1)))) this.#changedAtMs.delete(changed);
    for (const times of [this.#changedAtMs, this.#declinedAtMs])
      for (const [each, atMs] of times) if (nowMs - atMs > recentMs) times.delete(each);
  }
}

function shareGiven(brokerId: number, isGiven: boolean): SingleCommand {
  const change = isGiven
    ? { operation: 'set' as const, key: servedKey, value: 'true' }
    : { operation: 'delete' as const, key: servedKey };
  return { kind: 'configureBroker', brokerId, changes: [change] };
}
