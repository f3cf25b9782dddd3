import { expect, it } from 'vitest';
import { parseSharePartition } from './share-partition-key.ts';

it('reads the key of a share state', () => {
  const topicId = '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10';
  const id = Buffer.from(topicId.replaceAll('-', ''), 'hex').toString('base64url');
  expect(parseSharePartition(`team:workers:${id}:12`)).toEqual({ groupId: 'team:workers', topicId, partition: 12 });
});

it.each([
  'workers',
  'workers:0',
  'workers:short:0',
  ':bx18HmpTTE6cPA1bjB8qEA:0',
  'a:bx18HmpTTE6cPA1bjB8qEA:-1',
  'a:bx18HmpTTE6cPA1bjB8qEA:9999999999',
])('refuses %s', (text) => {
  expect(parseSharePartition(text)).toBeUndefined();
});
