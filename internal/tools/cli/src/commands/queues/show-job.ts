import { isUtf8 } from 'node:buffer';
import {
  causeOf,
  getJob,
  type JobFailure,
  jobOptionsIn,
  keepsId,
  type ShownJobOptions,
  type StoredJob,
} from '@streambus/client/admin';
import type { allJobStates } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { formatDuration } from '../../output/duration.ts';
import { printResult } from '../../output/result.ts';
import { toCell } from '../../output/table.ts';

export type ShownState = (typeof allJobStates)[number];

/** A job in the output of `--json`. Times are in ISO 8601. */
export interface ShownJob extends ShownJobOptions, Pick<StoredJob, 'id' | 'ref' | 'state' | 'attempts'> {
  /** Null if the worker decides. */
  readonly maxAttempts: number | null;
  readonly keepId: boolean;
  readonly crashes: number | null;
  readonly worker: string | null;
  readonly workerProcess: string | null;
  readonly added: string | null;
  readonly due: string | null;
  readonly started: string | null;
  readonly failed: string | null;
  readonly completed: string | null;
  /** The `state` of a cancelled job is `failed`, as in the client. */
  readonly cancelled: string | null;
  readonly data: string | null;
  readonly dataEncoding: 'utf8' | 'base64';
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
  readonly error: (JobFailure & { readonly cause: string | null }) | null;
  readonly progress: string | null;
  readonly result: string | null;
  readonly resultError: string | null;
  readonly hold: 'key' | 'queue' | null;
  readonly isHeld: boolean;
  readonly isSuperseded: boolean;
}

export function defineShow(command: Command, context: CliContext): void {
  command
    .description('show the state, data, progress, result and last error of a job')
    .argument('<QUEUE>', 'name of the queue')
    .argument('<ID>', 'id of the job');
  addCommonOptions(command);
  command.action(async (queue: string, id: string, options: CommonOptions) => {
    const call = { queue, what: `cannot show the job ${id}`, operation: 'read' } as const;
    const found = await withQueue(options, context, call, (transport) => getJob(transport, queue, id));
    if (found === undefined) {
      const message = `the queue ${queue} has no unfinished or failed job ${id}; a completed one stays only for its keepMs`;
      throw new CliError('CLI_FAILED', message);
    }
    const job = jobToJson(found);
    const lines = fieldsOf(job).flatMap(([name, value]) =>
      value === null ? [] : `${`${name}:`.padEnd(17)}${toCell(value)}\n`,
    );
    const stack = job.error?.stack ? `\n${job.error.stack}\n` : '';
    printResult(context, options, job, `${lines.join('')}${stack}`);
  });
}

function fieldsOf(job: ShownJob): readonly (readonly [name: string, value: string | null])[] {
  return [
    ['id', job.id],
    ['ref', job.ref],
    ['state', stateOf(job)],
    ['held', job.isHeld ? 'waits behind a hold; see "streambus queues holds"' : null],
    ['holds', job.hold && `its ${job.hold}, until it is due`],
    ['superseded', job.isSuperseded ? 'a later job with its id has completed or failed' : null],
    ['key', job.key === null ? null : `${job.key} (${job.keyConcurrency} at a time)`],
    ['priority', job.priority === 'normal' ? null : job.priority],
    ['failed attempts', String(job.attempts)],
    ['max attempts', job.maxAttempts === null ? null : String(job.maxAttempts)],
    ['crashes', job.crashes ? String(job.crashes) : null],
    ['worker', workerOf(job)],
    ['added', job.added],
    ['due', job.due],
    ['started', job.started],
    [job.cancelled === null ? 'failed' : 'cancelled', job.cancelled ?? job.failed],
    ['completed', job.completed],
    ['duration', durationOf(job)],
    ...job.headers.map(({ key, value }) => ['header', `${key}=${value ?? ''}`] as const),
    [job.dataEncoding === 'utf8' ? 'data' : 'data (base64)', job.data],
    ['progress', job.progress],
    ['result', job.result],
    ['result not kept', job.resultError],
    ['last error', job.error && `${job.error.name}: ${job.error.message}`],
  ];
}

export function stateOf({ state, cancelled }: ShownJob): ShownState {
  return cancelled === null ? state : 'cancelled';
}

export function hasEnded(state: string | undefined): state is 'failed' | 'completed' | 'cancelled' {
  return state === 'failed' || state === 'completed' || state === 'cancelled';
}

export function endOf({ cancelled, completed, failed }: ShownJob): string | null {
  return cancelled ?? completed ?? failed;
}

/** The duration of the last attempt of a job that has ended. */
export function durationOf(job: ShownJob): string | null {
  const end = endOf(job);
  if (end === null || job.started === null) return null;
  // The two times can come from the clocks of different leaders.
  const ms = Math.max(0, Date.parse(end) - Date.parse(job.started));
  return ms < 1000 ? `${ms}ms` : formatDuration(ms);
}

export function workerOf({ worker, workerProcess }: ShownJob): string | null {
  return workerProcess === null ? worker : `${worker ?? ''} (${workerProcess})`;
}

export function jobToJson(job: StoredJob): ShownJob {
  const time = (ms: number | undefined): string | null => (ms === undefined ? null : new Date(ms).toISOString());
  const dataEncoding = job.value === null || isUtf8(job.value) ? 'utf8' : 'base64';
  const isCompleted = job.state === 'completed';
  const output = job.output === undefined ? null : Buffer.from(job.output).toString();
  const error = isCompleted ? undefined : job.error;
  return {
    id: job.id,
    ref: job.ref,
    state: job.state,
    ...jobOptionsIn(job.headers),
    attempts: job.attempts,
    maxAttempts: job.maxAttempts ?? null,
    keepId: keepsId(job.headers),
    crashes: job.crashes ?? null,
    worker: job.worker ?? null,
    workerProcess: job.workerProcess ?? null,
    added: time(job.addedMs),
    due: time(job.dueMs),
    started: time(job.startedMs),
    failed: time(job.failedMs),
    completed: time(job.completedMs),
    cancelled: time(job.cancelledMs),
    data: job.value && Buffer.from(job.value).toString(dataEncoding),
    dataEncoding,
    headers: job.headers.map(({ key, value }) => ({ key, value: value && Buffer.from(value).toString() })),
    error: error === undefined ? null : { ...error, cause: causeOf(error) },
    progress: isCompleted ? null : output,
    result: isCompleted ? output : null,
    resultError: isCompleted ? (job.error?.message ?? null) : null,
    hold: job.hold ?? null,
    isHeld: job.isHeld === true,
    isSuperseded: job.isSuperseded === true,
  };
}
