import { isQueue, type MetadataState } from '@streambus/metadata';

/** Whether a share group is the group of a job queue. The queue keeps the state of its jobs, so the group has no offsets. */
export function isGroupOfQueue({ topics }: MetadataState, groupId: string, topicName: string): boolean {
  const configs = groupId === topicName ? topics.get(topicName)?.configs : undefined;
  return configs !== undefined && isQueue(configs);
}
