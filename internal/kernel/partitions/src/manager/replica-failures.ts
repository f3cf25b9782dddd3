import type { Partition } from '@streambus/replication';
import { damageIn } from '../disk/damaged-files.ts';
import type { FailingReplica, SuspendableReplicas } from '../failures/failing-replicas.ts';
import type { LostReplica } from '../failures/replica-loss.ts';
import type { HostedReplica, Suspension } from './hosted-replica.ts';
import type { ReplicaLifecycle } from './replica-lifecycle.ts';
import type { ReplicaLosses } from './replica-losses.ts';

type FindReplica = (topic: string, partition: number) => HostedReplica | undefined;

/** Replicas that cannot be used as the metadata says: their disk fails, or they lost records. */
export class ReplicaFailures implements SuspendableReplicas {
  readonly #find: FindReplica;
  readonly #lifecycle: Pick<ReplicaLifecycle, 'applyRole' | 'reopen' | 'update'>;
  readonly #losses: Pick<ReplicaLosses, 'begin'>;
  readonly #paused = new Set<HostedReplica>();

  constructor(
    find: FindReplica,
    lifecycle: Pick<ReplicaLifecycle, 'applyRole' | 'reopen' | 'update'>,
    losses: Pick<ReplicaLosses, 'begin'>,
  ) {
    this.#find = find;
    this.#lifecycle = lifecycle;
    this.#losses = losses;
  }

  stateOf({ topic, partition }: FailingReplica): 'absent' | 'failed' | 'rejecting' {
    const state = this.#find(topic, partition)?.state;
    if (state === undefined || state.kind === 'closed') return 'absent';
    return state.kind === 'open' && state.partition.failure !== undefined ? 'failed' : 'rejecting';
  }

  suspend(replica: FailingReplica, leaderEpoch: number): void {
    this.#suspend(replica, { leaderEpoch, mayFollow: false });
  }

  resume(replica: FailingReplica): void {
    const { suspension } = this.#find(replica.topic, replica.partition) ?? {};
    if (suspension !== undefined) this.#suspend(replica, { ...suspension, mayFollow: true });
  }

  /** Stops or resumes the fetching of a replica whose disk is below its floor. A leader continues to lead. */
  setPaused({ topic, partition }: FailingReplica, isPaused: boolean): void {
    const replica = this.#find(topic, partition);
    if (replica !== undefined) this.#setPaused(replica, isPaused);
  }

  endPauses(): void {
    for (const replica of this.#paused) this.#setPaused(replica, false);
  }

  #setPaused(replica: HostedReplica, isPaused: boolean): void {
    if (isPaused === this.#paused.has(replica)) return;
    if (isPaused) this.#paused.add(replica);
    else this.#paused.delete(replica);
    replica.isPaused = isPaused;
    if (replica.role.kind === 'follower') this.#lifecycle.applyRole(replica);
  }

  #suspend({ topic, partition }: FailingReplica, suspension: Suspension): void {
    const replica = this.#find(topic, partition);
    if (replica === undefined) return;
    replica.suspension = suspension;
    this.#lifecycle.applyRole(replica);
  }

  /**
   * Checks whether damaged records were found in a replica. If another replica is in sync, this one is copied again.
   * Otherwise it continues to serve its undamaged records.
   */
  checkDamage({ topic, partition }: Pick<Partition, 'topic' | 'partition'>): void {
    const replica = this.#find(topic, partition);
    if (replica?.state.kind !== 'open' || replica.loss !== undefined) return;
    const { damage } = replica.state.partition;
    if (damage === undefined || !hasOtherInSync(replica)) return;
    this.#losses.begin(replica, { lacks: 'tail', error: damage, isReported: false, damage: damageIn(damage) });
    this.#lifecycle.applyRole(replica);
  }

  /** The cluster knows that a replica lacks records, so the replica may follow a leader again. */
  markLossReported({ name, topicId, partition }: LostReplica): void {
    const replica = this.#find(name, partition);
    if (replica?.topic.topicId !== topicId || replica.loss === undefined) return;
    replica.loss.isReported = true;
    this.#lifecycle.update(replica);
  }

  /** Whether a replica is open, and no loss of records is known. */
  isComplete(topic: string, partition: number): boolean {
    const replica = this.#find(topic, partition);
    return replica?.state.kind === 'open' && replica.loss === undefined;
  }

  /**
   * Opens the undamaged records of a replica that lost some. Its partition has no leader, and the missing records may
   * be on other replicas.
   *
   * @returns undefined if the replica cannot be opened or lacks nothing
   */
  async openSurviving(topic: string, partition: number): Promise<Partition | undefined> {
    const replica = this.#find(topic, partition);
    if (replica?.loss?.isReported !== true) return undefined;
    if (replica.loss.damage !== undefined && replica.state.kind === 'offline') this.#lifecycle.reopen(replica);
    await replica.work;
    return replica.state.kind === 'open' ? replica.state.partition : undefined;
  }

  /** Records that a replica has recovered all of its lost records. */
  markRebuilt(topic: string, partition: number): void {
    const replica = this.#find(topic, partition);
    if (replica === undefined) return;
    replica.loss = undefined;
    replica.isRebuilt = true;
  }
}

function hasOtherInSync({ role }: HostedReplica): boolean {
  return role.kind === 'leader' ? role.registration.isr.length > 1 : role.leader !== undefined;
}
