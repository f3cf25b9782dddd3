import { manageDelayedRecords, manageSchedules, scheduleActions } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { createTopic, fetchFrom, produce, recordsIn, useCluster } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const cluster = useCluster(2);

it('manages schedules and counts delayed records through every broker', async () => {
  await createTopic(cluster.client(1), 'jobs', 1, { 'streambus.delay.enable': 'true' });
  await expect.poll(() => cluster.leadersOf('jobs', 1)).not.toContain(-1);
  const [leader = 1] = await cluster.leadersOf('jobs', 1);
  const records = [{ value: 'tomorrow', headers: [{ key: 'streambus.delay-ms', value: '86400000' }] }];
  await expect.poll(() => produce(cluster.client(leader), { topic: 'jobs' }, records)).toMatchObject({ errorCode: 0 });
  const schedule = { action: scheduleActions.indexOf('replace'), name: 'nightly', topic: 'jobs', cron: '0 3 * * *' };
  for (const id of cluster.ids) {
    const client = cluster.client(id);
    await expect
      .poll(() => client.call(manageSchedules, 0, { ...schedule, timeZone: 'UTC' }))
      .toMatchObject({ errorCode: 0 });
    await expect
      .poll(() => client.call(manageDelayedRecords, 1, { action: 0, topic: 'jobs' }))
      .toMatchObject({ total: 1 });
  }
});

it('delivers the records of a partition that has left its leader and come back', async () => {
  await createTopic(cluster.client(1), 'moved', 1, { 'streambus.delay.enable': 'true' });
  const headers = [{ key: 'streambus.delay-ms', value: '1' }];
  for (const [step, id] of [1, 2, 1].entries()) {
    const client = cluster.client(id);
    const topics = [{ name: 'moved', partitions: [{ partitionIndex: 0, replicas: [id] }] }];
    await expect
      .poll(() => client.call(apis.alterPartitionReassignments, 0, { timeoutMs: 60_000, topics }))
      .toMatchObject({ responses: [{ partitions: [{ errorCode: 0 }] }] });
    await expect.poll(() => cluster.leadersOf('moved', id)).toEqual([id]);
    const value = `step ${step}`;
    await expect.poll(() => produce(client, { topic: 'moved' }, [{ value, headers }])).toMatchObject({ errorCode: 0 });
    const values = async () => {
      const { records } = await fetchFrom(client, { topic: 'moved', offset: 0 });
      return recordsIn(records).map((record) => record.value);
    };
    await expect.poll(values).toContain(value);
  }
});
