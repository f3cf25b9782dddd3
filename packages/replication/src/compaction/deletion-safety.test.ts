import { createRecordProcessor, decodeRecords, encodeRecordBatch } from '@streambus/kafka';
import { type LogRewrite, openLog } from '@streambus/log';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';
import { testSettings } from '../../test/settings.ts';
import { SpaceReclaimer } from '../partition/reclaim-space.ts';
import { readFrames } from '../records/read-frames.ts';
import { recordBatchFormat } from '../records/record-batch-format.ts';
import type { PartitionSettings } from '../settings/partition-settings.ts';
import { PartitionState } from '../state/partition-state.ts';
import type { CompactOptions } from './log-compactor.ts';
import { PartitionCompactor } from './partition-compactor.ts';

const directory = '/data/orders/0';
/** Sixteen batches make the smallest segment that is reclaimed. */
const batchBytes = 4096;
const value = new Uint8Array(batchBytes - 71);
const sixteen = 'abcdefghijklmnop';

/** @param layout - each letter is a batch with that key and its offset as timestamp; `|` closes a segment */
async function createLog(layout: string, changes: Partial<PartitionSettings> = { compacted: true }) {
  const clock = createManualClock();
  const ports = { clock, disk: createMemoryDisk(), logger: silentLogger };
  const { log } = await clock.until(openLog({ directory, format: recordBatchFormat }, ports));
  const append = async (keys: string, timestamp?: number): Promise<void> => {
    for (const key of keys) {
      const firstOffset = log.endOffset;
      const maxTimestampMs = timestamp ?? firstOffset;
      if (key === '|') await log.retain({ roll: true });
      else {
        const bytes = encodeRecordBatch([{ key, value }], { baseOffset: firstOffset, timestamp: maxTimestampMs });
        log.append({ chunks: [bytes], firstOffset, nextOffset: firstOffset + 1, maxTimestampMs });
        await log.flush();
      }
    }
  };
  await clock.until(append(layout));
  const settings = testSettings(changes);
  const highWatermark = () => log.endOffset;
  const partitionState = new PartitionState(directory, log, { ...ports, highWatermark, rememberedEpoch: undefined });
  const compactor = new PartitionCompactor({
    name: 'orders-0',
    log,
    partitionState,
    clock,
    processor: createRecordProcessor(),
    settings: () => settings,
    lastStableOffset: highWatermark,
  });
  const reclaimer = new SpaceReclaimer(log);
  const [read, rewrite] = [log.read.bind(log), log.rewrite.bind(log)];
  // One batch per read makes these segments behave like large ones.
  const reads = vi.spyOn(log, 'read').mockImplementation((request) => read({ ...request, maxBytes: batchBytes }));
  return {
    clock,
    log,
    partitionState,
    compactor,
    append,
    reads,
    compact: (options: Partial<CompactOptions> = {}) =>
      clock.until(compactor.compact({ maxKeyBytes: 10_000, ...options })),
    reclaim: (nowMs = 0) =>
      clock.until(reclaimer.reclaim(settings, { nowMs, belowOffset: log.endOffset, maxCopyBytes: 1e6 })),
    duringNextRead(work: () => Promise<unknown>): void {
      reads.mockImplementationOnce((request) => read(request).finally(work));
    },
    /** Replaces a step of the next rewrite. @returns whether its abort, which is slow, has finished */
    breakRewrite(steps: Partial<Pick<LogRewrite, 'write' | 'commit'>>): () => boolean {
      let isAborted = false;
      vi.spyOn(log, 'rewrite').mockImplementationOnce(async (range) => {
        const started = (await rewrite(range)) ?? expect.fail('no rewrite');
        const abort = started.abort.bind(started);
        return Object.assign(started, steps, {
          async abort() {
            await delay(clock, 1);
            await abort();
            isAborted = true;
          },
        });
      });
      return () => isAborted;
    },
    async keys(): Promise<string> {
      let keys = '';
      for await (const frames of readFrames(log, { fromOffset: 0, readBytes: batchBytes })) {
        for (const { key } of frames.flatMap(({ bytes }) => [...decodeRecords(bytes)])) keys += Buffer.from(key ?? []);
      }
      return keys;
    },
  };
}

const fail = () => Promise.reject(new Error('injected'));

describe('compaction', () => {
  it('keeps the unchanged start of a segment, and limits the rate of all reads and writes', async () => {
    const { clock, log, compact, keys } = await createLog('abcdc|a');
    await clock.advance(60_000);
    const beganMs = clock.monotonicMs();
    const report = await compact({ bytesPerSecond: batchBytes });
    const durationMs = clock.monotonicMs() - beganMs;
    expect(await keys()).toBe('abdca');
    const sizes = { readBytes: 5 * batchBytes, keptBytes: log.segments[0]?.sizeBytes };
    expect(report).toEqual({ ...sizes, compactedOffset: 5, isAbandoned: false, keys: 4, durationMs });
    // Five batches are read twice, and four are written. The limit allows a burst of one second.
    expect(Math.round(durationMs / 1000)).toBe(13);
  });

  it.each([
    ['ab|z', 0],
    ['abb|z', 1],
  ])('rewrites a segment only if one of its batches changes: %s', async (layout, count) => {
    const { log, reads, compact } = await createLog(layout);
    reads.mockRestore();
    const rewrites = vi.spyOn(log, 'rewrite');
    await compact();
    expect(rewrites).toHaveBeenCalledTimes(count);
  });

  it('leaves a topic alone that is not compacted', async () => {
    const { compact, keys } = await createLog('aa|z', {});
    expect(await compact()).toBeUndefined();
    expect(await keys()).toBe('aaz');
  });

  it('replaces no record with one at or above its limit', async () => {
    const { compact, keys } = await createLog('abba|z');
    expect(await compact({ belowOffset: 3 })).toMatchObject({ compactedOffset: 3 });
    expect(await keys()).toBe('abaz');
  });

  it('removes nothing after an abort or a close', async () => {
    const { compactor, compact, duringNextRead, keys } = await createLog('aa|z');
    await expect(compact({ signal: AbortSignal.abort(new Error('stopped')) })).rejects.toThrow('stopped');
    duringNextRead(async () => void compactor.close());
    await expect(compact()).rejects.toMatchObject({ code: 'PARTITION_CLOSED' });
    await expect(compact()).rejects.toMatchObject({ code: 'PARTITION_CLOSED' });
    expect(await keys()).toBe('aaz');
  });

  it('stops after a restore, because the collected keys may be gone', async () => {
    const { partitionState, compact, duringNextRead, keys } = await createLog('ab|cc|z');
    duringNextRead(() => partitionState.restore());
    expect(await compact()).toMatchObject({ isAbandoned: true, compactedOffset: 0 });
    expect(await keys()).toBe('abccz');
  });

  it('stops at a segment that it cannot replace', async () => {
    const { compact, breakRewrite, keys } = await createLog('aa|bb|z');
    const isAborted = breakRewrite({ commit: async () => false });
    expect(await compact()).toMatchObject({ isAbandoned: true, compactedOffset: 0 });
    expect([isAborted(), await keys()]).toEqual([true, 'aabbz']);
  });

  it.each(['write', 'commit'])('keeps the segment after a failed %s, and succeeds later', async (step) => {
    const { compact, breakRewrite, keys } = await createLog('abb|z');
    const isAborted = breakRewrite({ [step]: fail });
    await expect(compact()).rejects.toThrow('injected');
    expect([isAborted(), await keys()]).toEqual([true, 'abbz']);
    await compact();
    expect(await keys()).toBe('abz');
  });
});

describe('reclaiming space', () => {
  it.each([
    [100, 0, 16],
    [101, 1, 16],
    [102, 2, 14],
  ])('at time %i deletes %i batches and stores %i', async (nowMs, deleted, stored) => {
    const { log, reclaim, keys } = await createLog(sixteen, { retentionMs: 100 });
    expect(log.sizeBytes).toBe(16 * batchBytes);
    await reclaim(nowMs);
    expect(await keys()).toBe(sixteen.slice(deleted));
    expect(Math.floor(log.sizeBytes / batchBytes)).toBe(stored);
  });

  it('does not expire batches without a timestamp', async () => {
    const { clock, append, reclaim, keys } = await createLog('', { retentionMs: 100 });
    await clock.until(append(sixteen, -1));
    await reclaim(1000);
    expect(await keys()).toBe(sixteen);
  });

  it('keeps new records that have replaced the expired ones during its read', async () => {
    const { clock, log, append, reclaim, duringNextRead, keys } = await createLog(sixteen, { retentionMs: 100 });
    duringNextRead(async () => {
      await delay(clock, 1);
      await log.reset(0);
      await append('vwxyz', 104);
    });
    await reclaim(104);
    expect(await keys()).toBe('vwxyz');
  });

  it('measures a segment again only when the log start has moved', async () => {
    const { clock, log, reads, reclaim, keys } = await createLog(sixteen, {});
    await reclaim();
    expect(reads).not.toHaveBeenCalled();
    await clock.until(log.truncatePrefix(1));
    await reclaim();
    reads.mockClear();
    await reclaim();
    expect(reads).not.toHaveBeenCalled();
    await clock.until(log.truncatePrefix(13));
    await reclaim();
    expect([await keys(), Math.floor(log.sizeBytes / batchBytes)]).toEqual(['nop', 3]);
  });

  it.each(['write', 'commit'])('keeps the remaining records after a failed %s', async (step) => {
    const { reclaim, breakRewrite, keys } = await createLog(sixteen, { retentionBytes: 3 * batchBytes });
    const isAborted = breakRewrite({ [step]: fail });
    await expect(reclaim()).rejects.toThrow('injected');
    expect([isAborted(), await keys()]).toEqual([true, 'nop']);
  });

  it.each([
    [true, 16, 2],
    [true, 15, 1],
    [false, 16, 1],
  ])('with compacted=%s and %i batches leaves %i segments', async (compacted, batches, segments) => {
    const { log, reclaim } = await createLog('a'.repeat(batches), { compacted });
    await reclaim();
    expect(log.segmentCount).toBe(segments);
  });
});

it.each([
  [false, 10],
  [true, 30],
])('a compaction that should yield (%s) takes %i ms for 10 ms of work', async (yields, durationMs) => {
  const { clock, compact, duringNextRead } = await createLog('aab|c');
  duringNextRead(() => delay(clock, 10));
  expect(await compact({ shouldYield: () => yields })).toMatchObject({ compactedOffset: 3, durationMs });
});
