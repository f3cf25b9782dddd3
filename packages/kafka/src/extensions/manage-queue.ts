/**
 * Actions of {@link manageQueue}, by their number. `sync` waits until the leader has the latest settings. `search` lists
 * failed jobs, newest first, and needs version 1.
 */
export const queueActions = [
  'describe',
  'list',
  'get',
  'cancel',
  'retry',
  'delete',
  'promote',
  'sync',
  'search',
] as const;

/** One of {@link queueActions}. */
export type QueueAction = (typeof queueActions)[number];

/** The states of a job, by their number. Finished and cancelled jobs are not kept. */
export const jobStates = ['waiting', 'active', 'delayed', 'failed'] as const;

/** One of {@link jobStates}. */
export type JobState = (typeof jobStates)[number];

/** Inspects and changes the jobs in one partition of a StreamBus queue. The request goes to the partition's leader. */
export const manageQueue = {
  key: 1050,
  name: 'ManageQueue',
  versions: '0-1',
  flexible: 'none',
  request: {
    /** The index in {@link queueActions}. */
    action: { type: 'int8', versions: '0+' },
    topic: { type: 'string', versions: '0+' },
    partition: { type: 'int32', versions: '0+' },
    /** The id or the ref of one job. Null selects the jobs in `state` from `fromOffset` on. */
    id: { type: 'string', versions: '0+', nullable: '0+', default: null },
    /** The index in {@link jobStates}. */
    state: { type: 'int8', versions: '0+', default: 0 },
    fromOffset: { type: 'int64', versions: '0+', default: 0 },
    /** The maximum number of jobs to list. */
    limit: { type: 'int32', versions: '0+', default: 0 },
    /** For `search`: must occur in a job's id, data or error, in any case. */
    text: { type: 'string', versions: '1+', default: '' },
    /** For `search`: selects jobs that failed before this time, or at it with an origin below `fromOffset`. */
    beforeMs: { type: 'int64', versions: '1+', default: 0 },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+', default: null },
    /** The number of jobs that were changed. */
    changed: { type: 'int32', versions: '0+', default: 0 },
    /** The number of jobs that were left alone: active ones for `cancel`, those whose id is taken for `retry`. */
    skipped: { type: 'int32', versions: '0+', default: 0 },
    /** The `fromOffset` for the remaining jobs; -1 if there are none. */
    nextOffset: { type: 'int64', versions: '0+', default: -1 },
    /** For `search`: the `beforeMs` for the remaining jobs. */
    nextMs: { type: 'int64', versions: '1+', default: 0 },
    /**
     * The fields up to `jobs` are for `describe`. The number of jobs in each of {@link jobStates}. A leader that serves
     * version 1 appends the number of jobs completed under its leadership; others close the connection on that version.
     */
    counts: { type: 'array', versions: '0+', items: 'int64' },
    /** For how long the oldest waiting job has been due. */
    oldestWaitingMs: { type: 'int64', versions: '0+', default: 0 },
    bytes: { type: 'int64', versions: '0+', default: 0 },
    isPaused: { type: 'boolean', versions: '0+', default: false },
    /** 0 without a rate limit. */
    rateMax: { type: 'int32', versions: '0+', default: 0 },
    rateMs: { type: 'int64', versions: '0+', default: 0 },
    jobs: {
      type: 'array',
      versions: '0+',
      items: {
        /** The offset at which the job was added. */
        origin: { type: 'int64', versions: '0+' },
        state: { type: 'int8', versions: '0+' },
        /** The number of failed attempts. */
        attempts: { type: 'int32', versions: '0+' },
        addedMs: { type: 'int64', versions: '0+' },
        /** When the job is or was due; for a failed job, when it failed. */
        timeMs: { type: 'int64', versions: '0+' },
        key: { type: 'bytes', versions: '0+', nullable: '0+' },
        value: { type: 'bytes', versions: '0+', nullable: '0+' },
        headers: {
          type: 'array',
          versions: '0+',
          items: {
            key: { type: 'string', versions: '0+' },
            value: { type: 'bytes', versions: '0+', nullable: '0+' },
          },
        },
        /** The error of the last failed attempt, as JSON with `name`, `message` and `stack`; empty without one. */
        failure: { type: 'bytes', versions: '0+' },
      },
    },
  },
} as const;
