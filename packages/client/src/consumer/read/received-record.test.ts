import { expect, it } from 'vitest';
import { topic } from '../../records/topics/topic.ts';
import { DecodedRecord } from './received-record.ts';

it('counts headers toward the size that limits a backlog', () => {
  const headers = [{ key: 'trace', value: Buffer.alloc(1000) }];
  expect(new DecodedRecord(topic('orders'), 0, 0, 0, null, Buffer.alloc(10), headers).bytes).toBe(1015);
});
