import { connect } from '@streambus/client';
import { fresh, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });
const lockSetting = { 'share.record.lock.duration.ms': '41000' };

it("shows no lag for a queue's group, also after the queue is created again, and refuses a reset", async () => {
  await using cluster = connect(test.broker.bootstrap);
  const { admin } = cluster;
  const mails = cluster.queue(fresh('mails'));
  const { name } = mails;
  const seen: unknown[] = [];
  const worker = mails.work({ onError() {} }, ({ data }) => void seen.push(data));
  for (const round of [1, 2]) {
    if (round === 2) await admin.deleteTopic(name);
    await mails.add(round);
    await expect.poll(() => seen, { timeout: 20_000 }).toContain(round);
    expect(await admin.lag(name)).toEqual({ total: null, partitions: [] });
    expect(await admin.groupOffsets(name)).toEqual([]);
    const metrics = await (await fetch(`http://127.0.0.1:${test.broker.adminAddress?.port}/metrics`)).text();
    expect(metrics).toContain(`streambus_group_members{group="${name}"}`);
    expect(metrics).not.toContain(`streambus_group_lag_records{group="${name}"`);
  }
  await worker.close();
  const reset = admin.resetGroupOffsets(name, 'earliest', { topics: [name], dryRun: true });
  await expect(reset).rejects.toThrow('is a job queue, whose group has no offsets');
});

it('deletes the group of a deleted queue with its settings, and no other group of such a name', async () => {
  await using cluster = connect(test.broker.bootstrap);
  const { admin } = cluster;
  const [plain, shared, idle, queue] = [fresh('plain'), fresh('shared'), fresh('idle'), fresh('queue')];
  const hasSettings = async (group: string) => JSON.stringify([...(await admin.config({ group }))]).includes('41000');
  const groups = async () => (await admin.groups()).map(({ id }) => id);
  for (const topic of [plain, 'other']) {
    await admin.createTopic(topic);
    await cluster.send(topic, { value: 'one' });
  }
  for (const name of [shared, idle]) await cluster.queue(name).counts();
  await cluster.queue(queue).add('one');
  const workers = [
    (done: () => void) => cluster.work(plain, { group: plain }, done),
    (done: () => void) => cluster.work('other', { group: shared }, done),
    (done: () => void) => cluster.queue(queue).work(done),
  ].map(async (start) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const worker = start(() => resolve());
    await promise;
    await worker.close();
  });
  await Promise.all(workers);
  for (const group of [plain, shared, idle, queue]) {
    await admin.configure({ group }, lockSetting);
    await admin.deleteTopic(group);
  }
  await expect.poll(() => hasSettings(queue), { timeout: 20_000 }).toBe(false);
  expect(await groups()).not.toContain(queue);
  expect(await groups()).toEqual(expect.arrayContaining([plain, shared]));
  expect(await Promise.all([plain, shared, idle].map(hasSettings))).toEqual([true, true, false]);

  await admin.deleteGroup(plain);
  expect(await hasSettings(plain)).toBe(false);
});
