import type { Clock, Timer } from '@streambus/runtime';
import type { Delivery } from './delivery.ts';

/** How long a consumer first waits for its running handlers, so that a suspect can run alone. */
const firstDrainMs = 1000;
/** Suspects that wait behind another one are handed back after this time, so that other consumers can run them. */
const maxWaitMs = 300;
/** How long a suspect that cannot run now is hidden from all consumers. Otherwise it would come back at once. */
const hiddenMs = 500;

/** Shared by the consumers of one client: a crash would count against every suspect that runs in the process. */
export interface SuspectTurn {
  isTaken: boolean;
}

export interface QuarantineDependencies {
  readonly clock: Clock;
  readonly turn: SuspectTurn;
  /** The records that the consumer's handlers have. */
  readonly inProgress: ReadonlySet<Delivery>;
  /** Called when a timer has handed suspects back. */
  onChange(): void;
}

/**
 * Runs suspects one at a time, with no other record in progress. A suspect is a record that a consumer held when it
 * crashed: if the next crash happens while it runs alone, it is the cause.
 *
 * A consumer with a slow handler must not stay idle for a suspect. It gives up after a timeout and refuses suspects
 * until those handlers have returned. The timeout doubles each time, so that it eventually exceeds any handler.
 */
export class Quarantine {
  readonly #dependencies: QuarantineDependencies;
  #waiting: Delivery[] = [];
  #isRunning = false;
  /** The records that were still in progress at the last timeout. */
  #blockers: readonly Delivery[] = [];
  #drainMs = firstDrainMs;
  #drainTimer: Timer | undefined;
  #waitTimer: Timer | undefined;

  constructor(dependencies: QuarantineDependencies) {
    this.#dependencies = dependencies;
  }

  /** Whether no other record may start. */
  get isActive(): boolean {
    return this.#isRunning || this.#waiting.length > 0;
  }

  add(suspects: readonly Delivery[]): void {
    const { clock, turn, inProgress } = this.#dependencies;
    this.#blockers = this.#blockers.filter((delivery) => inProgress.has(delivery));
    if (this.#blockers.length > 0 || (turn.isTaken && !this.#isRunning)) {
      for (const suspect of suspects) suspect.handBack(hiddenMs);
      return;
    }
    this.#waiting.push(...suspects);
    this.#waitTimer ??= clock.setTimer(maxWaitMs, () => this.#handBackSpare());
    if (!this.#isRunning) this.#drainTimer ??= clock.setTimer(this.#drainMs, () => this.#stopDraining());
  }

  /** Returns a suspect if one can run now. Call {@link end} after it. */
  take(): Delivery | undefined {
    const { turn, inProgress } = this.#dependencies;
    if (this.#isRunning || this.#waiting.length === 0 || inProgress.size > 0) return undefined;
    if (turn.isTaken) {
      this.handBack(hiddenMs);
      return undefined;
    }
    this.#drainTimer?.cancel();
    this.#drainTimer = undefined;
    this.#drainMs = firstDrainMs;
    this.#isRunning = true;
    turn.isTaken = true;
    return this.#waiting.shift();
  }

  /** Called when a crash would no longer count against the suspect that ran. */
  end(): void {
    if (this.#isRunning) this.#dependencies.turn.isTaken = false;
    this.#isRunning = false;
  }

  /** Forgets the waiting suspects that are in `lost`, and removes them from it. */
  remove(lost: Set<Delivery>): void {
    this.#waiting = this.#waiting.filter((suspect) => !lost.delete(suspect));
    if (this.#waiting.length === 0) this.#cancelTimers();
  }

  /** Hands back all waiting suspects. */
  handBack(delayMs = 0): void {
    this.#cancelTimers();
    for (const suspect of this.#waiting.splice(0)) suspect.handBack(delayMs);
  }

  #handBackSpare(): void {
    this.#waitTimer = undefined;
    for (const suspect of this.#waiting.splice(this.#isRunning ? 0 : 1)) suspect.handBack();
  }

  #stopDraining(): void {
    this.#blockers = [...this.#dependencies.inProgress];
    this.#drainMs *= 2;
    this.handBack(hiddenMs);
    this.#dependencies.onChange();
  }

  #cancelTimers(): void {
    this.#drainTimer?.cancel();
    this.#waitTimer?.cancel();
    this.#drainTimer = undefined;
    this.#waitTimer = undefined;
  }
}
