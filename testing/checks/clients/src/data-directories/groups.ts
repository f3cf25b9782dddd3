import { apis } from '@streambus/kafka';
import { requireNone } from '../wire-calls.ts';
import { type WireConnection, withWireConnection } from '../wire-connection.ts';
import type { Ports } from './settled.ts';

/** Where share groups continue, by group, then by `TOPIC-PARTITION`. */
export type ShareGroupContents = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** Stores groups whose partitions the broker assigns: a consumer group with a member and an offset, and a share group. */
export async function fillGroups(ports: Ports): Promise<void> {
  await withCoordinator(ports, 'assigned', async (connection) => {
    const memberEpoch = await joinConsumerGroup(connection, 'assigned', 'plain');
    const partitions = [{ partitionIndex: 0, committedOffset: 77, committedMetadata: 'assigned' }];
    const { topics } = await connection.call(apis.offsetCommit, 9, {
      groupId: 'assigned',
      memberId: 'member',
      generationIdOrMemberEpoch: memberEpoch,
      topics: [{ name: 'plain', partitions }],
    });
    requireNone('the member cannot commit', topics[0]?.partitions[0]?.errorCode);
  });
  await withCoordinator(ports, 'workers', async (connection) => {
    const topics = [{ topicName: 'plain', partitions: [{ partitionIndex: 1, startOffset: 42 }] }];
    const { errorCode } = await connection.call(apis.alterShareGroupOffsets, 0, { groupId: 'workers', topics });
    requireNone('the share group cannot be set', errorCode);
  });
}

/** @returns the epoch with which the member has its partitions */
async function joinConsumerGroup(connection: WireConnection, groupId: string, topic: string): Promise<number> {
  const full = { rebalanceTimeoutMs: 30_000, subscribedTopicNames: [topic], topicPartitions: [] };
  for (let memberEpoch = 0; ;) {
    const request = { groupId, memberId: 'member', memberEpoch, ...full };
    const response = await connection.call(apis.consumerGroupHeartbeat, 1, request);
    requireNone('the member cannot join', response.errorCode);
    if ((response.assignment?.topicPartitions.length ?? 0) > 0) return response.memberEpoch;
    memberEpoch = response.memberEpoch;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function withCoordinator(
  ports: Ports,
  key: string,
  run: (connection: WireConnection) => Promise<void>,
): Promise<void> {
  const [port = 0] = ports.values();
  const coordinator = await withWireConnection(port, async (connection) => {
    const response = await connection.call(apis.findCoordinator, 2, { key, keyType: 0 });
    requireNone(`no coordinator of ${key}`, response.errorCode);
    return response.port;
  });
  await withWireConnection(coordinator, run);
}

/** @returns undefined if there are none, as in versions without share groups */
export async function readShareGroups(ports: Ports): Promise<ShareGroupContents | undefined> {
  const found: Record<string, Readonly<Record<string, number>>> = {};
  for (const port of ports.values()) {
    await withWireConnection(port, async (connection) => {
      const { groups } = await connection.call(apis.listGroups, 5, { statesFilter: [], typesFilter: ['share'] });
      const asked = groups.map(({ groupId }) => ({ groupId, topics: null }));
      if (asked.length === 0) return;
      const described = await connection.call(apis.describeShareGroupOffsets, 0, { groups: asked });
      for (const { groupId, topics, errorCode } of described.groups) {
        requireNone(`share group ${groupId} cannot be read`, errorCode);
        const offsets = topics.flatMap(({ topicName, partitions }) =>
          partitions.map(({ partitionIndex, startOffset }) => [`${topicName}-${partitionIndex}`, startOffset] as const),
        );
        found[groupId] = Object.fromEntries(offsets.sort());
      }
    });
  }
  return Object.keys(found).length === 0 ? undefined : found;
}
