import type { Clock } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SchemaThreads } from '../src/schemas/schema-threads.ts';

const timeoutMs = 1234;
const quick = { type: 'AVRO', text: '"int"', references: [] } as const;
// Matching is linear in the text and in the pattern, but no step limit counts their product.
const pattern = `${'[ab]{1,1000}'.repeat(20)}c`;
const slow = { type: 'JSON', text: JSON.stringify({ pattern }), references: [] } as const;
const slowRecord = JSON.stringify('ab'.repeat(2_000_000));

/** Threads whose timeouts expire only when the test says so. */
function startThreads() {
  const timeouts = new Set<() => void>();
  const setTimer = (delayMs: number, callback: () => void) => {
    if (delayMs === timeoutMs) timeouts.add(callback);
    return { cancel: () => timeouts.delete(callback) };
  };
  const threads = new SchemaThreads({ ...nodeClock, setTimer } as Clock, { timeoutMs });
  onTestFinished(() => threads.stop());
  return { threads, timeouts };
}

it('serves others while one owner has slow tasks, and ends these at the timeout', async () => {
  const { threads, timeouts } = startThreads();
  const errors: unknown[] = [];
  for (let count = 0; count < 5; count++)
    threads.run('slow', 'encode', slow, 1, slowRecord).catch((error: unknown) => errors.push(error));
  for (const owner of ['a', 'b', 'c']) expect((await threads.run(owner, 'read', quick, true)).text).toBe('"int"');
  await vi.waitUntil(() => timeouts.size === 1, { timeout: 60_000 });
  expect(errors).toEqual([]);
  for (const expire of [...timeouts]) expire();
  await vi.waitUntil(() => errors.length > 0, { timeout: 60_000 });
  expect(errors).toMatchObject([{ code: 'SCHEMA_TOO_COMPLEX', message: expect.stringContaining('1.234 seconds') }]);
});

it('lets owners take turns', async () => {
  const { threads } = startThreads();
  const finished: string[] = [];
  const owners = ['a', 'b', 'c'].flatMap((owner) => Array.from({ length: 50 }, () => owner));
  await Promise.all(
    [...owners, 'late'].map((owner) => threads.run(owner, 'example', quick).then(() => finished.push(owner))),
  );
  expect(finished.indexOf('late')).toBeLessThan(finished.length - 40);
});
