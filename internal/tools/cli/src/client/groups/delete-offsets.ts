import { type AdminTransport, byTopic, type ListedGroup, type TopicPartition } from '@streambus/client/admin';
import { apis, errorCodes } from '@streambus/kafka';
import type { ClientConnection } from '../client-connection.ts';
import { createTransport } from '../transport.ts';

/** The result of a request, or of one of its topics or partitions. */
interface Status {
  readonly errorCode: number;
}

const reasons: Readonly<Record<number, string>> = {
  [errorCodes.GROUP_SUBSCRIBED_TO_TOPIC]: 'a member subscribes to the topic; stop it first',
  [errorCodes.NON_EMPTY_GROUP]: 'the group has members; stop its consumers first',
  [errorCodes.GROUP_AUTHORIZATION_FAILED]: 'the user has no Delete permission on the group',
  [errorCodes.TOPIC_AUTHORIZATION_FAILED]: 'the user has no Read permission on the topic',
};

/**
 * Deletes committed offsets (KIP-496). A share group loses those of all partitions of the topics.
 *
 * @returns the partitions that keep their offset, with the reason
 */
export async function deleteOffsets<Partition extends TopicPartition>(
  connection: ClientConnection,
  group: ListedGroup,
  partitions: readonly Partition[],
): Promise<ReadonlyMap<Partition, string>> {
  const isShare = group.type === 'share';
  const transport = createTransport(connection, `cannot delete offsets of ${JSON.stringify(group.group)}`, {
    returnsErrorsOf: isShare ? apis.deleteShareGroupOffsets : apis.offsetDelete,
  });
  const statusOf = await (isShare ? deleteOfShareGroup : deleteOfConsumers)(transport, group, partitions);
  const refused = new Map<Partition, string>();
  for (const partition of partitions) {
    const code = statusOf(partition)?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
    const name = Object.entries(errorCodes).find(([, known]) => known === code)?.[0] ?? `error ${code}`;
    if (code !== errorCodes.NONE) refused.set(partition, code in reasons ? `${reasons[code]} (${name})` : name);
  }
  return refused;
}

type StatusOf = (partition: TopicPartition) => Status | undefined;

async function deleteOfConsumers(
  transport: AdminTransport,
  { group: groupId, coordinator: broker }: ListedGroup,
  partitions: readonly TopicPartition[],
): Promise<StatusOf> {
  const topics = byTopic(partitions, ({ partition }) => ({ partitionIndex: partition }));
  const response = await transport.call({ broker }, apis.offsetDelete, { groupId, topics });
  if (response.errorCode !== errorCodes.NONE) return () => response;
  return ({ topic, partition }) =>
    response.topics.find(({ name }) => name === topic)?.partitions.find((each) => each.partitionIndex === partition);
}

async function deleteOfShareGroup(
  transport: AdminTransport,
  { group: groupId, coordinator: broker }: ListedGroup,
  partitions: readonly TopicPartition[],
): Promise<StatusOf> {
  const topics = Array.from(new Set(partitions.map(({ topic }) => topic)), (topicName) => ({ topicName }));
  const response = await transport.call({ broker }, apis.deleteShareGroupOffsets, { groupId, topics });
  if (response.errorCode !== errorCodes.NONE) return () => response;
  return ({ topic }) => response.responses.find(({ topicName }) => topicName === topic);
}
