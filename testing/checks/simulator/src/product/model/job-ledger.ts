import type { Stage } from '../stage/stage.ts';

/** What the model knows of a job. */
export interface JobEntry {
  readonly id: string;
  /** Unix time in milliseconds. */
  readonly dueMs: number;
  /** The number of attempts that throw. */
  readonly failures: number;
  /** Whether `add` has resolved, and no `cancel` may have removed the job. */
  isPromised: boolean;
  isCancelled: boolean;
  hasSucceeded: boolean;
  /** Whether a handler has thrown, or its worker has crashed. */
  hasHandlerFailed: boolean;
}

/** Checks the guarantees of a job queue. */
export class JobLedger {
  readonly #stage: Stage;
  readonly #jobs = new Map<string, JobEntry>();

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  get all(): readonly JobEntry[] {
    return [...this.#jobs.values()];
  }

  /** Call it before the job is added. */
  create(dueMs: number, failures: number): JobEntry {
    const id = `job-${this.#jobs.size}`;
    const job = {
      id,
      dueMs,
      failures,
      isPromised: false,
      isCancelled: false,
      hasSucceeded: false,
      hasHandlerFailed: false,
    };
    this.#jobs.set(id, job);
    return job;
  }

  /** Called when a handler starts. */
  start(id: string): JobEntry | undefined {
    const stage = this.#stage;
    const job = this.#jobs.get(id);
    if (job === undefined) stage.violated('Jobs Run When Due', `${id} runs, and was never added`);
    else if (job.isCancelled) stage.violated('Cancelled Jobs Do Not Run', `${id} starts after it was cancelled`);
    else if (stage.latestWallMs < job.dueMs)
      stage.violated('Jobs Run When Due', `${id} starts ${job.dueMs - stage.latestWallMs} ms early by every clock`);
    return job;
  }

  /** Call it when the queue has no unfinished job. */
  audit(failedIds: ReadonlySet<string>): void {
    const stage = this.#stage;
    for (const { id, isPromised, hasSucceeded, hasHandlerFailed } of this.#jobs.values()) {
      if (failedIds.has(id) && !hasHandlerFailed)
        stage.violated('Only Failed Jobs Fail', `${id} has failed, but its handler never did`);
      if (isPromised && !hasSucceeded && !failedIds.has(id))
        stage.violated('No Job Is Lost', `${id} has not succeeded, and is not listed as failed`);
      if (hasSucceeded) stage.count('jobs succeeded');
    }
    stage.count('jobs failed', failedIds.size);
  }
}
