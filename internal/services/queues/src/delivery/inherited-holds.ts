import { jobHolds } from '@streambus/kafka';
import type { QueueLog } from '../log/queue-log.ts';
import { changeTypes } from '../log/state-batch.ts';
import { rowFlags, rowStates } from '../table/job-rows.ts';

/**
 * Passes the hold of a partition on to the replacement of its job, so that a producer that debounces does not end it.
 * The replacement is delayed until the hold ends. One that is due later inherits nothing, because a hold ends only
 * with its job's delay.
 */
export class InheritedHolds {
  readonly #log: QueueLog;
  /** When each hold ends, by its job's id in Latin-1. An entry stays until the log has it, since the heir can be replaced too. */
  readonly #pending = new Map<string, number>();

  constructor(log: QueueLog) {
    this.#log = log;
  }

  add(id: Uint8Array, untilMs: number): void {
    this.#pending.set(Buffer.from(id).toString('latin1'), untilMs);
  }

  /** Call it whenever the log has been applied. */
  passOn(nowMs: number): void {
    for (const [id, untilMs] of this.#pending)
      if (untilMs <= nowMs || !this.#write(Buffer.from(id, 'latin1'), untilMs)) this.#pending.delete(id);
  }

  /** @returns whether the heir has a change that is being written */
  #write(id: Uint8Array, untilMs: number): boolean {
    const { table } = this.#log.state;
    const [heir] = table.unfinishedWith(id);
    if (heir === undefined || table.rows.stateOf(heir) === rowStates.active) return false;
    if (table.has(heir, rowFlags.reserved)) return true;
    if (table.order.holds.has(heir) || table.get(heir, 'timeMs') > untilMs) return false;
    table.reserve(heir);
    // A lease that is granted from now on would follow the hold in the log.
    table.order.setHold(heir, jobHolds.queue);
    this.#log.change(table.offsetOf(heir), { type: changeTypes.delayed, timeMs: untilMs, holds: jobHolds.queue });
    return true;
  }
}
