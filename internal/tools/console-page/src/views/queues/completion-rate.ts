/** A queue's status at a time. */
export interface QueueSample {
  readonly seconds: number;
  /** Waiting and active jobs. */
  readonly backlog: number;
  /** The counter of completed jobs; null if it is unknown. */
  readonly completed: number | null;
}

/** Completed jobs per second between the samples; null if unknown. The counter falls when a leader changes, so such an interval is left out. */
export function completionRate(samples: readonly QueueSample[]): number | null {
  let [jobs, seconds] = [0, 0];
  for (const [index, sample] of samples.entries()) {
    const before = samples[index - 1];
    if (before === undefined || before.completed === null) continue;
    if (sample.completed === null || sample.completed < before.completed) continue;
    jobs += sample.completed - before.completed;
    seconds += sample.seconds - before.seconds;
  }
  return seconds > 0 ? jobs / seconds : null;
}
