import { expect, it } from 'vitest';
import { PartitionFetch } from '../fetch/core/partition-fetch.ts';
import { HeldPartition } from './held-partition.ts';

it('stays at its start while the fetched records have not been taken', () => {
  const held = new HeldPartition({ topic: 'orders', partition: 0 });
  held.start = { offset: 3 };
  held.source = new PartitionFetch(held, held.start);
  held.source.offset = 7;
  expect(held.offset).toBe(3);
});
