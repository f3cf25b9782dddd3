import { errorCodes, jobHeaders } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { createReceiptTopic, encodeReceipt, isReplayedHeader, Resolutions } from './dead-letters.ts';

const letter = { partition: 0, offset: 17, timestamp: 5 };

it('lists a dismissed dead letter where version 0.3.0 looks for replayed ones', () => {
  expect(encodeReceipt([letter], 'replayed')).toBe('{"replayed":["0-17@5"]}');
  expect(encodeReceipt([letter], 'dismissed')).toBe('{"replayed":["0-17@5"],"dismissed":true}');
});

it.each([
  ['replayed', 'dismissed'],
  ['dismissed', 'replayed'],
] as const)('counts one that was %s and %s as replayed', (...order) => {
  const resolutions = new Resolutions('failed.replayed');
  for (const resolution of order) resolutions.add(Buffer.from(encodeReceipt([letter], resolution)), 0);
  expect(resolutions.of(letter)).toBe('replayed');
});

it('replays a job as a new add of its id', () => {
  expect([jobHeaders.id, jobHeaders.addId].filter(isReplayedHeader)).toEqual([jobHeaders.id]);
});

it.each([
  { counts: [4, 3], brokers: 5, expected: 3 },
  { counts: [3], brokers: 2, expected: 2 },
  { counts: [1], brokers: 3, expected: undefined },
])('gives receipts $expected replicas for $counts on $brokers brokers', async ({ counts, brokers, expected }) => {
  const created: (number | undefined)[] = [];
  const partitions = counts.map((length) => ({ replicas: Array.from({ length }, (_, id) => id) }));
  await createReceiptTopic(partitions, async ({ replicas }) => {
    if ((replicas ?? 1) > brokers) throw protocolError('too few brokers', errorCodes.INVALID_REPLICATION_FACTOR);
    created.push(replicas);
  });
  expect(created).toEqual([expected]);
});
