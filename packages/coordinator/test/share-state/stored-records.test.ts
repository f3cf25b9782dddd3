import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CoordinatorError } from '@streambus/coordinator';
import { encodeMessage } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { shareSnapshotKey, shareSnapshotValue } from '../../src/share-state/records/schemas.ts';
import { decodeShareState, snapshotRecord } from '../../src/share-state/records/share-state-records.ts';
import { exampleBytes, hex } from '../format-examples.ts';

it('the example in the description of the format is what is written', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/internals/formats/share-groups.md'), 'utf8');
  const [, lines = ''] = /```hex\n(.*?)```/s.exec(page) ?? [];
  const example = { offset: 0, key: exampleBytes(lines, 'key'), value: exampleBytes(lines, 'value') };
  const decoded = decodeShareState(example);
  expect(decoded).toMatchObject({
    kind: 'snapshot',
    key: { groupId: 'workers', topicId: '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10', partition: 2 },
    state: { stateEpoch: 61_344_000, leaderEpoch: 4, startOffset: 100, deliveryCompleteCount: 3 },
  });
  if (decoded?.kind !== 'snapshot') return;
  const { key, value } = snapshotRecord(decoded.key, decoded.state, decoded, 1_700_000_000_250);
  expect([hex(key), hex(value)]).toEqual([hex(example.key), hex(example.value)]);
});

const key = { groupId: 'workers', topicId: '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10', partition: 2 };

it('skips records of other types, and names what is unreadable', () => {
  const other = encodeMessage(shareSnapshotKey, 0, { ...key, recordType: 9 });
  expect(decodeShareState({ offset: 3, key: other, value: new Uint8Array(4) })).toBeUndefined();
  const batch = { firstOffset: 0, lastOffset: 1, deliveryState: 3, deliveryCount: 1 };
  const fields = { snapshotEpoch: 1, stateEpoch: 1, leaderEpoch: 1, startOffset: 0, createTimestamp: 0 };
  const value = encodeMessage(shareSnapshotValue, 0, { ...fields, writeTimestamp: 0, stateBatches: [batch] }, true);
  const read = () => decodeShareState({ offset: 4, key: encodeMessage(shareSnapshotKey, 0, key), value });
  expect(read).toThrow(CoordinatorError);
  expect(read).toThrow('record at offset 4: deliveryState is 3; it must be 0, 2 or 4');
});
