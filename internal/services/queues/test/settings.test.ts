import { connect } from '@streambus/client';
import { apis, errorCodes, manageQueue, type QueueAction, queueActions } from '@streambus/kafka';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const queue = { 'streambus.queue.enable': 'true' };
const test = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } });

const withoutId = ['cancel @0-0', 'retry @0-0', 'promote @0-0', 'retry all', 'promote all'];

it.each([
  ['Describe', [8], ['describe', 'sync']],
  ['Read', [3], ['describe', 'list', 'get', 'sync', 'search', 'keys', 'holds']],
  ['Write', [4], ['describe', 'cancel', 'retry', 'promote', 'sync']],
  ['Read and Write', [3, 4], [...queueActions.filter((action) => action !== 'delete'), ...withoutId]],
  ['Delete', [6], ['describe', 'delete', 'sync', 'cancel all']],
])('lets a user with %s on a queue do no more than that', async (_name, operations, expected) => {
  const topic = fresh('jobs');
  await createTopic(test.client, topic, 1, queue);
  const acl = { resourceType: 2, resourceName: topic, resourcePatternType: 3, principal: 'User:*', host: '*' };
  await test.client.call(apis.createAcls, 2, {
    creations: operations.map((operation) => ({ ...acl, operation, permissionType: 3 })),
  });
  const errorOf = async (action: QueueAction, id: string | null): Promise<number> =>
    (await test.client.call(manageQueue, 0, { action: queueActions.indexOf(action), topic, partition: 0, id }))
      .errorCode;
  const errors = new Map<string, number>();
  for (const action of queueActions) errors.set(action, await errorOf(action, 'a'));
  for (const call of [...withoutId, 'cancel all']) {
    const [action, id = ''] = call.split(' ');
    errors.set(call, await errorOf(action as QueueAction, id === 'all' ? null : id));
  }
  expect([...errors.keys()].filter((action) => errors.get(action) === 0)).toEqual(expected);
  expect(new Set(errors.values())).toEqual(new Set([0, errorCodes.TOPIC_AUTHORIZATION_FAILED]));
});

it.each([
  ['streambus.queue.enable', 'false', 'must stay true'],
  ['cleanup.policy', 'compact', 'for a queue it must be delete'],
  ['message.timestamp.type', 'CreateTime', 'for a queue it must be LogAppendTime'],
])('refuses %s=%s on a queue', async (name, value, reason) => {
  const resourceName = fresh('jobs');
  await createTopic(test.client, resourceName, 1, queue);
  const resources = [{ resourceType: 2, resourceName, configs: [{ name, configOperation: 0, value }] }];
  const { responses } = await test.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  expect(responses[0]?.errorMessage).toContain(reason);
});

it('does not take an ordinary topic for a queue', async () => {
  await createTopic(test.client, 'orders');
  await using cluster = connect(test.broker.bootstrap);
  await expect(cluster.queue('orders').add(1)).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
});

it("refuses to reset the offsets of a queue's group, which would have no effect", async () => {
  await createTopic(test.client, 'reset', 1, queue);
  await test.client.call(apis.findCoordinator, 3, { key: 'reset', keyType: 0 });
  const request = {
    groupId: 'reset',
    topics: [{ topicName: 'reset', partitions: [{ partitionIndex: 0, startOffset: 0 }] }],
  };
  await expect
    .poll(() => test.client.call(apis.alterShareGroupOffsets, 0, request))
    .toMatchObject({ responses: [{ partitions: [{ errorMessage: expect.stringContaining('is a job queue') }] }] });
});
