import { isFull, firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { BlockPool } from '../resources/block-pool.ts';
import { MemoryBudget } from '../resources/memory-budget.ts';
import { LogTail } from './log-tail.ts';

const steps = isFull() ? 500 : 200;

interface Frame {
  readonly bytes: Buffer;
  readonly firstOffset: number;
  readonly nextOffset: number;
}

function expectedRead(frames: readonly Frame[], from: number, end: number, maxBytes: number, minOneFrame: boolean) {
  const taken: Frame[] = [];
  let sizeBytes = 0;
  for (const frame of frames.filter(({ nextOffset }) => nextOffset > from && nextOffset <= end)) {
    sizeBytes += frame.bytes.length;
    if (sizeBytes > maxBytes && !(minOneFrame && taken.length === 0)) break;
    taken.push(frame);
  }
  const bytes = Buffer.concat(taken.map((frame) => frame.bytes));
  return { bytes, firstOffset: taken[0]?.firstOffset ?? from, nextOffset: taken.at(-1)?.nextOffset ?? from };
}

it.each([
  { maxFrameBytes: 100, maxWrittenBytes: 20_000 },
  { maxFrameBytes: 100_000, maxWrittenBytes: 300_000 },
  { maxFrameBytes: 1000, maxWrittenBytes: 0 },
])(`reads like a list of frames, with frames of up to $maxFrameBytes bytes (TEST_SEED=${seed})`, (options) => {
  const random = createSeededRandom(seed);
  const tails = new MemoryBudget(Number.POSITIVE_INFINITY);
  const tail = new LogTail({ tails, blocks: new BlockPool() }, options.maxWrittenBytes, 0);
  const total = (frames: readonly Frame[]): number => frames.reduce((sum, { bytes }) => sum + bytes.length, 0);
  let written: Frame[] = [];
  let queued: Frame[] = [];
  let endOffset = 0;
  for (let step = 0; step < steps; step++) {
    for (let count = random.below(6); count > 0; count--) {
      const bytes = Buffer.alloc(1 + random.below(options.maxFrameBytes), `${step}.${count} `);
      const firstOffset = endOffset + random.below(2);
      endOffset = firstOffset + 1 + random.below(3);
      const cut = random.below(bytes.length);
      const frame = { bytes, firstOffset, nextOffset: endOffset };
      tail.push({ ...frame, chunks: [bytes.subarray(0, cut), bytes.subarray(cut)], maxTimestampMs: 0 }, bytes.length);
      queued.push(frame);
    }
    const count = random.below(queued.length + 1);
    tail.beginWrite(count);
    if (random.below(10) === 0) {
      queued = queued.slice(0, count);
      expect(tail.dropWaiting()).toBe(queued.at(-1)?.nextOffset);
    }
    if (random.below(10) === 0) tail.abortWrite();
    else {
      tail.markWritten();
      written.push(...queued.splice(0, count));
    }
    while (total(written) > options.maxWrittenBytes) written.shift();
    if (random.below(200) === 0) {
      const offset = endOffset - random.below(50);
      tail.forgetBefore(offset);
      written = written.filter(({ nextOffset }) => nextOffset > offset);
    }
    expect([tails.usedBytes, tail.waitingBytes]).toEqual([total(written), total(queued)]);
    expect(tail.read(tail.coveredFrom - 1, endOffset, 1000, true)).toBeUndefined();

    const from = tail.coveredFrom + random.below(endOffset - tail.coveredFrom + 1);
    const limits = [from + random.below(40), random.below(4 * options.maxFrameBytes), random.below(2) === 0] as const;
    const { bytes, ...offsets } = expectedRead([...written, ...queued], from, ...limits);
    const { chunks, ...read } = tail.read(from, ...limits) ?? expect.unreachable();
    expect(read).toEqual({ ...offsets, sizeBytes: bytes.length });
    expect(Buffer.concat(chunks).equals(bytes)).toBe(true);
  }
});
