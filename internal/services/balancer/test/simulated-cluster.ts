import {
  type CommandOf,
  createMetadataStateMachine,
  isBeingReassigned,
  latestMetadataLevel,
  type MetadataState,
  type MetadataStateMachine,
  metadataFeature,
  type SingleCommand,
  supportedFeatures,
  targetReplicas,
} from '@streambus/metadata';
import { partitionKey } from '@streambus/runtime';
import {
  type BalanceDecision,
  type BalanceMove,
  type BalanceView,
  changedBy,
  type LoadReport,
  servedKey,
} from '../src/balance-view.ts';
import { decideBalance } from '../src/decide-balance.ts';
import { trackVacated } from '../src/vacated-brokers.ts';

/** Where a simulated broker runs. */
export interface SimulatedBroker {
  readonly brokerId: number;
  readonly rack?: string;
  readonly machine?: number;
}

/** A cluster of metadata alone for tests: every copy arrives at once. */
export class SimulatedCluster {
  readonly machine: MetadataStateMachine = createMetadataStateMachine();
  /** Bytes of each partition, by name and number. */
  readonly sizes = new Map<string, number>();
  /** Bytes per second that producers write to each partition, by name and number. */
  readonly traffic = new Map<string, number>();
  readonly away = new Set<number>();
  /** What brokers got or gave up; no time passes here. */
  readonly recent = new Set<string>();
  readonly vacated = new Set<number>();
  diskBytes = 1000;

  constructor(brokers: readonly SimulatedBroker[]) {
    this.machine.onDelta((delta, state) => trackVacated(this.vacated, delta, state));
    for (const { machine: _machine, ...broker } of brokers) this.join(broker);
    this.apply({ kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
    // Machines are known from a higher level on than the first brokers register with.
    for (const broker of brokers) if (broker.machine !== undefined) this.join(broker);
  }

  get state(): MetadataState {
    return this.machine.state;
  }

  apply(command: SingleCommand): void {
    const response = this.machine.apply(command);
    if (response.status === 'refused') throw new Error(`${command.kind}: ${response.refusal.message}`);
  }

  join({ brokerId, rack, machine }: SimulatedBroker): void {
    const incarnation = `${brokerId}-${this.state.version}`;
    const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
    this.apply({
      kind: 'registerBroker',
      brokerId,
      incarnation,
      endpoints,
      supportedFeatures,
      ...(rack !== undefined && { rack }),
      ...(machine !== undefined && { machine }),
    });
    this.apply({ kind: 'unfenceBroker', brokerId, incarnation });
    this.away.delete(brokerId);
    this.catchUp();
  }

  leave(brokerId: number): void {
    const { incarnation = '' } = this.state.brokers.get(brokerId) ?? {};
    this.apply({ kind: 'fenceBroker', brokerId, incarnation });
    this.away.add(brokerId);
  }

  createTopic(name: string, placement: CommandOf<'createTopic'>['placement']): void {
    const topicId = `00000000-0000-4000-8000-${String(this.state.version).padStart(12, '0')}`;
    this.apply({ kind: 'createTopic', name, topicId, placement });
  }

  decide(started: ReadonlySet<string> = new Set(), maxMoves = 3): BalanceDecision {
    const active = [...this.state.brokers.values()].filter(({ status }) => status === 'active');
    const steady = new Set(active.map(({ brokerId }) => brokerId));
    const view: BalanceView = {
      state: this.state,
      steady,
      away: this.away,
      vacated: this.vacated,
      started,
      recent: this.recent,
      declined: new Set(),
      maxMoves,
      reports: new Map(Array.from(steady, (id) => [id, this.#reportOf(id)])),
      isTrafficNew: true,
      fullPercent: 80,
    };
    return decideBalance(view);
  }

  /** Starts what was decided. @returns the moves */
  begin({ moves, served, unserved, cancelled }: BalanceDecision): readonly BalanceMove[] {
    for (const { name, partition } of cancelled) this.apply({ kind: 'cancelReassignment', name, partition });
    for (const brokerId of served) this.#configure(brokerId, { operation: 'set', key: servedKey, value: 'true' });
    for (const brokerId of unserved) this.#configure(brokerId, { operation: 'delete', key: servedKey });
    for (const { name, partition, to } of moves)
      this.apply({ kind: 'beginReassignment', name, partition, targetReplicas: to });
    return moves;
  }

  /** Follows decisions until there is nothing left to do. @throws Error if that takes too long */
  balance(maxRounds = 1000): readonly BalanceMove[] {
    const all: BalanceMove[] = [];
    for (let round = 0; round < maxRounds; round++) {
      const decision = this.decide();
      const moves = this.begin(decision);
      this.catchUp();
      this.apply({ kind: 'electPreferredLeaders' });
      if (moves.length + decision.served.length + decision.unserved.length === 0) return all;
      all.push(...moves);
      for (const changed of moves.flatMap((move) => changedBy(move, this.away))) this.recent.add(changed);
    }
    throw new Error(`it still moves partitions after ${maxRounds} rounds`);
  }

  /** All replicas of running brokers get in sync, and reassignments end. */
  catchUp(): void {
    for (const { name, partitions } of this.state.topics.values()) {
      for (const [partition, { leader, partitionEpoch, replicas }] of partitions.entries()) {
        if (leader === undefined) continue;
        const isr = replicas.filter((id) => this.state.brokers.get(id)?.status === 'active');
        this.apply({
          kind: 'changePartition',
          name,
          partition,
          partitionEpoch,
          isr: isr.map((brokerId) => ({ brokerId })),
        });
        const present = this.state.topics.get(name)?.partitions[partition];
        if (present !== undefined && isBeingReassigned(present))
          this.apply({ kind: 'finishReassignment', name, partition });
      }
    }
  }

  /** The replicas of every partition, by name and number. */
  replicas(): ReadonlyMap<string, readonly number[]> {
    const found = new Map<string, readonly number[]>();
    for (const { name, partitions } of this.state.topics.values())
      for (const [index, partition] of partitions.entries()) found.set(`${name}-${index}`, targetReplicas(partition));
    return found;
  }

  loadOf(brokerId: number): number {
    return [...this.replicas().values()].filter((replicas) => replicas.includes(brokerId)).length;
  }

  usedBytes(brokerId: number): number {
    let used = 0;
    for (const [name, replicas] of this.replicas()) if (replicas.includes(brokerId)) used += this.sizes.get(name) ?? 0;
    return used;
  }

  #configure(brokerId: number, change: CommandOf<'configureBroker'>['changes'][number]): void {
    this.apply({ kind: 'configureBroker', brokerId, changes: [change] });
  }

  #reportOf(brokerId: number): LoadReport {
    const sizes = new Map<string, number>();
    const traffic = new Map<string, number>();
    for (const { name, topicId, partitions } of this.state.topics.values()) {
      for (const [index, { replicas, leader }] of partitions.entries()) {
        const key = partitionKey(topicId, index);
        if (replicas.includes(brokerId)) sizes.set(key, this.sizes.get(`${name}-${index}`) ?? 0);
        if (leader === brokerId) traffic.set(key, this.traffic.get(`${name}-${index}`) ?? 0);
      }
    }
    return { disk: { usedBytes: this.usedBytes(brokerId), totalBytes: this.diskBytes }, sizes, traffic };
  }
}
