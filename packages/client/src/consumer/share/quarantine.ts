import { type Clock, defer, type Random, type Timer } from '@streambus/runtime';
import type { Delivery } from './delivery.ts';

/** The crash count from which brokers mark a record as a suspect. */
const fewestCrashes = 2;
/** The isolation timeout at that count. It doubles with each further crash. */
const firstTimeoutMs = 10_000;
/** The longest wait for a broker's confirmation, before other records start. */
const maxConfirmationMs = 5000;

/** One consumer of the client. */
export interface QuarantineMember {
  /** Called when a record of the member may be able to start. */
  resume(): void;
  /** Takes back suspects, to run them like any other record. */
  add(deliveries: readonly Delivery[]): void;
}

interface Suspect {
  readonly delivery: Delivery;
  readonly member: QuarantineMember;
}

/**
 * Isolates suspects: records that were in repeated crashes. If the next crash happens while one runs alone, it is the
 * cause. All consumers of a client share a quarantine, because any of their handlers can crash the process.
 *
 * Invariants:
 * 1. While the broker would blame a suspect for a crash, no other record is in progress.
 * 2. No record waits longer than the isolation timeout and a confirmation, whatever the handlers do. Then the brokers
 *    learn that the isolation has ended, and everything runs. After a crash then, they double the timeout.
 */
export class Quarantine {
  readonly #clock: Clock;
  readonly #random: Random;
  /** In random order. In a fixed one, a handler that never returns could precede the cause of the crashes every time. */
  #waiting: Suspect[] = [];
  #running: Delivery | undefined;
  /** The members that have had an ordinary record to start. */
  readonly #blocked = new Set<QuarantineMember>();
  #inProgress = 0;
  #phase: 'idle' | 'collecting' | 'isolating' | 'overdue' | 'ending' = 'idle';
  #timer: Timer | undefined;
  #startedAtMs = 0;
  #timeoutMs = 0;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Whether no ordinary record may start. */
  get isActive(): boolean {
    return this.#phase !== 'idle';
  }

  /** False while the suspects are being released; a further one must then be handed back. */
  get isOpen(): boolean {
    return this.#phase !== 'ending';
  }

  /** Counts any record that a handler gets. */
  onStarted(): void {
    this.#inProgress++;
  }

  onFinished(): void {
    if (--this.#inProgress === 0) this.#waiting[0]?.member.resume();
  }

  add(member: QuarantineMember, suspects: readonly Delivery[]): void {
    for (const delivery of suspects) {
      this.#waiting.splice(this.#random.below(this.#waiting.length + 1), 0, { delivery, member });
      const timeoutMs = firstTimeoutMs * 2 ** (delivery.crashes - fewestCrashes);
      if (this.#phase === 'idle') this.#begin(timeoutMs);
      else this.#timeoutMs = Math.max(this.#timeoutMs, timeoutMs);
    }
    this.#update();
  }

  /** Notes that the member has ordinary records to start. It need not fetch more until it is resumed. */
  block(member: QuarantineMember): void {
    this.#blocked.add(member);
    if (this.#phase === 'overdue') void this.#end();
  }

  isBlocked(member: QuarantineMember): boolean {
    return this.#blocked.has(member);
  }

  /** The number of the member's suspects that have not started. */
  waitingOf(member: QuarantineMember): number {
    return this.#waiting.reduce((count, each) => count + (each.member === member ? 1 : 0), 0);
  }

  /** Returns a suspect of the member if it can run now. Call {@link finish} after it. */
  take(member: QuarantineMember): Delivery | undefined {
    if (this.#phase !== 'isolating' || this.#running !== undefined || this.#inProgress > 0) return undefined;
    if (this.#waiting[0]?.member !== member) return undefined;
    this.#running = this.#waiting.shift()?.delivery;
    return this.#running;
  }

  /** Called when a suspect is acknowledged. Until the broker has confirmed that, a crash would count against it. */
  async finish(delivery: Delivery): Promise<void> {
    if (this.#running !== delivery) return;
    await this.#withinTimeout(delivery.confirmation);
    if (this.#running !== delivery) return;
    this.#running = undefined;
    this.#update();
  }

  /** Forgets the waiting suspects that are in `lost`, and removes them from it. */
  remove(lost: Set<Delivery>): void {
    this.#waiting = this.#waiting.filter(({ delivery }) => !lost.delete(delivery));
    this.#update();
  }

  /** Hands back the member's waiting suspects. */
  handBack(member: QuarantineMember): void {
    for (const each of this.#waiting) if (each.member === member) each.delivery.handBack();
    this.#waiting = this.#waiting.filter((each) => each.member !== member);
    this.#update();
  }

  #begin(timeoutMs: number): void {
    this.#startedAtMs = this.#clock.monotonicMs();
    this.#timeoutMs = timeoutMs;
    // Isolation has failed before. The cause may be a suspect that arrives later, such as one of another queue.
    const collects = timeoutMs > firstTimeoutMs;
    this.#phase = collects ? 'collecting' : 'isolating';
    this.#timer = this.#clock.setTimer(collects ? timeoutMs / 4 : timeoutMs, () => this.#onTimer());
  }

  #onTimer(): void {
    const leftMs = this.#startedAtMs + this.#timeoutMs - this.#clock.monotonicMs();
    this.#phase = leftMs > 0 ? 'isolating' : 'overdue';
    if (leftMs > 0) this.#timer = this.#clock.setTimer(Math.ceil(leftMs), () => this.#onTimer());
    this.#update();
  }

  #update(): void {
    if (this.#phase === 'idle' || this.#phase === 'ending') return;
    if (this.#running === undefined && this.#waiting.length === 0) this.#release();
    else if (this.#phase !== 'overdue') this.#waiting[0]?.member.resume();
    // A suspect that delays nothing stays isolated.
    else if (this.#waiting.length > 0 || this.#blocked.size > 0) void this.#end();
  }

  async #end(): Promise<void> {
    this.#phase = 'ending';
    const confirmed = new Set<Delivery>();
    const reports: Promise<unknown>[] = this.#waiting.map(async ({ delivery }) => {
      if (await delivery.endIsolation()) confirmed.add(delivery);
    });
    const running = this.#running;
    if (running !== undefined) reports.push(running.isSettled ? running.confirmation : running.endIsolation());
    await this.#withinTimeout(Promise.all(reports));
    // A paused queue takes such a job back, and it may have been cancelled since.
    for (const { delivery } of this.#waiting) if (!confirmed.has(delivery)) delivery.handBack();
    this.#waiting = this.#waiting.filter(({ delivery }) => confirmed.has(delivery));
    this.#release();
  }

  #release(): void {
    const suspects = Map.groupBy(this.#waiting.splice(0), ({ member }) => member);
    const blocked = [...this.#blocked];
    this.#blocked.clear();
    this.#timer?.cancel();
    this.#running = undefined;
    this.#phase = 'idle';
    for (const [member, own] of suspects) member.add(own.map(({ delivery }) => delivery));
    for (const member of blocked) member.resume();
  }

  async #withinTimeout(confirmation: Promise<unknown>): Promise<void> {
    const late = defer<void>();
    const timer = this.#clock.setTimer(maxConfirmationMs, late.resolve);
    await Promise.race([confirmation, late.promise]);
    timer.cancel();
  }
}
