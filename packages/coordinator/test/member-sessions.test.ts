import type { GroupCoordinator } from '@streambus/coordinator';
import { createMemoryShareStateStore } from '@streambus/coordinator/testing';
import { expect, it } from 'vitest';
import { createDriverFixture, joinRequest } from './driver-fixture.ts';
import { TestTopics } from './managed-fixture.ts';
import { subtopology } from './streams/fixture.ts';

const client = { clientId: 'client', clientHost: '/127.0.0.1', rackId: null };
const kinds = ['classic', 'consumer', 'share', 'streams'];

async function joinClassic(coordinator: GroupCoordinator): Promise<void> {
  const joined = await coordinator.joinGroup(joinRequest({ groupId: 'classic', sessionTimeoutMs: 45_000 }));
  const { memberId, generationId } = joined;
  const assignments = [{ memberId, assignment: new Uint8Array(1) }];
  const protocol = { protocolType: null, protocolName: null, groupInstanceId: null };
  await coordinator.syncGroup({ ...protocol, groupId: 'classic', memberId, generationId, assignments });
}

function shareHeartbeat(coordinator: GroupCoordinator, memberEpoch: number) {
  const member = { groupId: 'share', memberId: 'a', memberEpoch };
  return coordinator.shareGroups.heartbeat({ ...client, ...member, subscribedTopicNames: ['orders'] });
}

/** One member in a group of each kind, with a session of 45 s. */
async function createMembers() {
  const topics = new TestTopics();
  topics.set('orders', 1);
  const given = { topics, shareState: createMemoryShareStateStore() };
  const first = createDriverFixture({}, given);
  const { coordinator } = first;
  await first.until(coordinator.load(0));
  const member = {
    ...client,
    apiVersion: 1,
    memberId: 'a',
    memberEpoch: 0,
    instanceId: null,
    rebalanceTimeoutMs: 60_000,
  };
  const joining = [
    joinClassic(coordinator),
    shareHeartbeat(coordinator, 0),
    coordinator.consumerGroups.heartbeat({
      ...member,
      groupId: 'consumer',
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
      subscribedTopicRegex: null,
      serverAssignor: null,
    }),
    coordinator.streamsGroups.heartbeat({
      ...member,
      groupId: 'streams',
      topology: { epoch: 0, subtopologies: [subtopology('0', ['orders'])] },
      endpointInformationEpoch: 0,
      processId: 'p',
      activeTasks: [],
      standbyTasks: [],
      warmupTasks: [],
      userEndpoint: null,
      clientTags: null,
      taskOffsets: null,
      taskEndOffsets: null,
      shutdownApplication: false,
    }),
  ];
  await first.until(Promise.all(joining));
  /** The next coordinator, on a clock of its own. */
  const failOver = async (formerLeaseMs = 0) => {
    const log = Object.assign(first.log.copy(), { formerLeaseMs: () => formerLeaseMs });
    const next = createDriverFixture({}, { ...given, log });
    await next.until(next.coordinator.load(0));
    return next;
  };
  return { ...first, failOver };
}

function groupsOf(coordinator: GroupCoordinator): string[] {
  return coordinator
    .memberSessions(0)
    .map(({ groupId }) => groupId)
    .sort();
}

it('a member that is silent when the coordinator changes does not get another session', async () => {
  const { coordinator, clock, failOver } = await createMembers();
  await clock.advance(30_000);
  const sessions = coordinator.memberSessions(0);
  expect(sessions.map(({ groupId }) => groupId).sort()).toEqual(kinds);
  const next = await failOver();
  next.coordinator.resumeSessions(0, sessions);
  await next.clock.advance(14_000);
  expect(groupsOf(next.coordinator)).toEqual(kinds);
  await next.clock.advance(2_000);
  expect(groupsOf(next.coordinator)).toEqual([]);
});

it('a member has 5 s to find the next coordinator, and a full session once it has', async () => {
  const { coordinator, clock, failOver } = await createMembers();
  await clock.advance(44_000);
  const sessions = coordinator.memberSessions(0);
  const next = await failOver();
  await next.clock.advance(1_000);
  const [member] = next.coordinator.shareGroups.describe('share').members;
  const { error } = await next.until(shareHeartbeat(next.coordinator, member?.memberEpoch ?? 0));
  expect(error).toBe('NONE');
  next.coordinator.resumeSessions(0, sessions);
  await next.clock.advance(4_000);
  expect(groupsOf(next.coordinator)).toEqual(kinds);
  await next.clock.advance(2_000);
  expect(groupsOf(next.coordinator)).toEqual(['share']);
  await next.clock.advance(38_000);
  expect(groupsOf(next.coordinator)).toEqual(['share']);
});

it('a session outlasts one that the former coordinator renews at the end of its lease', async () => {
  const next = await (await createMembers()).failOver(3_000);
  await next.clock.advance(47_900);
  expect(groupsOf(next.coordinator)).toEqual(kinds);
  await next.clock.advance(200);
  expect(groupsOf(next.coordinator)).toEqual([]);
});

it('a handover within that lease shortens only the sessions of silent members', async () => {
  const { coordinator, clock, failOver } = await createMembers();
  await clock.advance(30_000);
  const next = await failOver(3_000);
  const [member] = next.coordinator.shareGroups.describe('share').members;
  await next.until(shareHeartbeat(next.coordinator, member?.memberEpoch ?? 0));
  next.coordinator.resumeSessions(0, coordinator.memberSessions(0));
  await next.clock.advance(16_000);
  expect(groupsOf(next.coordinator)).toEqual(['share']);
});
