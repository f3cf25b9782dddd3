import { mkdir, writeFile } from 'node:fs/promises';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, runStreambus, startBrokerProcess } from '@streambus-testing/harness';
import { ShareConsumer } from 'streambus';
import { expect, it } from 'vitest';

const streambus = (...args: readonly string[]): Promise<string> => runStreambus(args);

/** Processes some records of a share group. */
async function work(bootstrap: string, count: number): Promise<readonly string[]> {
  const worker = new ShareConsumer({ brokers: [bootstrap], groupId: 'workers', topics: ['jobs'], fromBeginning: true });
  const done: string[] = [];
  await worker.run(async (record) => {
    if (done.length === count) return record.release();
    done.push(record.text());
    if (done.length === count) void worker.stop();
  });
  return done;
}

it('share groups, delayed records and schemas continue in a restored broker', async () => {
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const location = `file:${directory.path}/backup`;
  const settings = [`backup.location=${location}`, 'schema.registry=true'];
  const broker = await startBrokerProcess({ dataDir: `${directory.path}/lost`, settings });
  const at = ['--bootstrap', broker.bootstrap];
  const cluster = connect(broker.bootstrap);
  await cluster.admin.createTopic('jobs');
  await cluster.admin.createTopic('mails', { config: { 'streambus.delay.enable': 'true' } });
  const jobs = Array.from({ length: 20 }, (_, index) => `job ${index}`);
  for (const value of jobs) await cluster.send('jobs', { value });
  const done = await work(broker.bootstrap, 8);
  for (const value of ['one', 'two']) {
    await cluster.send('mails', { value, headers: { 'streambus.delay-ms': '3600000' } });
  }
  await writeFile(`${directory.path}/order.avsc`, '{"type":"record","name":"Order","fields":[]}');
  await streambus('schemas', 'register', 'orders-value', `${directory.path}/order.avsc`, ...at);
  await cluster.close();
  // A broker that stops saves what is left.
  await broker.stop();

  const dataDir = `${directory.path}/restored`;
  await streambus('restore', '--from', location, '--data-dir', dataDir);
  await using restored = await startBrokerProcess({ dataDir, settings: ['schema.registry=true'] });
  const there = ['--bootstrap', restored.bootstrap];
  const rest = await work(restored.bootstrap, jobs.length - done.length);
  expect([...done, ...rest].sort()).toEqual(jobs.toSorted());
  const waiting = JSON.parse(await streambus('delayed', 'list', 'mails', '--json', ...there));
  expect(waiting).toHaveLength(2);
  await streambus('delayed', 'deliver', 'mails', waiting[0].id, ...there);
  await using again = connect(restored.bootstrap);
  for await (const { value } of again.read('mails')) {
    expect(`${value}`).toBe('one');
    break;
  }
  expect(await streambus('schemas', 'list', ...there)).toContain('orders-value');
});
