import { ClientError, type Cluster } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import type { Application } from '../stage/application.ts';
import { type Lives, lasting, untilHandled } from './life.ts';

/** The session timeout of members that vanish, in consumer and share groups. */
const sessionMs = 45_000;

export const groupLives: Lives = {
  'classic-group': {
    perRound: 4,
    covers: ['groups'],
    async live(application, groupId, count) {
      using caller = await application.openCoordinator('group', groupId);
      // A subscription to no topic.
      const protocols = [{ name: 'range', metadata: new Uint8Array(10) }];
      const join = { groupId, sessionTimeoutMs: 6000, rebalanceTimeoutMs: 6000, protocolType: 'consumer', protocols };
      const { memberId } = await caller.unchecked.call(apis.joinGroup, 5, { ...join, memberId: '' });
      // Members vanish after each step, and their groups expire.
      if (count % 4 === 0) return;
      const { generationId } = await caller.call(apis.joinGroup, 5, { ...join, memberId });
      if (count % 4 === 1) return;
      const member = { groupId, memberId, generationId };
      await caller.call(apis.syncGroup, 3, { ...member, assignments: [{ memberId, assignment: new Uint8Array(10) }] });
      await caller.call(apis.heartbeat, 3, member);
      await caller.call(apis.describeGroups, 5, { groups: [groupId], includeAuthorizedOperations: false });
      if (count % 4 === 2) return;
      await caller.call(apis.leaveGroup, 3, { groupId, members: [{ memberId }] });
      await deleteGroup(application.client, groupId);
    },
  },

  'consumer-group': {
    covers: ['group-settings'],
    async live({ client }, group) {
      await client.admin.configure({ group }, { 'consumer.session.timeout.ms': 50_000 });
      const { handle } = await untilHandled((done) => client.run(lasting.input, { group, from: 'beginning' }, done));
      await client.admin.group(group);
      await handle.close();
      await deleteGroup(client, group);
    },
  },

  'share-group': {
    async live(application, group, count) {
      const { client } = application;
      const { handle } = await untilHandled((done) => client.work(lasting.input, { group }, done));
      await handle.close();
      if (count % 4 === 0) {
        using caller = await application.openCoordinator('group', group);
        const topicName = lasting.input;
        await caller.call(apis.shareGroupDescribe, 1, { groupIds: [group], includeAuthorizedOperations: false });
        await caller.call(apis.describeShareGroupOffsets, 1, { groups: [{ groupId: group, topics: null }] });
        const partitions = [{ partitionIndex: 0, startOffset: 0 }];
        await caller.call(apis.alterShareGroupOffsets, 0, { groupId: group, topics: [{ topicName, partitions }] });
        await caller.call(apis.deleteShareGroupOffsets, 0, { groupId: group, topics: [{ topicName }] });
      }
      await deleteGroup(client, group);
    },
  },

  'streams-group': {
    async live(application, groupId) {
      using caller = await application.openCoordinator('group', groupId);
      const member = { groupId, memberId: `${groupId}-member`, endpointInformationEpoch: 0 };
      const subtopology = {
        subtopologyId: '0',
        sourceTopics: [lasting.input],
        sourceTopicRegex: [],
        stateChangelogTopics: [],
        repartitionSinkTopics: [],
        repartitionSourceTopics: [],
        copartitionGroups: [],
      };
      await caller.call(apis.streamsGroupHeartbeat, 1, {
        ...member,
        memberEpoch: 0,
        rebalanceTimeoutMs: 6000,
        processId: groupId,
        topology: { epoch: 0, subtopologies: [subtopology] },
        activeTasks: [],
        standbyTasks: [],
        warmupTasks: [],
      });
      const topologyDescription = { subtopologies: [{ subtopologyId: '0', nodes: [] }], globalStores: [] };
      await caller.call(apis.streamsGroupTopologyDescriptionUpdate, 0, {
        ...member,
        topologyEpoch: 0,
        topologyDescription,
      });
      await caller.call(apis.streamsGroupDescribe, 1, { groupIds: [groupId], includeAuthorizedOperations: false });
      await caller.call(apis.streamsGroupHeartbeat, 1, { ...member, memberEpoch: -1 });
      await deleteGroup(application.client, groupId);
    },
  },

  offsets: {
    async live(application, groupId, count) {
      const { admin } = application.client;
      await admin.setGroupOffsets(groupId, [{ topic: lasting.input, partition: 0, offset: 1 }]);
      await admin.groupOffsets(groupId);
      // The others expire.
      if (count % 2 === 0) return;
      using caller = await application.openCoordinator('group', groupId);
      const topics = [{ name: lasting.input, partitions: [{ partitionIndex: 0 }] }];
      await caller.call(apis.offsetDelete, 0, { groupId, topics });
    },
  },

  'vanishing-member': {
    async live(application, group, count) {
      const client = application.connect({ clientId: group, closeRejectsHandles: false });
      const gone = Promise.withResolvers<void>();
      await untilHandled((done) => {
        const handler = (): Promise<void> => {
          done();
          return gone.promise;
        };
        const options = { group, from: 'beginning' } as const;
        return count % 2 === 0
          ? client.work(lasting.input, options, handler)
          : client.run(lasting.input, options, handler);
      });
      await client.vanish();
      gone.resolve();
      await deleteWhenEmpty(application, group);
    },
  },
};

async function deleteWhenEmpty(application: Application, group: string): Promise<void> {
  await delay(application.clock, sessionMs + 1000);
  await application.eventually(() => deleteGroup(application.client, group), 5000);
}

/** An empty group without offsets may have expired a moment ago. */
async function deleteGroup({ admin }: Cluster, group: string): Promise<void> {
  try {
    await admin.deleteGroup(group);
  } catch (thrown) {
    if (!(thrown instanceof ClientError && thrown.kafkaError === 'GROUP_ID_NOT_FOUND')) throw thrown;
  }
}
