import type { GroupMember } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { protocolErrorOf } from '../errors/convert-error.ts';
import type { Offsets } from '../types/topics.ts';

/** A consumer that is a member of its group. */
export interface RunningMember {
  readonly identity: GroupMember;
  owns(topic: string, partition: number): boolean;
  /** The id of the topic that the member's messages of this partition came from. */
  topicIdOf(topic: string, partition: number): string | undefined;
  reads(topic: string): boolean;
  /** Records offsets that a transaction has committed. */
  noteCommitted(offsets: Offsets): void;
}

/**
 * The running consumers of one `Kafka` instance. A transaction uses them to commit offsets on behalf of the member
 * that read the messages.
 */
export class RunningMembers {
  readonly #members = new Set<RunningMember>();

  add(member: RunningMember): void {
    this.#members.add(member);
  }

  delete(member: RunningMember): void {
    this.#members.delete(member);
  }

  /**
   * Finds the member that owns all of these partitions. Returns undefined if they are spread over several members
   * or if no member subscribes to their topic; the commit then carries no member identity.
   *
   * @throws KafkaJSProtocolError if a rebalance has revoked a partition, because its new owner may have committed
   */
  find(groupId: string, { topics }: Offsets): RunningMember | undefined {
    const members = [...this.#members].filter(({ identity }) => identity.groupId === groupId);
    const places = topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition }) => ({ topic, partition: Number(partition) })),
    );
    for (const { topic, partition } of places) {
      const isLost = !members.some((member) => member.owns(topic, partition));
      if (isLost && members.some((member) => member.reads(topic)))
        throw protocolErrorOf(
          errorCodes.ILLEGAL_GENERATION,
          `partition ${partition} of ${topic} belongs to another member of ${groupId}: abort the transaction`,
        );
    }
    return members.find((member) => places.every(({ topic, partition }) => member.owns(topic, partition)));
  }
}
