import { crc32 } from 'node:zlib';
import { partitionOfKey } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { KeyPlacement } from './key-placement.ts';

it.each<[string, (key: Buffer) => number | undefined, number | undefined]>([
  ['three partitions', (key) => partitionOfKey(key, 3), 3],
  ['one partition', () => 0, 1],
  ['three partitions of librdkafka', (key) => crc32(key) % 3, 3],
  ['six partitions with a custom partitioner', (key) => Number(key) % 6, undefined],
  ['one of six partitions', (key) => (partitionOfKey(key, 6) === 1 ? 1 : undefined), undefined],
  ['one of six partitions of librdkafka', (key) => (crc32(key) % 6 === 1 ? 1 : undefined), undefined],
])('compares an export of %s with a topic of six', (_, place, expected) => {
  const placement = new KeyPlacement();
  for (let offset = 0; offset < 100; offset++) {
    const key = Buffer.from(`${offset}`);
    const partition = place(key);
    if (partition !== undefined)
      placement.add({ key, value: null, headers: [], partition, origin: { topic: 'a', partition, offset } });
  }
  expect(placement.findSmallerCount(6)).toBe(expected);
});
