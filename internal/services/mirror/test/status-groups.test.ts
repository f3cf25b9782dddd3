import { connect } from '@streambus/client';
import { connectClient, createTopic, produceValues, useBroker } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { PartitionReports } from '../src/requests/partition-reports.ts';
import { beginTransaction, endOffsetOf, mirrorCalls } from './mirror-calls.ts';

const config = { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1 };
const [source, target] = [useBroker({ config }), useBroker({ config })];

it('reports no success if the records catch up only after the offsets of groups were copied', async () => {
  const name = 'late';
  await using there = connect(source.broker.bootstrap);
  await using here = connect(target.broker.bootstrap);
  await using other = await connectClient(target.broker.bootstrap);
  await createTopic(source.client, name);
  await produceValues(source.client, name, ['a']);
  const mirror = mirrorCalls(target.client, name);
  await mirror.create(source.broker.bootstrap, name, { groups: name });
  await mirror.whenMissing();
  const end = await beginTransaction(source.client, name, 'b');
  await there.admin.setGroupOffsets(name, [{ topic: name, partition: 0, offset: 2 }]);

  const { ask } = PartitionReports.prototype;
  using spy = vi.spyOn(PartitionReports.prototype, 'ask');
  spy.mockImplementation(async function (this: PartitionReports, ...request) {
    const report = await ask.apply(this, request);
    if (request[0] !== 'commit') return report;
    spy.mockRestore();
    await end(true);
    await expect.poll(() => endOffsetOf(other, name)).toBe(3);
    return report;
  });
  expect(await mirror.missing()).toEqual([expect.stringContaining('offsets 1 to 1 are not copied')]);

  await mirror.whenMissing();
  expect(await here.admin.groupOffsets(name)).toMatchObject([{ offset: 2 }]);
});
