/** For each kind of entry. Beyond it, the oldest one is forgotten. */
const maxRememberedJobs = 10_000;

/** What one leader remembers of leases that have ended without a result. Jobs that run without trouble are not in it. */
export class LeaseHistory {
  /** By offset: the member that has completed the job since, if any has. */
  readonly #lost = new Map<number, string | undefined>();
  /** By origin, because a job can be moved between its runs. */
  readonly #interruptions = new Map<number, number>();
  readonly #cancelled = new Map<number, true>();

  /** The offsets of the jobs whose leases have ended as cancelled. */
  get cancelled(): ReadonlyMap<number, true> {
    return this.#cancelled;
  }

  noteCancelled(offset: number): void {
    remember(this.#cancelled, offset, true);
  }

  /** A lease has ended while its worker may still run the job. */
  noteLost(offset: number): void {
    remember(this.#lost, offset, undefined);
  }

  noteCompleted(offset: number, memberId: string): void {
    if (this.#lost.has(offset)) this.#lost.set(offset, memberId);
  }

  /** False if the job has certainly ended in another way: it was cancelled, or another member has completed it. */
  mayHaveCompleted(offset: number, memberId: string): boolean {
    return !this.#lost.has(offset) || this.#lost.get(offset) === memberId;
  }

  /** @returns how many runs of the job in a row were interrupted, including this one */
  countInterruption(origin: number): number {
    const count = (this.#interruptions.get(origin) ?? 0) + 1;
    remember(this.#interruptions, origin, count);
    return count;
  }

  forgetInterruptions(origin: number): void {
    this.#interruptions.delete(origin);
  }

  get hasInterruptions(): boolean {
    return this.#interruptions.size > 0;
  }
}

function remember<Value>(map: Map<number, Value>, key: number, value: Value): void {
  map.delete(key);
  const [oldest = key] = map.set(key, value).keys();
  if (map.size > maxRememberedJobs) map.delete(oldest);
}
