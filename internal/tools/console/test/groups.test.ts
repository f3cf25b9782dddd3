import { connect, RetryAfter } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { apis } from '@streambus/kafka';
import { createTopic, fresh, produceValues, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { callApi } from './console-client.ts';

const { groups, topics } = apiRoutes;
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });

/** A group that has read some records of a topic with four. */
async function readSome(read: number): Promise<{ readonly group: string; readonly topic: string }> {
  const [topic, group] = [fresh('read'), fresh('readers')];
  await createTopic(test.client, topic);
  await produceValues(test.client, topic, ['a', 'b', 'c', 'd']);
  await test.client.call(apis.findCoordinator, 2, { key: group });
  const partitions = [{ partitionIndex: 0, committedOffset: read, committedMetadata: null }];
  await expect
    .poll(async () => {
      const commit = {
        groupId: group,
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ name: topic, partitions }],
      };
      const response = await test.client.call(apis.offsetCommit, 7, commit);
      return response.topics[0]?.partitions[0]?.errorCode;
    })
    .toBe(0);
  return { group, topic };
}

describe('groups in the console', () => {
  it('are listed with their lag, also beside the topic that they read', async () => {
    const { group, topic } = await readSome(1);
    const { groups: listed } = await callApi(test.broker, groups.list, { query: { search: group } });
    expect(listed).toMatchObject([{ group, type: 'classic', state: 'Empty', members: 0, lag: 3 }]);
    expect(await callApi(test.broker, groups.describe, { names: { group } })).toMatchObject({
      group,
      lag: 3,
      topics: [{ topic, partitions: 1, lag: 3 }],
      members: [],
    });
    expect(await callApi(test.broker, groups.partitions, { names: { group } })).toMatchObject({
      partitions: [{ topic, partition: 0, committedOffset: 1, endOffset: 4, lag: 3, memberId: null }],
      next: null,
    });
    const { consumers } = await callApi(test.broker, topics.figures, { names: { topic } });
    expect(consumers).toEqual([{ group, lag: 3 }]);
  });

  it('are sorted by their lag, as the topics that they read', async () => {
    const read = [await readSome(3), await readSome(1), await readSome(2)];
    const order = { sort: 'lag', descending: 'true', search: 'read' } as const;
    const { groups: listed } = await callApi(test.broker, groups.list, { query: order });
    const { topics: figures } = await callApi(test.broker, topics.listFigures, { query: order });
    const wanted = [read[1], read[2], read[0]];
    const own = new Set(wanted.flatMap((each) => [each?.group, each?.topic]));
    expect(listed.map(({ group }) => group).filter((group) => own.has(group))).toEqual(
      wanted.map((each) => each?.group),
    );
    expect(figures.map(({ name }) => name).filter((name) => own.has(name))).toEqual(wanted.map((each) => each?.topic));
  });

  it('are not moved beyond the end, which would skip all their unread records', async () => {
    const names = { group: (await readSome(1)).group };
    const body = { to: { kind: 'offset', offset: 5 } } as const;
    await expect(callApi(test.broker, groups.reset, { names, body })).rejects.toMatchObject({
      status: 400,
      code: 'OFFSET_OUT_OF_RANGE',
      message: expect.stringContaining('allowed: 0 to 4'),
    });
    expect(await callApi(test.broker, groups.describe, { names })).toMatchObject({ lag: 3 });
  });

  it('are moved to other offsets after a preview, and deleted', async () => {
    const { group, topic } = await readSome(4);
    const names = { group };
    const back = { to: { kind: 'by', records: -3 }, preview: true } as const;
    const planned = { partitions: [{ topic, partition: 0, from: 4, to: 1 }] };
    expect(await callApi(test.broker, groups.reset, { names, body: back })).toEqual({ ...planned, isPreview: true });
    expect(await callApi(test.broker, groups.describe, { names })).toMatchObject({ lag: 0 });
    const done = await callApi(test.broker, groups.reset, { names, body: { ...back, preview: false } });
    expect(done).toEqual({ ...planned, isPreview: false });
    expect(await callApi(test.broker, groups.describe, { names })).toMatchObject({ lag: 3 });
    const { partitions } = await callApi(test.broker, groups.reset, {
      names,
      body: { to: { kind: 'time', time: '2001-01-01T00:00:00Z' } },
    });
    expect(partitions).toMatchObject([{ to: 0 }]);
    await callApi(test.broker, groups.delete, { names });
    await expect(callApi(test.broker, groups.describe, { names })).rejects.toMatchObject({
      status: 404,
      code: 'GROUP_ID_NOT_FOUND',
      message: expect.stringContaining(group),
    });
  });
});

it.each([
  [4, false],
  [5, true],
])('the offset %i after four records is flagged wherever lag is shown: %s', async (offset, isFlagged) => {
  const { group, topic } = await readSome(offset);
  const read = async (path: string) =>
    (await fetch(`http://127.0.0.1:${test.broker.adminAddress?.port}${path}`)).text();
  const described = await callApi(test.broker, groups.describe, { names: { group } });
  const shown = [
    described,
    ...described.topics,
    ...(await callApi(test.broker, groups.list, { query: { search: group } })).groups,
    ...(await callApi(test.broker, groups.partitions, { names: { group } })).partitions,
    ...(await callApi(test.broker, topics.figures, { names: { topic } })).consumers,
  ];
  expect(shown.map(({ lag, isBeyondEnd = false }) => [lag, isBeyondEnd])).toEqual(Array(5).fill([0, isFlagged]));
  expect((await read('/metrics')).includes(`streambus_group_offset_beyond_end{group="${group}"`)).toBe(isFlagged);
});

it('shows finished records, and keeps them on request', async () => {
  await createTopic(test.client, 'stuck');
  await using cluster = connect(test.broker.bootstrap);
  await cluster.sendAll('stuck', Array(10).fill({ value: 'order' }));
  let calls = 0;
  const consumer = cluster.run('stuck', { group: 'stuck' }, ({ offset }) => {
    calls++;
    if (offset === 2) throw new RetryAfter(3_600_000);
  });
  await expect.poll(() => calls).toBe(10);
  await consumer.close();
  const names = { group: 'stuck' };
  const move = (records: number) =>
    callApi(test.broker, groups.reset, { names, body: { to: { kind: 'by', records }, keepFinished: true } });
  await expect(move(-1)).rejects.toMatchObject({ status: 400, message: expect.stringContaining('would go back') });
  expect((await move(1)).partitions).toMatchObject([{ effect: { skipped: 1, repeated: 0, kept: 7 } }]);
  expect(await callApi(test.broker, groups.describe, { names })).toMatchObject({ lag: 7, finished: 7 });
  expect((await callApi(test.broker, groups.partitions, { names })).partitions).toMatchObject([{ finished: 7 }]);
});
