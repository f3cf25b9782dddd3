import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { connect, NonRetryableError } from '@streambus/client';
import { makeDirectory, runCommand, useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const target = useBroker();

/** Leaves a job of each kind in the queue `mails`: done, failed, cancelled, delayed and waiting. */
async function fillQueue(bootstrap: string): Promise<void> {
  await using cluster = connect(bootstrap);
  const queue = cluster.queue('mails');
  for (const id of ['done', 'failed']) await queue.add(id, { id });
  const worker = queue.work({ onError() {} }, ({ id }) => {
    if (id === 'failed') throw new NonRetryableError('HTTP 503');
  });
  await expect.poll(() => queue.counts()).toEqual({ waiting: 0, active: 0, delayed: 0, failed: 1 });
  await worker.close();
  for (const id of ['cancelled', 'waiting']) await queue.add(id, { id });
  await queue.add('delayed', { id: 'delayed', delayMs: 3_600_000 });
  await queue.cancel('cancelled');
}

async function expectSameQueue(bootstrap: string): Promise<void> {
  await using cluster = connect(bootstrap);
  const queue = cluster.queue('mails');
  expect(await queue.counts()).toEqual({ waiting: 1, active: 0, delayed: 1, failed: 1 });
  expect(await queue.get('failed')).toMatchObject({ error: { message: 'HTTP 503' } });
  for (const id of ['delayed', 'done']) await queue.add(`${id} again`, { id });
  const seen: unknown[] = [];
  await using _worker = queue.work(({ data }) => seen.push(data));
  await expect.poll(() => seen).toEqual(['waiting', 'done again']);
}

it('a mirror and a backup carry the state of a queue, and a copy of its records runs no job', async () => {
  using directory = makeDirectory();
  const [backup, restored] = [join(directory.path, 'backup'), join(directory.path, 'restored')];
  mkdirSync(backup);
  {
    const config = { backupLocation: `file:${backup}`, offsetsTopicNumPartitions: 1 };
    await using source = await startBroker({ storage: { dir: join(directory.path, 'data') }, config });
    await fillQueue(source.bootstrap);
    const mirror = mirrorCalls(target.client, 'mails');
    await mirror.create(source.bootstrap, 'mails');
    await mirror.whenMissing();
    await using cluster = connect(target.broker.bootstrap);
    await expect(cluster.queue('mails').cancel('waiting')).rejects.toThrow('read-only');
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  }
  await expectSameQueue(target.broker.bootstrap);

  const restore = ['restore', '--from', `file:${backup}`];
  expect(await runCommand([...restore, '--data-dir', restored])).toMatchObject({ code: 0 });
  await using broker = await startBroker({ storage: { dir: restored } });
  {
    // This is how a single queue returns to a running cluster.
    await using cluster = connect(target.broker.bootstrap);
    await cluster.admin.deleteTopic('mails');
    const mirror = mirrorCalls(target.client, 'restored');
    await mirror.create(broker.bootstrap, 'mails');
    await mirror.whenMissing();
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  }
  for (const { bootstrap } of [target.broker, broker]) await expectSameQueue(bootstrap);

  const copy = await runCommand([...restore, '--bootstrap', broker.bootstrap, '--topic', 'mails', '--as', 'copy']);
  expect(copy.stdout + copy.stderr).toContain('job queues are not copied: mails');
  await using cluster = connect(broker.bootstrap);
  await expect(cluster.queue('copy').counts()).rejects.toThrow('is not a queue');
});

it('reports a topic that has become a queue only in the source cluster', async () => {
  await using source = await startBroker({ config: { offsetsTopicNumPartitions: 1 } });
  await using cluster = connect(source.bootstrap);
  await cluster.admin.createTopic('tips', { config: { 'streambus.queue.failed.retention.ms': 1000 } });
  const mirror = mirrorCalls(target.client, 'tips');
  await mirror.create(source.bootstrap, 'tips');
  await mirror.whenMissing();
  const settings = { 'streambus.queue.enable': 'true', 'streambus.queue.failed.retention.ms': '-1' };
  await cluster.admin.configure({ topic: 'tips' }, settings);
  await mirror.whenMissing(
    expect.stringContaining('streambus.queue.enable is false here'),
    expect.stringContaining('streambus.queue.failed.retention.ms is 1000 here'),
  );
  await using here = connect(target.broker.bootstrap);
  await here.admin.configure({ topic: 'tips' }, settings);
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
});
