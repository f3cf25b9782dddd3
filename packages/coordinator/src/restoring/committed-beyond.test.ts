import { expect, it } from 'vitest';
import type { OffsetsLogBatch, StoredOffsetsRecord } from '../api/offsets-log.ts';
import { offsetRecord } from '../records/offset-records.ts';
import { decodeRecord } from '../records/stored-record.ts';
import { committedBeyond, correctOffsets } from './committed-beyond.ts';

const key = { groupId: 'billing', topic: 'orders', partitionIndex: 0 };
const endOffset = 50;

/** A commit, a deletion (null), or the commit marker of a producer (no offset). */
interface Step {
  readonly offset?: number | null;
  readonly producerId?: number;
}

async function* logOf(steps: readonly Step[]): AsyncGenerator<OffsetsLogBatch> {
  for (const [position, { offset, producerId = -1 }] of steps.entries()) {
    if (offset === undefined) {
      const marker = { producerId, producerEpoch: 0, coordinatorEpoch: 0, committed: true };
      yield { records: [], sizeBytes: 1, marker };
      continue;
    }
    const times = { commitTimestampMs: 1, expireTimestampMs: -1 };
    const entry = offset === null ? null : { offset, leaderEpoch: -1, metadata: '', position, ...times };
    const records = [{ ...offsetRecord(key, entry), offset: position } as StoredOffsetsRecord];
    yield { records, sizeBytes: 1, ...(producerId >= 0 && { transaction: { producerId } }) };
  }
}

const pending = (offset: number, producerId = 1): Step => ({ offset, producerId });
const marker = (producerId = 1): Step => ({ producerId });

it.each<[string, readonly Step[], readonly number[]]>([
  ['a transaction follows a commit', [{ offset: 10 }, pending(90), marker()], [endOffset]],
  ['a lower commit follows a pending one', [pending(90), { offset: 10 }, marker()], []],
  ['a higher commit follows a pending one', [pending(10), { offset: 90 }, marker()], [endOffset]],
  ['the later transaction ends first', [pending(90), pending(10, 2), marker(2), marker()], []],
  ['a pending offset is deleted', [pending(90), { offset: null }, marker()], []],
])('checks the offset that was written last when %s', async (_, steps, expected) => {
  const records = await committedBeyond(logOf(steps), () => endOffset);
  const decoded = records.map((record) => decodeRecord({ ...record, offset: 0 } as StoredOffsetsRecord));
  expect(decoded).toMatchObject(expected.map((offset) => ({ key, entry: { offset } })));
});

it.each<[string, readonly Step[], readonly Step[]]>([
  ['a commit at the end', [{ offset: 50 }], []],
  ['a pending commit', [{ offset: 10 }, pending(90)], [pending(50)]],
  ['a commit and a pending one', [{ offset: 80 }, pending(90)], [{ offset: 50 }, pending(50)]],
  ['a commit before a lower pending one', [{ offset: 80 }, pending(10)], [{ offset: 50 }, pending(10)]],
  ['two open transactions', [pending(5, 2), pending(90), pending(10, 2)], [pending(50), pending(10, 2)]],
  ['an overridden pending commit', [pending(90), { offset: 10 }], []],
])('corrects %s for both outcomes of a transaction, and only once', async (_, steps, expected) => {
  const correct = async (...later: readonly Step[]) => {
    const corrections = await correctOffsets(logOf([...steps, ...later]), () => endOffset, steps.length);
    return corrections.map(({ to, producerId }) => ({ offset: to, producerId }));
  };
  expect(await correct()).toEqual(expected);
  expect(await correct(...expected)).toEqual([]);
  expect(await correct(...expected, marker(), { offset: 70 })).toEqual([]);
});
