import { describeBudgets } from '@streambus/broker-api';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker({
  config: { deduplicationMaxIds: 4, authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true },
});

it('names the largest user of a budget only to a client that may describe it', async () => {
  await using cluster = connect(test.broker.bootstrap);
  for (const topic of ['secret', 'other'])
    await cluster.admin.createTopic(topic, { config: { 'streambus.delay.enable': 'true' } });
  for (const deduplicate of ['a', 'b', 'c', 'd']) await cluster.send('secret', { value: '', deduplicate });
  const refusal = () => cluster.send('other', { value: '', deduplicate: 'e' }).then(() => 'accepted', String);
  const described = async () => (await test.client.call(describeBudgets, 0, { name: null })).budgets;
  expect(await refusal()).toContain('The largest user is secret');
  expect(await described()).toMatchObject([{ name: 'deduplication_ids', used: 4, limit: 4, largestUser: 'secret' }]);

  // Once a topic has an ACL, only the principals with a permission may describe it.
  const topic = { resourceType: 2, resourceName: 'secret', resourcePatternType: 3 };
  const creations = [{ ...topic, principal: 'User:owner', host: '*', operation: 2, permissionType: 3 }];
  await test.client.call(apis.createAcls, 2, { creations });
  expect(await refusal()).toContain("The broker's log names the largest user");
  expect(await refusal()).not.toContain('secret');
  expect(await described()).toMatchObject([{ used: 4, largestUser: null }]);
});
