import type { ClusterLink } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import type { Session } from '../connection/session.ts';
import { describeGroups } from '../consumer/describe-groups.ts';
import { converting } from '../errors/convert-error.ts';
import type { Emitter } from '../events/emitter.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import type { Logger } from '../types/logger.ts';
import { createAcls, deleteAcls, describeAcls } from './access-rules.ts';
import { adminEvents } from './admin-events.ts';
import type { Admin } from './admin-types.ts';
import { alterConfigs, describeConfigs } from './configs.ts';
import { deleteGroups, fetchOffsets, listGroups, resetOffsets, setOffsets } from './groups.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './reassignments.ts';
import {
  createPartitions,
  createTopics,
  deleteTopicRecords,
  deleteTopics,
  fetchTopicMetadata,
  fetchTopicOffsets,
  fetchTopicOffsetsByTimestamp,
} from './topics.ts';

export interface AdminParts {
  readonly session: Session;
  readonly emitter: Emitter;
  readonly logger: Logger;
}

export function createAdmin({ session, emitter, logger }: AdminParts): Admin {
  const calling =
    <Arguments extends unknown[], Result>(call: (link: ClusterLink, ...options: Arguments) => Promise<Result>) =>
    (...options: Arguments): Promise<Result> =>
      converting(async () => call(await session.link(), ...options));
  return {
    async connect() {
      await session.connect();
      emitter.emit(adminEvents.CONNECT);
    },
    async disconnect() {
      session.close();
      emitter.emit(adminEvents.DISCONNECT);
    },
    listTopics: calling(async (link) => (await describeTopics(link, null)).topicMetadata.map(({ topic }) => topic)),
    createTopics: calling(createTopics),
    deleteTopics: calling(deleteTopics),
    createPartitions: calling(createPartitions),
    fetchTopicMetadata: calling(fetchTopicMetadata),
    fetchTopicOffsets: calling(fetchTopicOffsets),
    fetchTopicOffsetsByTimestamp: calling(fetchTopicOffsetsByTimestamp),
    deleteTopicRecords: calling(deleteTopicRecords),
    describeCluster: calling(describeCluster),
    fetchOffsets: calling(fetchOffsets),
    setOffsets: calling(setOffsets),
    resetOffsets: calling(resetOffsets),
    listGroups: calling(listGroups),
    describeGroups: calling(async (link, groupIds: string[]) => ({ groups: await describeGroups(link, groupIds) })),
    deleteGroups: calling(deleteGroups),
    describeConfigs: calling(describeConfigs),
    alterConfigs: calling(alterConfigs),
    createAcls: calling(createAcls),
    describeAcls: calling(describeAcls),
    deleteAcls: calling(deleteAcls),
    alterPartitionReassignments: calling(alterPartitionReassignments),
    listPartitionReassignments: calling(listPartitionReassignments),
    logger: () => logger,
    on: (name: string, listener: (event: never) => void) => emitter.on(name, listener as () => void),
    events: adminEvents,
  };
}

async function describeCluster(link: ClusterLink): ReturnType<Admin['describeCluster']> {
  const request = { topics: [], allowAutoTopicCreation: false };
  const { brokers, controllerId, clusterId } = await link.retry('describe the cluster', () =>
    link.call('any', apis.metadata, request),
  );
  return {
    brokers: brokers.map(({ nodeId, host, port }) => ({ nodeId, host, port })),
    controller: controllerId < 0 ? null : controllerId,
    clusterId: clusterId ?? '',
  };
}
