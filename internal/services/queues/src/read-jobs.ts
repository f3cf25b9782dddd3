import type { KafkaRecord } from '@streambus/kafka';
import type { JobBatch, JobOutput } from './log/job-batch.ts';
import type { QueueLog } from './log/queue-log.ts';
import { sizeOfContent } from './log/state-batch.ts';
import { type RowState, rowFlags, rowStates } from './table/job-rows.ts';
import type { JobTable } from './table/job-table.ts';

/** The limit for the jobs of one response or one move, which have at least one job. */
export const maxReadBytes: number = 1024 * 1024;

const maxConcurrentReads = 10;

/** What the table knows of a job. */
interface JobFacts {
  readonly row: number;
  readonly state: RowState;
  readonly origin: number;
  readonly attempts: number;
  readonly timeMs: number;
  readonly crashes: number;
  readonly adder: number;
  readonly failureOffset: number;
  readonly outputOffset: number;
  readonly isSuperseded: boolean;
  readonly isCancelled: boolean;
  readonly keepsId: boolean;
  readonly commitOffset: number;
  /** One of `jobHolds`. */
  readonly holds: number;
}

/** A job with its data, as it was when it was requested. */
export interface ReadJob extends JobOutput {
  readonly facts: JobFacts;
  readonly record: KafkaRecord;
  readonly failure: string;
  /** When the lease began with which the job has ended; 0 if there is none. */
  readonly startedMs: number;
}

export function factsOf(table: JobTable, row: number): JobFacts {
  const state = table.rows.stateOf(row);
  return {
    row,
    state,
    origin: table.originOf(row),
    attempts: table.get(row, 'attempts'),
    timeMs: table.get(row, 'timeMs'),
    crashes: table.get(row, 'crashes'),
    adder: table.get(row, 'adder'),
    failureOffset: table.get(row, 'failureOffset'),
    outputOffset: table.get(row, 'outputOffset'),
    isSuperseded: table.has(row, rowFlags.superseded),
    isCancelled: table.has(row, rowFlags.cancelled),
    keepsId: table.keepsId(row),
    commitOffset: table.get(row, 'commitOffset'),
    holds: state === rowStates.delayed ? (table.order.holds.get(row) ?? 0) : 0,
  };
}

/** The bytes that a job takes in a response or a move. */
export function sizeOfRead({ record, failure, output }: ReadJob): number {
  return sizeOfContent(record) + failure.length + (output?.length ?? 0);
}

function batchOfEnd({ state, isCancelled }: JobFacts, ofFailure?: JobBatch, ofOutput?: JobBatch): JobBatch | undefined {
  if (state === rowStates.failed || isCancelled) return ofFailure;
  return state === rowStates.completed ? ofOutput : undefined;
}

interface WantedJob {
  readonly offset: number;
  readonly batchOffset: number;
  readonly facts: JobFacts;
}

async function* loadBatches(
  log: QueueLog,
  wanted: readonly WantedJob[],
  concurrency: number,
): AsyncGenerator<{ batch: JobBatch; some: readonly WantedJob[] }> {
  const groups = [...Map.groupBy(wanted, (job) => job.batchOffset)];
  for (let first = 0; first < groups.length; first += concurrency) {
    const reads = groups.slice(first, first + concurrency).map(async ([batchOffset, some]) => {
      // A new job may not be committed yet.
      await log.whenApplied(batchOffset + 1);
      const offsets = some.map(({ offset }) => offset);
      return { batch: await log.reader.loadOne(batchOffset, offsets), some };
    });
    yield* await Promise.all(reads);
  }
}

/** Reads the first of some ascending rows, up to a limit on bytes. @throws PartitionError, KafkaError */
export async function readJobs(
  log: QueueLog,
  rows: readonly number[],
  maxBytes: number = maxReadBytes,
): Promise<ReadJob[]> {
  const { reader } = log;
  const { table } = log.state;
  // The table can change during a read.
  const wanted = rows.map((row) => ({
    offset: table.offsetOf(row),
    batchOffset: table.batchOffsetOf(row),
    facts: factsOf(table, row),
  }));
  const jobs: ReadJob[] = [];
  let failures: JobBatch | undefined;
  let outputs: JobBatch | undefined;
  let bytes = 0;
  // With a limit, it is not known which of the later batches are needed.
  const concurrency = maxBytes === Number.POSITIVE_INFINITY ? maxConcurrentReads : 1;
  for await (const { batch, some } of loadBatches(log, wanted, concurrency)) {
    const load = (baseOffset: number): JobBatch | Promise<JobBatch> =>
      [batch, failures, outputs].find((each) => each?.baseOffset === baseOffset) ?? reader.loadOne(baseOffset);
    const records = batch.records(some.map(({ offset }) => offset));
    for (const [index, { offset, facts }] of some.entries()) {
      const { failureOffset, outputOffset } = facts;
      if (failureOffset > 0) failures = await load(failureOffset);
      if (outputOffset > 0) outputs = await load(outputOffset);
      const failure = (failureOffset > 0 && failures?.failureOf(offset)) || '';
      const stored = outputOffset > 0 ? outputs?.outputOf(offset) : { output: null, worker: '' };
      const record = records[index];
      if (record?.offset !== offset || stored === undefined) throw reader.missing(offset);
      // A view would keep the whole batch of each output in memory.
      const output = stored.output && Buffer.from(stored.output);
      const startedMs = batchOfEnd(facts, failures, outputs)?.startedMsOf(offset) ?? 0;
      const job = { facts, record, failure, output, startedMs, worker: stored.worker };
      jobs.push(job);
      bytes += sizeOfRead(job);
      if (bytes >= maxBytes) return jobs;
    }
  }
  return jobs;
}
