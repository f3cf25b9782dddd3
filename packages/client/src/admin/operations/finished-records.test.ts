import { expect, it } from 'vitest';
import { decodeFinishedRanges, encodeFinishedRanges } from '../../records/finished-ranges.ts';
import { planFinished } from './finished-records.ts';

const commit = { group: 'g', topic: 't', partition: 0, offset: 2, leaderEpoch: 1 };
const epochs = [1, 2, 3].map((epoch) => ({ from: 2 * epoch, epoch }));
const finished = { topicId: 'id', maxTimestamp: 9, epochs, ranges: [{ from: 3, to: 10 }] };
const committed = { ...commit, metadata: encodeFinishedRanges(finished, commit, 4096) };
const plan = (id: string, end: number, keepFinished: boolean) =>
  planFinished('g', committed, { topics: new Map([['t', { id }]]) } as never, { ...commit, to: 5, end }, keepFinished);

it('keeps what identifies the finished records', () => {
  expect(
    decodeFinishedRanges(plan('id', 10, true).metadata ?? null, { ...commit, offset: 5, leaderEpoch: -1 }),
  ).toEqual({
    ...finished,
    epochs: [{ from: 5, epoch: 2 }, epochs[2]],
    ranges: [{ from: 5, to: 10 }],
  });
});

it('counts no records beyond the end of a truncated log', () => {
  expect(plan('id', 7, false).effect).toEqual({ skipped: 1, repeated: 2, kept: 0 });
});

it('does not promise to keep the ranges of another topic', () => {
  expect(plan('mirrored', 10, false)).toEqual({ mayRepeat: true });
  expect(() => plan('mirrored', 10, true)).toThrow('cannot keep the finished records of t-0');
});
