import { connect } from '@streambus/client';
import { given, useBroker, valuesFrom } from '@streambus-testing/broker';
import { type RunningCluster, startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const target = useBroker({ config: { offsetsTopicNumPartitions: 1 } });

/** Mirrors a topic with one record and a group, through the address of the topic's leader. */
async function startMirror(source: RunningCluster, name: string) {
  await using there = connect(source.bootstrap);
  await there.admin.createTopic(name, { partitions: 1, replicas: 3 });
  await there.send(name, { value: 'before' });
  await there.admin.setGroupOffsets(name, [{ topic: name, partition: 0, offset: 1 }]);
  const leader = given((await there.admin.topics()).find((topic) => topic.name === name)?.partitions[0]?.leader);
  const mirror = mirrorCalls(target.client, name);
  await mirror.create(source.bootstrapOf(leader), `${name}*`, { groups: '*' });
  await mirror.whenMissing();
  return { mirror, leader, others: source.ids.filter((id) => id !== leader) };
}

it('sees what a source broker that is cut off from the others does not know', async () => {
  await using source = await startCluster();
  const { mirror, leader, others } = await startMirror(source, 'cut');
  await mirror.succeed('pause');
  source.partition([leader], others);
  await using there = connect(source.bootstrapOf(given(others[0])));
  await expect.poll(async () => (await there.admin.topics())[0]?.partitions[0]?.leader).toBeOneOf(others);
  await there.send('cut', { value: 'after' });
  await there.admin.createTopic('cut-new', { partitions: 1, replicas: 2 });
  await there.send('cut-new', { value: 'new' });
  await there.admin.setGroupOffsets('cut', [{ topic: 'cut', partition: 0, offset: 2 }]);
  expect(await mirror.missing()).toEqual([
    expect.stringContaining('the mirror is paused'),
    'cut-new: it is not created here yet',
    'cut-0: offsets 1 to 1 are not copied',
  ]);

  await mirror.succeed('resume');
  await mirror.whenMissing();
  expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  // The last record of each is the control batch of the stop.
  expect(await valuesFrom(target.client, 'cut')).toEqual(['before', 'after', null]);
  expect(await valuesFrom(target.client, 'cut-new')).toEqual(['new', null]);
  await using here = connect(target.broker.bootstrap);
  expect(await here.admin.groupOffsets('cut')).toMatchObject([{ offset: 3 }]);
});

it('does not wait for every timeout of a source whose majority hangs, if the loss is accepted', async () => {
  await using source = await startCluster();
  const { mirror, others } = await startMirror(source, 'hung');
  for (const id of others) source.pause(id);
  const { isStopped, missing } = await mirror.stop({ acceptLoss: true });
  expect(isStopped).toBe(true);
  expect(missing).toMatchObject([{ kind: 'source', message: expect.stringContaining('the comparison timed out') }]);
  expect(await valuesFrom(target.client, 'hung')).toEqual(['before', null]);
});
