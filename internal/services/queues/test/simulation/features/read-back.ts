/** The jobs of a partition as its log, a leader and a replay show them, in one form. */
import { batchBaseOffset, batchHeaderBytes, nextBatch, storedJobStates } from '@streambus/kafka';
import { JobBatch } from '../../../src/log/job-batch.ts';
import { QueueState } from '../../../src/log/queue-state.ts';
import { decodeStateBatch } from '../../../src/log/state-batch.ts';
import { factsOf } from '../../../src/read-jobs.ts';
import { rowStates } from '../../../src/table/job-rows.ts';
import type { World } from '../../world.ts';
import { type LogModel, textOf } from './log-model.ts';

export interface ShownJob {
  readonly origin: number;
  readonly state: string | undefined;
  readonly timeMs: number;
  readonly attempts: number;
  readonly holds: number | undefined;
  readonly output: string | undefined;
  readonly isSuperseded: boolean | undefined;
}

/** Appends the committed batches from an offset on. @returns the offset after them */
export async function readBatches({ partition }: World, fromOffset: number, batches: Uint8Array[]): Promise<number> {
  let offset = fromOffset;
  while (offset < partition.highWatermark) {
    const { chunks, nextOffset } = await partition.read({ fromOffset: offset, maxBytes: 1 << 20, minOneBatch: true });
    const bytes = Buffer.concat(chunks);
    for (let at = 0; at < bytes.length; at = nextBatch(bytes, at))
      batches.push(bytes.subarray(at, nextBatch(bytes, at)));
    offset = nextOffset;
  }
  return offset;
}

export async function listJobs(world: World): Promise<ShownJob[]> {
  const all = new Map<number, ShownJob>();
  // A job may fall due between two requests, so the waiting ones come last.
  for (const state of storedJobStates.toReversed()) {
    for (let fromOffset = 0; fromOffset >= 0;) {
      const { jobs = [], nextOffset = -1 } = await world.request('list', { state, fromOffset });
      for (const { origin, timeMs, attempts, holds, output, isSuperseded } of jobs)
        all.set(origin, { origin, state, timeMs, attempts, holds, output: textOf(output), isSuperseded });
      fromOffset = nextOffset;
    }
  }
  return [...all.values()];
}

/** Replays a log from the floor of its last checkpoint. What lies before that may have been deleted. */
export function replayJobs(log: readonly Uint8Array[]): ShownJob[] {
  const last = log.findLast((batch) => decodeStateBatch(batch)?.checkpoint !== undefined);
  const state = new QueueState(0, last && decodeStateBatch(last)?.checkpoint, 1);
  const kept = log.slice(log.findLastIndex((batch) => batchBaseOffset(batch) <= state.floorOffset));
  for (const batch of kept) Array.from(state.apply(batch, batch.subarray(batchHeaderBytes)));
  const { table } = state;
  const committed = [...table.rows.from(0)].filter((row) => table.rows.stateOf(row) !== rowStates.uncommitted);
  return committed.map((row) => {
    const { state, origin, timeMs, attempts, holds, isSuperseded, outputOffset } = factsOf(table, row);
    const batch = outputOffset > 0 ? kept.find((each) => batchBaseOffset(each) === outputOffset) : undefined;
    const output = textOf(batch && new JobBatch(batch, undefined).outputOf(table.offsetOf(row))?.output);
    const name = storedJobStates.find((each) => rowStates[each] === state);
    return { origin, state: name, timeMs, attempts, holds, output, isSuperseded };
  });
}

/** @param latestMs - no clock has shown a later time. A job that was due by then may count as waiting, and hold nothing */
export function differences(model: LogModel, shown: readonly ShownJob[], latestMs: number): string[] {
  const describe = ({ origin, state, timeMs, attempts, holds, output, isSuperseded }: ShownJob): string => {
    const isDue = state === 'waiting' || (state === 'delayed' && timeMs <= latestMs);
    return JSON.stringify({
      origin,
      ...(isDue ? { state: 'due' } : { state, holds }),
      timeMs,
      attempts,
      output,
      isSuperseded,
    });
  };
  const [expected, actual] = [new Set(model.stored.map(describe)), new Set(shown.map(describe))];
  return [
    ...[...expected].filter((job) => !actual.has(job)).map((job) => `lacks ${job}`),
    ...[...actual].filter((job) => !expected.has(job)).map((job) => `has ${job}`),
  ];
}
