import type { Fields } from '../arguments/snapshot.ts';
import type { Admin } from './admin-types.ts';

type Argument = Parameters<Admin[Exclude<keyof Admin, 'on' | 'events'>]>[0];

/** The fields in the arguments of all admin calls. */
export const argumentFields: Fields<Argument> = {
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
