import { PassThrough } from 'node:stream';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { classify, repeatUntilReady, type Verdict } from './wait-for-cluster.ts';

const backup = (location: string | null, problem: string | null = null, ids = [1, 2]) => ({
  askedMs: 0,
  leaderless: [],
  brokers: ids.map((broker) => ({
    broker,
    location,
    lagMs: 0,
    since: null,
    problem: broker === 2 ? problem : null,
  })),
});

it('is ready with a working backup, and says if there is none', () => {
  expect(classify([1, 2], backup('file:/b'), {})).toEqual({ ready: expect.stringContaining('file:/b works') });
  expect(classify([1, 2], backup(null), {})).toEqual({ ready: expect.stringContaining('no backup') });
});

it('waits for addresses that have not joined a restored cluster, and only names those of removed brokers', () => {
  const absent = ['c cannot be reached'];
  expect(classify([1], backup(null), {}, absent)).toEqual({ missing: [expect.stringContaining('--join'), ...absent] });
  const ready = { ready: expect.stringContaining('not counted: c cannot be reached') };
  expect(classify([1], backup(null), { brokers: 1 }, absent)).toEqual(ready);
  expect(classify([1, 2, 3], backup(null, null, [1, 2, 3]), {}, absent)).toEqual(ready);
});

it.each([
  ['broker 2: denied', classify([1, 2], backup('file:/b', 'denied'), {})],
  ['broker 2: no response', classify([1, 2], backup(null, 'no response'), {})],
  ['broker 3 has not reported', classify([1, 2, 3], backup('file:/b'), {})],
  ['no backup.location', classify([1, 2], backup(null), { requireBackup: true })],
  ['only 2 of 3', classify([1, 2], backup(null), { brokers: 3 })],
])('is not ready: %s', (reason, verdict) => {
  expect(verdict).toEqual({ missing: expect.arrayContaining([expect.stringContaining(reason)]) });
});

it('prints each reason once, and fails with the last one at the timeout', async () => {
  const context = {
    clock: createManualClock(),
    stdout: new PassThrough({ encoding: 'utf8' }),
    stderr: new PassThrough({ encoding: 'utf8' }),
  };
  const wait = (...verdicts: Verdict[]) =>
    context.clock.until(repeatUntilReady(async () => verdicts.shift() ?? { missing: ['last'] }, 5000, context));
  await wait({ missing: ['first'] }, { missing: ['first'] }, { ready: 'ready' });
  expect([context.stderr.read(), context.stdout.read()].map(String)).toEqual(['waiting:\n  - first\n', 'ready\n']);
  await expect(wait({ missing: ['first'] })).rejects.toThrow(/not ready after .*\n {2}- last$/);
  expect(context.stdout.read()).toBeNull();
});
