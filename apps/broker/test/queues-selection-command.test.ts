import { once } from 'node:events';
import { connect, RetryAfter } from '@streambus/client';
import { fresh, runCommand, useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished } from 'vitest';

const test = useBroker();

function openQueue() {
  const cluster = connect(test.broker.bootstrap);
  onTestFinished(() => cluster.close());
  const name = fresh('mails');
  const run = (line: string) =>
    runCommand(['queues', ...line.split(' ').toSpliced(1, 0, name)], {
      environment: { STREAMBUS_BOOTSTRAP: test.broker.bootstrap },
      input: '',
    });
  const print = async (line: string) => (await run(line)).stdout;
  return { name, run, print, mails: cluster.queue(name, { keepMs: 3_600_000 }) };
}

it('lists, counts and removes the jobs of one key', async () => {
  const { name, run, print, mails } = openQueue();
  for (const id of ['a1', 'b1', 'a2']) await mails.add({}, { id, key: id.slice(0, 1) });
  await mails.add({}, { id: 'a3', key: 'a', delayMs: 3_600_000 });
  expect(await run('jobs --key a --state all --limit 2')).toMatchObject({
    stdout: expect.stringMatching(/^ID +STATE.*\na3 +delayed.*\na2 +waiting.*\n$/),
    stderr: expect.stringContaining('there are 3 jobs with the key a'),
  });
  expect(JSON.parse(await print('count --key a --json'))).toMatchObject({ waiting: 2, delayed: 1, cancelled: 0 });
  const jobs = '1 delayed, 2 waiting, and 0 failed jobs';
  expect((await run('empty --key a')).stderr).toContain(`${jobs} of ${name} with the key a`);
  expect(await print('empty --key a --yes')).toBe(`removed ${jobs} with the key a\n`);
  expect(JSON.parse(await print('jobs --newest --json'))).toMatchObject([{ id: 'b1' }]);
});

it('keeps the id of a completed job until the job is removed by its age', async () => {
  const { print, mails } = openQueue();
  await mails.work(() => 1).ready;
  const add = 'add --id a --keep 1h --keep-id --attempts 4';
  expect(await print(add)).toBe('added job a\n');
  await mails.result('a');
  expect(await print(add)).toBe('kept the existing job a\n');
  expect(await print('add --id a')).toBe('kept the completed job a\n');
  expect(await print('show a')).toMatch(/max attempts: +4\n.*started: .*duration: +\d/s);
  expect(await print('empty --state completed --before 1h --yes')).toMatch(/^removed 0 /);
  expect(await print('empty --state completed --before 0s --yes')).toMatch(/^removed 1 /);
  expect(await print('add --id a --keep 1h --add-id first')).toBe('added job a\n');
  await mails.result('a');
  expect(await print('add --id a --keep 1h --add-id first')).toBe('kept the existing job a\n');
});

it('cancels an active job only with --abort, and shows it afterwards', async () => {
  const { run, print, mails } = openQueue();
  const started = Promise.withResolvers<AbortSignal>();
  const release = Promise.withResolvers<void>();
  onTestFinished(() => release.resolve());
  mails.work(async (_job, { signal }) => {
    started.resolve(signal);
    await release.promise;
  });
  await mails.add({}, { id: 'a' });
  const aborted = once(await started.promise, 'abort');
  expect(await run('cancel a')).toMatchObject({ code: 1, stderr: expect.stringContaining('a worker has it') });
  expect(await print('cancel a --abort')).toBe('cancelled job a\n');
  await aborted;
  expect(await print('show a')).toMatch(/state: +cancelled\n/);
  expect(await print('jobs --state cancelled')).toMatch(/^ID +CANCELLED.*\na /);
  expect(await run('discard a')).toMatchObject({ code: 1, stderr: expect.stringContaining('a worker has it') });
  release.resolve();
  await expect.poll(() => print('discard a')).toBe('deleted job a\n');
});

it('starts no job behind a hold while it empties a queue', async () => {
  const { print, mails } = openQueue();
  for (const id of ['a', 'b']) await mails.add({}, { id, key: 'ann' });
  mails.work(({ id }) => id === 'a' && Promise.reject(new RetryAfter(3_600_000, { hold: 'key' })));
  await expect.poll(() => mails.counts()).toMatchObject({ delayed: 1 });
  expect(await print('empty --yes')).toBe('removed 1 delayed, 1 waiting, and 0 failed jobs\n');
});

it.each([
  ['empty --yes --key=', 'must not be empty'],
  ['empty --yes --key a --key b', 'only once'],
  ['empty --yes --before 1d', '--before needs --state'],
  ['empty --yes --state failed --before 9999-01-01', 'in the past'],
  ['jobs --state failed --key a --search b', '--search cannot be combined with --key'],
  ['add --id a --keep-id', 'needs --id and --keep'],
])('refuses queues %s', async (line, message) => {
  expect(await openQueue().run(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
