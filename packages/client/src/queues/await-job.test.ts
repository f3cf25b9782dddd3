import { jobHeaders } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { StoredJob } from '../admin/operations/jobs.ts';
import { callHandler } from '../support/closing/current-work.ts';
import { awaitEnd } from './await-job.ts';
import { ExpectedJobs } from './expected-jobs.ts';

let queues = 0;

/** The time is 1000, and timers fire at once. */
function start() {
  let nowMs = 1000;
  const clock: Clock = {
    wallTimeMs: () => nowMs,
    monotonicMs: () => nowMs,
    setTimer(delayMs, callback) {
      nowMs += delayMs;
      queueMicrotask(callback);
      return { cancel() {} };
    },
    nextTurn() {},
  };
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const [expected, queue] = [new ExpectedJobs(clock), `reports-${queues++}`];
  const result = (responses: (StoredJob | undefined)[], waitForJobMs = 5000, addId?: string) => {
    const read = async () => (responses.length > 1 ? responses.shift() : responses[0]);
    return awaitEnd(clock, { queue, id: 'a', expected: expected.get('a'), read }, { waitForJobMs, addId });
  };
  return { expected, result, warn };
}

function job(addId: string, addedMs: number, completedMs?: number): StoredJob {
  const fields: Partial<StoredJob> = { id: 'a', ref: addId, addId, addedMs, completedMs, headers: [] };
  return fields as StoredJob;
}

it("waits past an earlier job for that of the client's last add, also if the broker's clock is ahead", async () => {
  const { expected, result, warn } = start();
  const [first, second, third] = [job('1', 0, 10), job('2', 9000, 9010), job('3', 9020, 9030)];
  expected.expect('a', { addId: '2' });
  expect(await result([first, second])).toBe(second);
  expected.expect('a', { addId: '3' });
  expect(await result([second, third])).toBe(third);
  expect(warn).not.toHaveBeenCalled();
});

it('takes no job that has ended for that of an open transaction', async () => {
  const { expected, result, warn } = start();
  const [transaction, earlier] = [{ producer: {}, isOpen: true }, job('1', 0, 9000)];
  expected.expect('a', { position: '@0-2', transaction });
  await expect(callHandler(transaction.producer, () => result([earlier], 0))).rejects.toThrow('only an earlier one');
  await expect(result([job('1', 0), earlier])).rejects.toThrow('only an earlier one');
  transaction.isOpen = false;
  expect([await result([earlier], 0), warn.mock.calls.length]).toEqual([earlier, 0]);
  transaction.isOpen = true;
  expect([await result([earlier], 0), warn.mock.calls.length]).toEqual([earlier, 1]);
});

it('does not wait for an add whose id another job keeps, unless it replaces that', async () => {
  const { expected, result } = start();
  const [holder, own] = [{ ...job('1', 0, 10), isIdKept: true } as const, job('2', 1100, 1110)];
  expected.expect('a', { addId: '2' });
  await expect(result([undefined, holder, own], 5000, '2')).rejects.toThrow('leave out addId');
  expect([await result([holder]), await result([job('1', 0, 10), own])]).toEqual([holder, own]);
  expected.expect('a', { addId: '2', replace: true });
  expect(await result([undefined, own, holder], 5000, '2')).toBe(own);
});

it('never reports the job that an add replaces', async () => {
  const { expected, result } = start();
  expected.expect('a', { addId: '2', replace: true });
  await expect(result([job('1', 0), job('1', 0, 1010)])).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
});

it('keeps waiting if a job with keepId is cancelled before the add arrives', async () => {
  const { expected, result } = start();
  const keeper = { ...job('1', 0), headers: [{ key: jobHeaders.keepId, value: Buffer.from('true') }] };
  expected.expect('a', { addId: '2' });
  expect(await result([keeper, undefined, job('2', 1100, 1110)])).toMatchObject({ addId: '2' });
});

it.each([
  ['may have absorbed the add', true, 1010, 5000],
  ['is earlier, for a caller that waits for no job', true, 10, 0],
  ['had already ended, for the add of another client', false, 10, 5000],
])('warns when it returns a job that %s', async (_, isOwnAdd, completedMs, waitForJobMs) => {
  const { expected, result, warn } = start();
  if (isOwnAdd) expected.expect('a', { addId: '2' });
  expect(await result([job('1', 0, completedMs)], waitForJobMs)).toMatchObject({ addId: '1' });
  expect(warn).toHaveBeenCalledOnce();
});

it('waits briefly for a replacement that vanishes while a relay repeats its rows', async () => {
  const { result } = start();
  const waiting = { ...job('2', 0), headers: [{ key: jobHeaders.replace, value: Buffer.from('true') }] };
  const ended = job('2', 0, 10);
  expect(await result([waiting, undefined, ended])).toBe(ended);
  await expect(result([waiting, ...Array(10), ended], 60_000)).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
  await expect(result([job('2', 0), undefined, ended])).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
});

it('does not report an earlier failure for a job that is cancelled meanwhile', async () => {
  const { result } = start();
  await expect(result([job('2', 20), { ...job('1', 0), failedMs: 10 }], 0)).rejects.toMatchObject({
    code: 'JOB_NOT_FOUND',
  });
});
