import { type Clock, delay, type Timer } from '@streambus/runtime';
import { type AcknowledgeType, acknowledgeTypes, type ReleaseOptions, toBatches } from './acknowledgements.ts';
import type { Delivery, DeliverySource, PendingAcknowledgement } from './delivery.ts';
import { ShareError } from './share-error.ts';

/** A lease is renewed after this fraction of its duration, so that there is time for further attempts. */
const renewAfter = 1 / 3;
const checksPerLease = 10;
/** Above this limit, the oldest unconfirmed records are forgotten, and run again if they are redelivered. */
const maxUnconfirmed = 10_000;
/** Above this many bytes of the results of jobs, the others go into the next request. */
const maxOutputBytes = 1024 * 1024;
/** The response to any acknowledgement names the cancelled jobs. After this long without one, a worker polls for them. */
const cancellationPollMs = 500;
const lastResults = { timeoutMs: 5000, pollMs: 10 };

/** The acknowledgements of a partition in one request. */
export interface Outgoing {
  readonly partition: LeasedPartition;
  readonly acknowledgements: PendingAcknowledgement[];
  readonly sentAtMs: number;
}

/** What the last fetch response has said about a partition's leader. */
export interface LeaderTraits {
  readonly leaseMs: number;
  /** Whether it takes records back without counting their delivery. */
  readonly takesBack: boolean;
  /** Whether it counts crashes, and lets the leases of a queue outlast connections and leaders. */
  readonly hasLeases: boolean;
  /** Whether its queues store results and progress, and support holds. */
  readonly hasJobFeatures?: boolean;
  /** Whether its queues cancel active jobs. */
  readonly hasJobControl?: boolean;
  /** The longest delay of a release; 0 if it supports none. */
  readonly maxReleaseDelayMs: number;
}

export interface LeaseHost {
  readonly clock: Clock;
  readonly isQueue: boolean;
  /** Aborted when the worker leaves its group. */
  readonly leaving: AbortSignal;
  /** Called with the outcome of each acceptance and rejection. */
  onResult(delivery: Delivery, error: ShareError | undefined): void;
  /** Called while a renewal is overdue, because the partition may have a new leader. */
  onOverdue(): void;
}

/**
 * The leases that a worker has in one partition, and their acknowledgements. Sessions carry those, and come and go.
 *
 * Invariants:
 * 1. A record is held from its arrival until its result is confirmed or has failed, even if its lease is lost.
 * 2. A lease counts from the sending of the request that got or renewed it, so it ends here before it does on the broker.
 * 3. A record that arrives again while it is held does not start again, unless its handler may have stopped early,
 *    or the broker has counted its failure.
 */
export class LeasedPartition implements DeliverySource {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  leader: LeaderTraits = { leaseMs: 30_000, takesBack: false, hasLeases: false, maxReleaseDelayMs: 0 };
  /** The session that carries the acknowledgements. */
  session: { poke(): void } | undefined;
  /** The number of records that were handed back, and that the broker may not have yet. */
  handBacks = 0;
  readonly #host: LeaseHost;
  readonly #held = new Map<number, Delivery>();
  /** Records that were processed, and whose acceptance has failed. Their redelivery is accepted at once. */
  readonly #unconfirmed = new Map<number, Delivery>();
  readonly #renewals = new Set<Delivery>();
  readonly #inFlight = new Set<Outgoing>();
  readonly #outbox: PendingAcknowledgement[] = [];
  #isUrgent = false;
  #isClosing = false;
  #timer: Timer | undefined;
  #checkAtMs = Number.POSITIVE_INFINITY;
  #pollTimer: Timer | undefined;
  #isPollDue = false;
  #sentAtMs = Number.NEGATIVE_INFINITY;

  constructor(topicId: string, topic: string, partition: number, host: LeaseHost) {
    this.topicId = topicId;
    this.topic = topic;
    this.partition = partition;
    this.#host = host;
  }

  /** Whether the leases outlast their session. */
  get keepsLeases(): boolean {
    return this.#host.isQueue && this.leader.hasLeases;
  }

  get canHandBack(): boolean {
    return this.leader.takesBack;
  }

  get heldOffsets(): number[] {
    return [...this.#held.keys()];
  }

  get isEmpty(): boolean {
    return this.#held.size === 0;
  }

  /** `results`: only results of handlers, which can wait for the next fetch. */
  get toSend(): 'nothing' | 'results' | 'urgent' {
    if (this.#isUrgent || this.#isPollDue) return 'urgent';
    return this.#outbox.length > 0 ? 'results' : 'nothing';
  }

  isLeased({ leasedAtMs }: Delivery): boolean {
    return this.#host.clock.monotonicMs() < leasedAtMs + this.leader.leaseMs;
  }

  /** Holds a fetched record. @returns whether it has to be processed */
  receive(delivery: Delivery): boolean {
    const { offset } = delivery;
    const known = this.#held.get(offset);
    const isNextAttempt = this.keepsLeases && known?.hasFailed && known.deliveryCount !== delivery.deliveryCount;
    if (
      !isNextAttempt &&
      known?.isSame(delivery) &&
      (known.hasResult || !(known.isSettled || known.mayBeInterrupted))
    ) {
      known.deliveryCount = delivery.deliveryCount;
      known.hasProgress = delivery.hasProgress;
      known.renew(delivery.leasedAtMs);
      return false;
    }
    known?.revoke(leaseLost());
    this.#held.set(offset, delivery);
    if (this.#timer === undefined) this.#checkIn(this.leader.leaseMs / 100);
    if (this.#pollTimer === undefined) this.#schedulePoll(cancellationPollMs);
    if (this.#unconfirmed.size === 0) return true;
    const processed = this.#unconfirmed.get(offset);
    this.#unconfirmed.delete(offset);
    if (!processed?.isSame(delivery)) return true;
    delivery.acceptance = processed.acceptance;
    delivery.complete();
    return false;
  }

  acknowledge(delivery: Delivery, type: AcknowledgeType, options?: ReleaseOptions): void {
    const { releaseDelayMs = 0, isUnused = false, failure } = options ?? {};
    if (releaseDelayMs > this.leader.maxReleaseDelayMs && !isUnused && failure === undefined) {
      // The lease is renewed meanwhile.
      const release = (): void => this.acknowledge(delivery, type);
      delay(this.#host.clock, releaseDelayMs, this.#host.leaving).then(release, release);
    } else if (type === acknowledgeTypes.accept && delivery.mayBeInterrupted) {
      const error = leaseLost();
      this.#host.onResult(delivery, error);
      delivery.confirm(error);
      this.acknowledge(delivery, acknowledgeTypes.release, { isUnused: true });
    } else {
      const { offset } = delivery;
      const result = { firstOffset: offset, lastOffset: offset, type, delivery, ...options };
      delivery.hasResult = true;
      if (isUnused) this.handBacks++;
      if (this.#maySend(result)) this.add(result);
      else this.#finish(result, leaseLost());
    }
  }

  add(acknowledgement: PendingAcknowledgement): void {
    this.#outbox.push(acknowledgement);
    this.#isUrgent ||= acknowledgement.type !== acknowledgeTypes.accept && acknowledgement.failure === undefined;
    this.session?.poke();
  }

  /** Tells the leader that the end of the worker is no crash from now on. */
  announceClosing(): void {
    this.#isClosing = true;
    if (this.leader.hasLeases) for (const delivery of this.#held.values()) this.renew(delivery);
  }

  /** Removes everything that waits to be sent. Pass it to {@link confirm}, {@link refuse} or {@link retry}. */
  take(): Outgoing | undefined {
    const sentAtMs = this.#host.clock.monotonicMs();
    // After a blocked event loop, the timer may not have fired yet.
    if (sentAtMs >= this.#checkAtMs) this.#check();
    const acknowledgements: PendingAcknowledgement[] = [];
    let lost: ShareError | undefined;
    for (const each of this.#outbox.splice(0, countWithinLimit(this.#outbox))) {
      if (this.#maySend(each)) acknowledgements.push(each);
      else {
        lost ??= leaseLost();
        this.#finish(each, lost);
      }
    }
    const isClosing = this.#isClosing && this.leader.hasLeases;
    for (const delivery of this.#renewals) {
      const { offset, isolation, unsavedProgress: output, deliveryCount: attempt } = delivery;
      const flags = {
        isClosing,
        runsAlone: isolation === 'alone',
        endsIsolation: isolation === 'ended',
        ...(output && { output, attempt }),
      };
      const renewal = { firstOffset: offset, lastOffset: offset, type: acknowledgeTypes.renew, delivery, ...flags };
      // A broker refuses a request that names a record twice.
      if (!delivery.hasResult && this.#maySend(renewal)) acknowledgements.push(renewal);
      else delivery.isRenewing = false;
    }
    this.#renewals.clear();
    this.#isUrgent &&= this.#outbox.length > 0;
    if (acknowledgements.length === 0 && !this.#isPollDue) return undefined;
    this.#isPollDue = false;
    this.#sentAtMs = sentAtMs;
    const outgoing = { partition: this, acknowledgements, sentAtMs };
    this.#inFlight.add(outgoing);
    return outgoing;
  }

  /** The broker has applied all acknowledgements but those of `lostOffsets`. */
  confirm(outgoing: Outgoing, lostOffsets: readonly number[], cancelledOffsets: readonly number[] = []): void {
    if (!this.#inFlight.delete(outgoing)) return;
    for (const offset of cancelledOffsets) this.#held.get(offset)?.cancel();
    const lost = lostOffsets.length === 0 ? undefined : { offsets: new Set(lostOffsets), error: leaseLost() };
    for (const each of outgoing.acknowledgements) {
      const error = lost?.offsets.has(each.firstOffset) ? lost.error : undefined;
      if (error === undefined && each.type === acknowledgeTypes.renew) each.delivery?.renew(outgoing.sentAtMs);
      this.#finish(each, error);
    }
  }

  /** The broker has applied none, and does not say which is the reason. The likeliest ones are dropped in one step. */
  refuse(outgoing: Outgoing, error: ShareError): void {
    if (!this.#inFlight.delete(outgoing)) return;
    const all = outgoing.acknowledgements;
    const expired = all.filter(({ delivery }) => delivery !== undefined && !this.isLeased(delivery));
    const renewals = all.filter(({ type }) => type === acknowledgeTypes.renew);
    const dropped = new Set([expired, renewals, all].find(({ length }) => length > 0));
    for (const each of all) {
      if (dropped.has(each)) this.#finish(each, error);
      else this.#addAgain(each);
    }
  }

  /** The broker may have applied none. */
  retry(outgoing: Outgoing): void {
    if (this.#inFlight.delete(outgoing)) for (const each of outgoing.acknowledgements) this.#addAgain(each);
  }

  /** The session has ended, or its broker no longer leads the partition. */
  detach(reason: string): void {
    this.session = undefined;
    for (const outgoing of this.#inFlight) this.retry(outgoing);
    if (this.keepsLeases) {
      for (const delivery of this.#held.values()) {
        delivery.isInDoubt = true;
        this.renew(delivery);
      }
      return;
    }
    const unconfirmed = new ShareError('SHARE_UNCONFIRMED', reason);
    for (const each of this.#outbox.splice(0)) this.#finish(each, unconfirmed);
    const lost = new ShareError('SHARE_LOCK_LOST', reason);
    for (const delivery of this.#held.values()) delivery.revoke(lost);
  }

  /** Fails whatever the broker has not confirmed. */
  end(): void {
    this.leader = { ...this.leader, hasLeases: false };
    this.detach('the worker has stopped before the broker confirmed the result');
    this.#timer?.cancel();
    this.#pollTimer?.cancel();
    this.#held.clear();
  }

  /** A broker may still honor a lease that has expired here. But one without `hasLeases` would refuse the whole request. */
  #maySend({ delivery }: Pick<PendingAcknowledgement, 'delivery'>): boolean {
    if (delivery === undefined) return true;
    if (this.#held.get(delivery.offset) !== delivery) return false;
    return this.leader.hasLeases ? Number.isFinite(delivery.leasedAtMs) : this.isLeased(delivery);
  }

  #addAgain(each: PendingAcknowledgement): void {
    if (each.type === acknowledgeTypes.renew && each.delivery && !each.onDone) this.renew(each.delivery);
    else this.add(each);
  }

  renew(delivery: Delivery): void {
    delivery.isRenewing = true;
    this.#renewals.add(delivery);
    this.#isUrgent = true;
    this.session?.poke();
  }

  #finish(acknowledgement: PendingAcknowledgement, error: ShareError | undefined): void {
    const { delivery, type, isUnused, onDone } = acknowledgement;
    onDone?.(error);
    if (delivery === undefined) return;
    if (type === acknowledgeTypes.renew) {
      delivery.onRenewalDone(acknowledgement, error);
      // If a broker cannot renew a lease, the lease still holds until it expires.
      if (error?.code === 'SHARE_LOCK_LOST') delivery.revoke(error);
      return;
    }
    const { offset } = delivery;
    if (this.#held.get(offset) === delivery) this.#held.delete(offset);
    if (isUnused && --this.handBacks === 0) this.session?.poke();
    if (error !== undefined && type === acknowledgeTypes.accept) {
      const [oldest = offset] = this.#unconfirmed.set(offset, delivery).keys();
      if (this.#unconfirmed.size > maxUnconfirmed) this.#unconfirmed.delete(oldest);
    }
    // A failed release is harmless, because the record returns anyway.
    if (type !== acknowledgeTypes.release) this.#host.onResult(delivery, error);
    delivery.confirm(error);
  }

  /** Renews the leases that are due, and drops all expired ones in one step. */
  #check(): void {
    const { leaseMs } = this.leader;
    const nowMs = this.#host.clock.monotonicMs();
    let nextMs = leaseMs / checksPerLease;
    let expired: ShareError | undefined;
    let isOverdue = false;
    for (const delivery of this.#held.values()) {
      const ageMs = nowMs - delivery.leasedAtMs;
      if (ageMs < leaseMs) nextMs = Math.min(nextMs, leaseMs - ageMs);
      else if (!delivery.isLost) {
        expired ??= new ShareError('SHARE_LOCK_LOST', `the lease was not renewed within ${leaseMs} ms`);
        delivery.lose(expired);
      }
      isOverdue ||= ageMs > leaseMs / 2 && (delivery.isRenewing || delivery.hasResult);
      if (ageMs >= leaseMs * renewAfter && !delivery.isRenewing && !delivery.hasResult && this.#maySend({ delivery }))
        this.renew(delivery);
    }
    if (isOverdue) this.#host.onOverdue();
    this.#checkIn(this.#held.size > 0 ? nextMs : Number.POSITIVE_INFINITY);
  }

  #schedulePoll(delayMs: number): void {
    if (!this.#host.isQueue || !this.leader.hasJobControl || this.isEmpty) return;
    this.#pollTimer ??= this.#host.clock.setTimer(Math.ceil(delayMs), () => {
      this.#pollTimer = undefined;
      const waitMs = this.#sentAtMs + cancellationPollMs - this.#host.clock.monotonicMs();
      this.#schedulePoll(waitMs > 0 ? waitMs : cancellationPollMs);
      if (waitMs > 0 || this.isEmpty || this.#inFlight.size > 0) return;
      this.#isPollDue = true;
      this.session?.poke();
    });
  }

  #checkIn(delayMs: number): void {
    const { clock } = this.#host;
    this.#timer?.cancel();
    this.#checkAtMs = clock.monotonicMs() + delayMs;
    this.#timer = Number.isFinite(delayMs) ? clock.setTimer(Math.ceil(delayMs), () => this.#check()) : undefined;
  }
}

/** The number of leading acknowledgements that fit into one request. */
function countWithinLimit(acknowledgements: readonly PendingAcknowledgement[]): number {
  let [count, bytes] = [0, 0];
  while (count < acknowledgements.length && bytes < maxOutputBytes)
    bytes += acknowledgements[count++]?.output?.length ?? 0;
  return count;
}

export function leaseLost(): ShareError {
  return new ShareError('SHARE_LOCK_LOST', 'the record is no longer locked for this consumer');
}

export function batchesOf(all: readonly Outgoing[]): Map<LeasedPartition, ReturnType<typeof toBatches>> {
  return new Map(all.map(({ partition, acknowledgements }) => [partition, toBatches(acknowledgements)]));
}

/** Finds a partition in a response. */
export function find<Response extends { readonly partitionIndex: number }>(
  topics: readonly { readonly topicId: string; readonly partitions: readonly Response[] }[],
  from: LeasedPartition,
): Response | undefined {
  for (const { topicId, partitions } of topics) {
    const found = topicId === from.topicId && partitions.find((each) => each.partitionIndex === from.partition);
    if (found) return found;
  }
  return undefined;
}

/** Waits a while if jobs have results that a leader change or a reconnect has held up. */
export async function awaitResults(
  partitions: readonly LeasedPartition[],
  { clock, leaving }: LeaseHost,
): Promise<void> {
  const isHeldUp = ({ keepsLeases, isEmpty }: LeasedPartition): boolean => keepsLeases && !isEmpty;
  for (
    let ms = 0;
    ms < lastResults.timeoutMs && !leaving.aborted && partitions.some(isHeldUp);
    ms += lastResults.pollMs
  )
    await delay(clock, lastResults.pollMs, leaving).catch(() => {});
}
