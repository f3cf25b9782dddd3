import type { RefusedRecords } from '@streambus/coordinator';
import type { KafkaRecord, RecordInput } from '@streambus/kafka';

/** The origin of a dead-lettered record. */
export interface DeadLetterSource {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
}

/** A refused record on its way to the queue. */
export interface DeadLetter extends Pick<RefusedRecords, 'deliveryCount' | 'cause'> {
  readonly offset: number;
  /** The refused record; undefined if only its position is wanted or known. */
  readonly copied: KafkaRecord | undefined;
}

const encoder = new TextEncoder();

const messages: Readonly<Record<RefusedRecords['cause'], string>> = {
  rejected: 'a member of the group has rejected the record',
  limit: 'the record was delivered as often as the group allows',
};

/**
 * Builds the dead letter for a rejected record, with the headers of Apache Kafka (KIP-1191).
 *
 * @param needsKey - whether the queue refuses records without a key, as a compacted topic does. Such records get their
 *   position as the key
 */
export function deadLetterRecord(
  { groupId, topic, partition }: DeadLetterSource,
  { offset, deliveryCount, cause, copied }: DeadLetter,
  needsKey: boolean,
): RecordInput {
  const context = {
    '__dlq.errors.topic': topic,
    '__dlq.errors.partition': String(partition),
    '__dlq.errors.offset': String(offset),
    '__dlq.errors.group': groupId,
    '__dlq.errors.delivery.count': String(deliveryCount),
    '__dlq.errors.message': messages[cause],
  };
  // A record that is itself a client's dead letter has the cause of an earlier failure.
  const own = (copied?.headers ?? []).filter(({ key }) => !Object.hasOwn(context, key) && key !== '__dlq.errors.cause');
  const added = Object.entries(context).map(([key, value]) => ({ key, value: encoder.encode(value) }));
  const position = needsKey ? encoder.encode(`${groupId}/${topic}-${partition}@${offset}`) : null;
  return { key: copied?.key ?? position, value: copied?.value ?? null, headers: [...own, ...added] };
}
