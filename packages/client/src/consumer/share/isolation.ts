import type { Clock, Timer } from '@streambus/runtime';
import type { Delivery } from './delivery.ts';

/** The timeout for a suspect with up to this many crashes. It doubles with each further one. */
const first = { crashes: 2, timeoutMs: 10_000 };

/** A worker of the client. */
export interface IsolationMember {
  /** The records that it has taken, and not finished. */
  readonly inProgress: ReadonlySet<Delivery>;
  /** While this is true, it fetches no records. */
  setBlocked(isBlocked: boolean): void;
}

/** The isolation of one suspect. */
interface Turn {
  readonly suspect: Delivery;
  readonly startedAtMs: number;
  readonly timer: Timer;
  /** Ends the suspect's wait for the records in progress. */
  readonly wake: () => void;
  /**
   * - `draining`: the suspect waits for the records in progress.
   * - `alone`: the broker blames the suspect for a crash.
   * - `overdue`: the same, after the timeout. The next record to arrive ends it.
   * - `ending`: the broker has still to confirm that a crash no longer blames the suspect.
   */
  phase: 'draining' | 'alone' | 'overdue' | 'ending';
  ended?: Promise<void>;
}

/**
 * Runs suspects, the records that were in repeated crashes, alone. If the process crashes again, the broker knows the
 * cause. All workers of a client share one, because any of their handlers can crash the process.
 *
 * Invariants:
 * 1. While the broker would blame a suspect for a crash, no other record is in progress.
 * 2. Consecutive suspects together block the workers for one timeout, and the wait for a confirmation. Then everything
 *    runs side by side for as long. So neither a slow handler, nor one that waits for another record, stalls a client.
 */
export class Isolation {
  static readonly #byClient = new WeakMap<object, Isolation>();
  readonly #clock: Clock;
  readonly #members = new Set<IsolationMember>();
  #turn: Turn | undefined;
  /** For how long consecutive suspects have blocked the workers, and until when. */
  #blocked = { forMs: 0, untilMs: Number.NEGATIVE_INFINITY };

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  static of(client: { readonly ports: { readonly clock: Clock } }): Isolation {
    const isolation = Isolation.#byClient.get(client) ?? new Isolation(client.ports.clock);
    Isolation.#byClient.set(client, isolation);
    return isolation;
  }

  join(member: IsolationMember): void {
    this.#members.add(member);
    if (this.#turn !== undefined && this.#turn.phase !== 'overdue') member.setBlocked(true);
  }

  /** The member's records in progress are abandoned. */
  leave(member: IsolationMember): void {
    this.#members.delete(member);
    for (const record of member.inProgress) this.onFinished(record);
  }

  /** Decides whether a record that a member has taken may start now. Otherwise it has to be handed back. */
  admit(record: Delivery): boolean | Promise<boolean> {
    const turn = this.#turn;
    if (turn === undefined) return record.mustRunAlone ? this.#isolate(record) : true;
    return turn.phase === 'overdue' ? this.#end(turn).then(() => this.admit(record)) : false;
  }

  /** Called when a record is no longer in progress. */
  onFinished(record: Delivery): void {
    const turn = this.#turn;
    if (turn?.suspect === record) void this.#end(turn);
    else if (turn?.phase === 'draining' && this.#isAlone(turn.suspect)) turn.wake();
  }

  /** A member that pauses or closes must not wait for the records of the others. */
  withdraw(member: IsolationMember): void {
    const turn = this.#turn;
    if (turn?.phase === 'draining' && member.inProgress.has(turn.suspect)) void this.#end(turn);
  }

  async #isolate(suspect: Delivery): Promise<boolean> {
    const startedAtMs = this.#clock.monotonicMs();
    const timeoutMs = first.timeoutMs * 2 ** Math.max(suspect.crashes - first.crashes, 0);
    if (startedAtMs - this.#blocked.untilMs >= timeoutMs) this.#blocked.forMs = 0;
    const leftMs = timeoutMs - this.#blocked.forMs;
    if (leftMs <= 0) return true;
    const woken = Promise.withResolvers<void>();
    const timer = this.#clock.setTimer(Math.ceil(leftMs), () => this.#onTimeout(turn));
    const turn: Turn = { suspect, startedAtMs, timer, wake: woken.resolve, phase: 'draining' };
    this.#turn = turn;
    for (const member of this.#members) member.setBlocked(true);
    if (!this.#isAlone(suspect)) await woken.promise;
    // It has timed out, or was withdrawn. Another suspect may have begun its turn since.
    if (this.#turn !== turn) return this.#turn === undefined;
    turn.phase = 'alone';
    await suspect.reportIsolation('alone');
    return true;
  }

  #isAlone(suspect: Delivery): boolean {
    return [...this.#members].every(({ inProgress }) => inProgress.size === (inProgress.has(suspect) ? 1 : 0));
  }

  #onTimeout(turn: Turn): void {
    if (turn.phase === 'draining') void this.#end(turn);
    else {
      // A suspect that delays nothing stays alone.
      turn.phase = 'overdue';
      this.#unblock(turn);
    }
  }

  #end(turn: Turn): Promise<void> {
    turn.ended ??= this.#finishTurn(turn);
    return turn.ended;
  }

  async #finishTurn(turn: Turn): Promise<void> {
    const { phase, suspect } = turn;
    turn.timer.cancel();
    if (phase === 'alone') turn.phase = 'ending';
    if (phase !== 'draining') await suspect.reportIsolation('ended');
    this.#turn = undefined;
    if (phase !== 'overdue') this.#unblock(turn);
    turn.wake();
  }

  #unblock({ startedAtMs }: Turn): void {
    const untilMs = this.#clock.monotonicMs();
    this.#blocked = { forMs: this.#blocked.forMs + untilMs - startedAtMs, untilMs };
    for (const member of this.#members) member.setBlocked(false);
  }
}
