import { readMetadata, withRetries } from '@streambus/client/admin';
import type { ClusterLink } from '@streambus/client/parts';
import { checkArray } from '../arguments/check.ts';
import { type Fields, snapshot } from '../arguments/snapshot.ts';
import type { Session } from '../connection/session.ts';
import { describeGroups } from '../consumer/describe-groups.ts';
import { converting } from '../errors/convert-error.ts';
import type { Emitter } from '../events/emitter.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import { adminEvents } from '../types/event-names.ts';
import type { Logger } from '../types/logger.ts';
import { createAcls, deleteAcls, describeAcls } from './acls.ts';
import type { Admin } from './admin-types.ts';
import { alterConfigs, describeConfigs } from './configs.ts';
import { deleteTopicRecords } from './delete-records.ts';
import { deleteGroups, fetchOffsets, listGroups, resetOffsets, setOffsets } from './groups.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './reassignments.ts';
import {
  createPartitions,
  createTopics,
  deleteTopics,
  fetchTopicMetadata,
  fetchTopicOffsets,
  fetchTopicOffsetsByTimestamp,
} from './topics.ts';

export interface AdminDependencies {
  readonly session: Session;
  readonly emitter: Emitter;
  readonly logger: Logger;
}

export function createAdmin({ session, emitter, logger }: AdminDependencies): Admin {
  const calling =
    <Arguments extends unknown[], Result>(call: (link: ClusterLink, ...options: Arguments) => Promise<Result>) =>
    (...options: Arguments): Promise<Result> =>
      converting(async () => {
        // Only the first argument of a call can be an array or have fields.
        const copies = [snapshot(options[0], argumentFields), ...options.slice(1)] as Arguments;
        return call(await session.link(), ...copies);
      });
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
    deleteTopicRecords: calling((link, options) => deleteTopicRecords(link, logger, options)),
    describeCluster: calling(describeCluster),
    fetchOffsets: calling(fetchOffsets),
    setOffsets: calling(setOffsets),
    resetOffsets: calling(resetOffsets),
    listGroups: calling(listGroups),
    describeGroups: calling(async (link, groupIds: string[]) => ({
      groups: await describeGroups(link, checkArray(groupIds, 'groupIds')),
    })),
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
  const { brokers, controller, clusterId } = await withRetries(link, 'describe the cluster', (transport) =>
    readMetadata(transport, []),
  );
  return {
    brokers: Array.from(brokers, ([nodeId, { host, port }]) => ({ nodeId, host, port })),
    controller: controller < 0 ? null : controller,
    clusterId: clusterId ?? '',
  };
}

type Argument = Parameters<Admin[Exclude<keyof Admin, 'on' | 'events'>]>[0];

/** The fields in the arguments of all admin calls. */
const argumentFields: Fields<Argument> = {
  acl: true,
  assignments: true,
  configEntries: true,
  configNames: true,
  count: true,
  earliest: true,
  filters: true,
  groupId: true,
  host: true,
  includeSynonyms: true,
  name: true,
  numPartitions: true,
  offset: true,
  operation: true,
  partition: true,
  partitionAssignment: true,
  partitions: true,
  permissionType: true,
  principal: true,
  replicaAssignment: true,
  replicas: true,
  replicationFactor: true,
  resolveOffsets: true,
  resourceName: true,
  resourcePatternType: true,
  resourceType: true,
  resources: true,
  timeout: true,
  topic: true,
  topicPartitions: true,
  topics: true,
  type: true,
  validateOnly: true,
  value: true,
  waitForLeaders: true,
};
