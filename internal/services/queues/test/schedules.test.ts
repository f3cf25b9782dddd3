import { connect } from '@streambus/client';
import { errorName, jobHeaders, manageSchedules, scheduleActions } from '@streambus/kafka';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';

const test = useBroker();
const queueConfig = { 'streambus.queue.enable': 'true' };

async function create(topic: string, headers: Readonly<Record<string, string>>, cron = '@every 100ms') {
  const list = Object.entries(headers).map(([key, value]) => ({ key, value: Buffer.from(value) }));
  const request = { name: topic, topic, cron, value: Buffer.from('1'), headers: list, sendsMissed: false };
  // The first schedule waits for the topic of all schedules, which a client does by retrying.
  return await vi.waitFor(
    async () => {
      const response = await test.client.call(manageSchedules, 1, {
        ...request,
        action: scheduleActions.indexOf('create'),
      });
      expect(errorName(response.errorCode)).not.toMatch(/^COORDINATOR_/);
      return response;
    },
    { timeout: 20_000 },
  );
}

it('a schedule with an id skips runs while one is unfinished, and one with a key makes them wait', async () => {
  await using cluster = connect(test.broker.bootstrap);
  const [skips, waits] = [cluster.queue(fresh('skips')), cluster.queue(fresh('waits'))];
  const release = Promise.withResolvers<void>();
  let runs = 0;
  const handle = (): Promise<void> => {
    runs++;
    return release.promise;
  };
  const workers = [skips, waits].map((queue) => queue.work({ concurrency: 5 }, handle));
  await Promise.all(workers.map(({ ready }) => ready));
  const created = await create(skips.name, { [jobHeaders.id]: 'sync', trace: 'abc' });
  expect(errorName(created.errorCode)).toBe('NONE');
  expect(created.schedules[0]?.headers.map(({ key, value }) => `${key}=${value && Buffer.from(value)}`)).toEqual([
    'streambus.job.id=sync',
    'trace=abc',
  ]);
  await create(waits.name, { [jobHeaders.key]: 'sync' });
  await expect.poll(async () => (await waits.counts()).waiting).toBeGreaterThan(4);
  await expect.poll(() => runs).toBe(2);
  expect([await skips.counts(), await waits.counts()]).toMatchObject([{ waiting: 0, active: 1 }, { active: 1 }]);
  release.resolve();
  await expect.poll(async () => (await skips.get('sync'))?.state).not.toBe('active');
  await expect.poll(() => runs).toBeGreaterThan(8);
});

it.each([
  [queueConfig, 1, { [jobHeaders.keepId]: 'true' }, 'needs the headers streambus.job.id'],
  [queueConfig, 1, { [jobHeaders.serial]: 'true' }, 'needs the header streambus.job.key'],
  [queueConfig, 1, { [jobHeaders.addId]: 'a' }, 'a schedule cannot have the header'],
  [queueConfig, 1, { [jobHeaders.priority]: '1' }, 'it must be one of high, normal, low'],
  [queueConfig, 2, { [jobHeaders.key]: 'a' }, 'needs a queue with one partition; this one has 2'],
  [queueConfig, 2, { [jobHeaders.id]: 'a' }, 'needs a key, because the queue has several partitions'],
  [queueConfig, 1, { [jobHeaders.delayMs]: '5' }, 'cannot have the header streambus.delay-ms'],
  [{}, 1, { [jobHeaders.id]: 'a' }, 'cannot have the header streambus.job.id'],
])('refuses a schedule for %j with %i partitions and the headers %j', async (config, partitions, headers, message) => {
  const topic = fresh('jobs');
  await createTopic(test.client, topic, partitions, config);
  const { errorCode, errorMessage } = await create(topic, headers, '@daily');
  expect([errorName(errorCode), errorMessage]).toEqual(['INVALID_RECORD', expect.stringContaining(message)]);
});
