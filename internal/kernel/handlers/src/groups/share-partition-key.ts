import type { SharePartitionKey } from '@streambus/coordinator';

/** The id of a topic in base64, as Kafka writes it. */
const idLength = 22;

/** Reads the key of a share state, `group:topicId:partition`. Undefined if it is invalid. */
export function parseSharePartition(text: string): SharePartitionKey | undefined {
  const [, groupId = '', id = '', partition = ''] = /^(.+):([\w-]+):(\d{1,10})$/s.exec(text) ?? [];
  if (id.length !== idLength || Number(partition) > 2 ** 31 - 1) return undefined;
  const hex = Buffer.from(id, 'base64url').toString('hex');
  const topicId = hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return { groupId, topicId, partition: Number(partition) };
}
