/** What the handler of a job does in the test with killed processes. */
export interface JobPlan {
  readonly workMs: number;
  /** The number of attempts that throw. */
  readonly failures: number;
  /** Whether the job kills its process. */
  readonly isPoison: boolean;
  /** Whether each run saves the progress that it got, plus 1. */
  readonly savesProgress?: boolean;
  /** What the job holds once, after it has saved progress for the first time. */
  readonly hold?: 'key' | 'queue';
}

export const queueOptions = { attempts: 3, backoff: { initialMs: 300, maxMs: 300 } } as const;
