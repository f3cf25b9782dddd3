import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import {
  decodeFinishedRanges,
  encodeFinishedRanges,
  type FinishedRanges,
  maxMetadataBytes,
  runBitsWithin,
} from '../../../records/finished-ranges.ts';
import { PartitionProgress, type WorkStep } from './partition-progress.ts';

const topicId = '11111111-2222-3333-4444-555555555555';
const commit = { group: 'bakery', partition: 3, offset: 100, leaderEpoch: 4 };
const batch = { topicId, leaderEpoch: 4, maxTimestamp: 1000 };
const finished: FinishedRanges = {
  topicId,
  ranges: [
    { from: 101, to: 103 },
    { from: 104, to: 106 },
  ],
  epochs: [
    { from: 100, epoch: 4 },
    { from: 105, epoch: 6 },
  ],
  maxTimestamp: 1000,
};

function startAt(offset: number, inherited?: FinishedRanges): PartitionProgress {
  const progress = new PartitionProgress();
  if (inherited !== undefined) progress.inherit(inherited);
  progress.startAt({ offset, leaderEpoch: 4, topicId });
  progress.noteTimestamp(batch.maxTimestamp);
  return progress;
}

it('has a stored form that later releases must read', () => {
  const metadata = encodeFinishedRanges(finished, commit, maxMetadataBytes);
  expect(metadata).toMatchInlineSnapshot(
    `"streambus-finished:1:11111111-2222-3333-4444-555555555555:100:1000:UxRCVA:b66992b8"`,
  );
  expect(decodeFinishedRanges(metadata, commit)).toEqual(finished);
});

it('ignores the metadata of another commit, client or version, and damaged metadata', () => {
  const metadata = encodeFinishedRanges(finished, commit, maxMetadataBytes) ?? '';
  for (const other of [{ group: 'copy' }, { partition: 0 }, { offset: 99 }, { offset: 101 }, { leaderEpoch: -1 }])
    expect(decodeFinishedRanges(metadata, { ...commit, ...other })).toBeUndefined();
  const damaged = Array.from(metadata, (_, at) => [
    metadata.slice(0, at),
    `${metadata.slice(0, at)}~${metadata.slice(at + 1)}`,
  ]);
  for (const other of [null, '{"state":1}', metadata.replace(':1:', ':2:'), `${metadata}:`, ...damaged.flat()])
    expect(decodeFinishedRanges(other, commit)).toBeUndefined();
});

it('leaves out the last ranges if not all fit', () => {
  const ranges = Array.from({ length: 1000 }, (_, at) => ({ from: 101 + at * 2 ** 33, to: 102 + at * 2 ** 33 }));
  const metadata = encodeFinishedRanges({ ...finished, ranges }, commit, 1000);
  const kept = decodeFinishedRanges(metadata, commit)?.ranges ?? [];
  expect(metadata?.length).toBeLessThanOrEqual(1000);
  expect(kept.length).toBeGreaterThan(50);
  expect(kept).toEqual(ranges.slice(0, kept.length));
  expect(encodeFinishedRanges(finished, commit, 50)).toBeNull();
});

it.each([
  ['the same log', {}, [101, 102, 104, 105]],
  ['a recreated topic', { topicId: 'other' }, [101]],
  ['a truncated log', { leaderEpoch: 5 }, [101]],
  ['the log of an earlier leader', { leaderEpoch: 3 }, [101]],
  ['a restored log that uses the epoch again', { maxTimestamp: 1001 }, [101]],
])('skips only records that were finished, if offset 102 is from %s', (_, change, expected) => {
  const progress = startAt(100, finished);
  const batchAt = (offset: number) => ({ ...batch, leaderEpoch: offset < 105 ? 4 : 6, ...(offset === 102 && change) });
  const offsets = [100, 101, 102, 103, 104, 105, 106];
  expect(offsets.filter((offset) => progress.isInherited(offset, batchAt(offset)))).toEqual(expected);
});

it('has no ranges while a record from before a truncation is unfinished', () => {
  const progress = startAt(100);
  const old = progress.begin(101, 4, topicId);
  progress.finish(progress.begin(102, 4, topicId));
  expect(progress.checkpoint()?.finished?.ranges).toEqual([{ from: 101, to: 102 }]);
  progress.pass({ offset: 100, leaderEpoch: 4, topicId });
  progress.begin(101, 5, topicId);
  progress.finish(progress.begin(102, 5, topicId));
  expect([progress.checkpoint(), progress.rangeBits]).toEqual([undefined, Infinity]);
  progress.finish(old);
  expect(progress.checkpoint()?.finished).toMatchObject({ ranges: [{ from: 101, to: 102 }], epochs: [{ epoch: 5 }] });
});

it('moves on in a recreated topic although a record of the old one is unfinished', () => {
  const progress = startAt(100);
  const old = progress.begin(101, 4, topicId);
  progress.dropFrom(0);
  progress.pass({ offset: 0, leaderEpoch: -1, topicId: 'new' });
  progress.finish(progress.begin(1, 0, 'new'));
  progress.begin(2, 0, 'new');
  expect(progress.position).toMatchObject({ offset: 1, topicId: 'new' });
  progress.finish(old);
  expect([progress.position?.offset, progress.size]).toEqual([1, 1]);
});

it.each([1, 2, 3, 4, 5, 6])('processes each record once through handovers, within the size limit: seed %i', (seed) => {
  const random = createSeededRandom(seed);
  const maxBytes = 400;
  let [offset, leaderEpoch] = [100, 4];
  const log = Array.from({ length: 3000 }, () => {
    offset += 1 + (random.below(4) === 0 ? random.below(10 ** seed) : 0);
    if (random.below(300) === 0) leaderEpoch++;
    return { ...batch, offset, leaderEpoch };
  });
  const processed: number[] = [];
  let stored = { ...commit, metadata: null as string | null };
  let owners = 0;
  for (; processed.length < log.length; owners++) {
    const progress = startAt(stored.offset, decodeFinishedRanges(stored.metadata, stored));
    const unread = log.filter((record) => record.offset >= stored.offset).reverse();
    const running: WorkStep[] = [];
    for (let left = random.below(1500); left > 0; left--) {
      const record =
        random.below(3) > 0 && (progress.size === 0 || progress.rangeBits < runBitsWithin(maxBytes))
          ? unread.pop()
          : undefined;
      if (record === undefined) {
        const [step] = running.length === 0 ? [] : running.splice(random.below(running.length), 1);
        if (step !== undefined) progress.finish(step);
        if (step !== undefined) processed.push(step.offset - 1);
      } else if (progress.isInherited(record.offset, record)) progress.pass({ ...record, offset: record.offset + 1 });
      else running.push(progress.begin(record.offset + 1, record.leaderEpoch, topicId));
    }
    const checkpoint = progress.checkpoint();
    if (checkpoint === undefined) continue;
    const next = { ...commit, offset: checkpoint.position.offset, leaderEpoch: checkpoint.position.leaderEpoch };
    stored = {
      ...next,
      metadata: checkpoint.finished ? encodeFinishedRanges(checkpoint.finished, next, maxBytes) : null,
    };
  }
  expect(processed.toSorted((one, other) => one - other)).toEqual(log.map((record) => record.offset));
  expect(owners).toBeGreaterThan(5);
});

it('keeps the inherited records that it has passed when the later ones turn out to be replaced', () => {
  const progress = new PartitionProgress();
  progress.inherit(finished);
  progress.startAt({ offset: 100, leaderEpoch: 4, topicId });
  expect(progress.isInherited(100, batch)).toBe(false);
  progress.begin(101, 4, topicId);
  for (const offset of [101, 102]) {
    expect(progress.isInherited(offset, batch)).toBe(true);
    progress.pass({ offset: offset + 1, leaderEpoch: 4, topicId });
  }
  expect(progress.isInherited(103, { ...batch, leaderEpoch: 9 })).toBe(false);
  progress.begin(104, 9, topicId);
  expect(progress.checkpoint()?.finished?.ranges).toEqual([{ from: 101, to: 103 }]);
});
