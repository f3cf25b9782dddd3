/**
 * Filters the reports that a member sends right after it was assigned partitions or tasks.
 *
 * A client repeats its previous report while it is still starting the new assignment. Taken literally, that report
 * says it owns none of it, and if another member got it at once, both would process it. So a report counts only if
 * it names a part of the new assignment, or half a heartbeat interval after the response.
 */
export class EarlyReports<Given, Report> {
  readonly #names: (report: Report, given: Given) => boolean;
  #given: Given | undefined;
  #waitMs = 0;
  #untilMs = 0;
  #latest: Report | undefined;
  #revokesFirst = false;

  /** @param names - whether a report includes any part of what was assigned */
  constructor(names: (report: Report, given: Given) => boolean) {
    this.#names = names;
  }

  /**
   * Records that the next response assigns something that the member has not reported yet.
   *
   * @param given - only what is new in this response, if anything: the member may still be starting earlier parts, and
   *   would report those first
   * @param revokesFirst - the member has missed a response, so this one also takes something away. It starts the new
   *   parts only after it has given that up, and the wait counts from its next report
   */
  give(given: Given, nowMs: number, heartbeatIntervalMs: number, revokesFirst = false): void {
    this.#given = given;
    this.#revokesFirst = revokesFirst;
    this.#waitMs = heartbeatIntervalMs / 2;
    this.#untilMs = nowMs + this.#waitMs;
  }

  /** Called when the response is sent, after the change has been stored. */
  sent(nowMs: number): void {
    this.#untilMs = nowMs + this.#waitMs;
  }

  /** Resets the state when the member rejoins without an assignment. */
  clear(): void {
    this.#given = undefined;
    this.#latest = undefined;
  }

  /** The member has nothing to revoke, so its last report says nothing about later revocations. */
  forget(): void {
    this.#latest = undefined;
  }

  /**
   * Returns the effective report.
   *
   * @param report - undefined if the member reports nothing, which means that nothing has changed
   * @returns undefined if it is unknown what the member owns
   */
  read(report: Report | undefined, nowMs: number): Report | undefined {
    const given = this.#given;
    if (given === undefined) return report;
    if (this.#revokesFirst) this.#untilMs = nowMs + this.#waitMs;
    if (report !== undefined) this.#revokesFirst = false;
    const latest = report ?? this.#latest;
    const counts = latest !== undefined && this.#names(latest, given);
    if (!counts && nowMs < this.#untilMs) {
      this.#latest = latest;
      return undefined;
    }
    this.clear();
    return latest;
  }
}
