import { expect, it } from 'vitest';
import { eventsByJob, type SentJob, violationsOf, violationsOfOrder } from './support/job-history.ts';

const job: SentJob = { plan: { workMs: 0, failures: 0, isPoison: false }, dueMs: 100 };
const threw = ['began j 1 100', 'threw j 1 110'];
const succeeded = ['began j 1 100 7', 'succeeded j 1 101 7'];

it.each<[string | undefined, string[], Partial<SentJob>, boolean]>([
  [undefined, [...threw, 'began j 2 410', 'succeeded j 2 411'], {}, false],
  ['has neither succeeded nor is it listed as failed', threw, {}, false],
  ['has failed with attempts left', threw, {}, true],
  ['ran early', ['began j 1 99', 'succeeded j 1 100'], {}, false],
  ['ran early', [...threw, 'began j 2 409', 'succeeded j 2 411'], {}, false],
  ['ran after it was cancelled', threw, { cancel: { result: 'cancelled', sentMs: 98, returnedMs: 99 } }, false],
  [
    'has neither succeeded nor is it listed as failed',
    [],
    { cancel: { result: 'not-found', sentMs: 1, returnedMs: 2 } },
    false,
  ],
  ['has used an attempt that did not fail', ['began j 1 100', 'began j 3 200', 'succeeded j 3 201'], {}, false],
  [
    'began without its saved progress',
    ['began j 1 100 7 0', 'saved j 1 101 7 1', 'began j 1 200 8 0', 'succeeded j 1 201'],
    {},
    false,
  ],
  [undefined, succeeded, { isKept: true, completion: { result: '101 7', atMs: 102 } }, false],
  ['was not kept', succeeded, { isKept: true }, false],
  ['has a result that no handler returned', succeeded, { completion: { result: '101 8', atMs: 102 } }, false],
  [
    'ran after it had completed',
    [...succeeded, 'began j 1 103'],
    { completion: { result: '101 7', atMs: 102 } },
    false,
  ],
])('the check of a job finds: %s', (violation, lines, fields, isFailed) => {
  const found = violationsOf({ ...job, ...fields }, eventsByJob(lines).get('j') ?? [], isFailed);
  expect(found).toEqual(violation === undefined ? [] : [violation]);
});

it.each([
  [409, ['k overtook j']],
  [410, []],
])('the check of order compares a start at %i with the retry of the job before', (atMs, violations) => {
  const jobs = new Map(['j', 'k'].map((id) => [id, { ...job, sequence: 'tenant' }]));
  expect(violationsOfOrder(jobs, eventsByJob([...threw, 'began j 2 410', `began k 1 ${atMs}`]))).toEqual(violations);
});
