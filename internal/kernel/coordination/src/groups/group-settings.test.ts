import { defaultGroupSettings } from '@streambus/coordinator';
import { emptyState, sortedMapOf } from '@streambus/metadata';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it } from 'vitest';
import { createGroupSettings } from './group-settings.ts';

/** The settings of groups on a broker, and of the group `queue` if it has some. */
function setUp(config = makeBrokerConfig({})) {
  const store = { state: emptyState() };
  const change = (values: Readonly<Record<string, string>>): void => {
    const group = sortedMapOf([['queue', new Map(Object.entries(values))]]);
    store.state = { ...store.state, resourceConfigs: { ...store.state.resourceConfigs, group } };
  };
  return { change, settingsOf: createGroupSettings(config, store) };
}

it('are the defaults of the coordinator unless they are overridden', () => {
  expect(setUp().settingsOf('any')).toEqual(defaultGroupSettings);
});

it('are those of the group, then those of the broker', () => {
  const { change, settingsOf } = setUp(
    makeBrokerConfig({ groupShareDeliveryCountLimit: 3, groupConsumerAssignors: ['range'] }),
  );
  change({
    'consumer.session.timeout.ms': '50000',
    'share.isolation.level': 'read_committed',
    'share.renew.acknowledge.enable': 'FALSE',
    'streams.rack.aware.assignment.tags': 'zone, cluster',
  });
  const { consumer, share, streams } = settingsOf('queue');
  expect(consumer).toMatchObject({ sessionTimeoutMs: 50_000, heartbeatIntervalMs: 5000, assignors: ['range'] });
  expect(share).toMatchObject({
    deliveryCountLimit: 3,
    isolationLevel: 'read_committed',
    renewAcknowledgeEnable: false,
  });
  expect(streams.rackAwareAssignmentTags).toEqual(['zone', 'cluster']);
  expect(settingsOf('other').consumer.sessionTimeoutMs).toBe(45_000);
  change({ 'consumer.session.timeout.ms': '55000' });
  expect(settingsOf('queue').consumer.sessionTimeoutMs).toBe(55_000);
});

it('stay within the limits of the broker, which may have become narrower', () => {
  const { change, settingsOf } = setUp();
  change({ 'share.delivery.count.limit': '20', 'share.auto.offset.reset': 'whenever' });
  expect(settingsOf('queue').share).toMatchObject({ deliveryCountLimit: 10, autoOffsetReset: 'latest' });
});

it('follow the broker settings that change while it runs', () => {
  const config = { ...makeBrokerConfig({}) };
  const { change, settingsOf } = setUp(config);
  change({ 'consumer.session.timeout.ms': '50000' });
  expect(settingsOf('queue').consumer.assignmentIntervalMs).toBe(1000);
  Object.assign(config, { groupConsumerAssignmentIntervalMs: 0 });
  expect(settingsOf('queue').consumer).toMatchObject({ assignmentIntervalMs: 0, sessionTimeoutMs: 50_000 });
  expect(settingsOf('other').consumer.assignmentIntervalMs).toBe(0);
});
