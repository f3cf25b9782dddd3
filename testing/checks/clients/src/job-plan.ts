/** What the handler of a job does in the test with killed processes. */
export interface JobPlan {
  readonly workMs: number;
  /** The number of attempts that throw. */
  readonly failures: number;
  /** Whether the job kills its process. */
  readonly isPoison: boolean;
}

export const queueOptions = { attempts: 3, backoff: { initialMs: 300, maxMs: 300 } } as const;
