import type { Clock } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import type { GroupConsumer } from '../groups/group-consumer.ts';
import { isMembershipError } from '../groups/group-offsets.ts';
import type { GroupWork } from '../groups/group-work.ts';
import type { RecordOf } from '../reading/received-record.ts';
import type { AnyCodec } from '../topics/codec.ts';
import type { GroupOffset } from '../transactions/commit-offsets.ts';
import type { Transaction } from '../transactions/transactional-producer.ts';

/** A transaction takes no further records after these limits, so that it is committed soon. */
const maxRecords = 500;
const maxTakingMs = 1000;

/** The records that one transaction has processed. */
export class TransactionInputs {
  readonly #clock: Clock;
  readonly #works = new Map<GroupConsumer, GroupWork[]>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Processes the available records, waiting for at least one, and commits their offsets with the transaction.
   *
   * @returns the number of records; 0 when the consumer was closed
   */
  async process(
    transaction: Transaction,
    consumer: GroupConsumer,
    handler: (record: RecordOf<AnyCodec, AnyCodec>) => unknown,
  ): Promise<number> {
    const works = this.#works.get(consumer) ?? [];
    this.#works.set(consumer, works);
    const offsets = new Map<number, GroupOffset>();
    let count = 0;
    let work = await consumer.next();
    const endMs = this.#clock.monotonicMs() + maxTakingMs;
    while (work !== undefined) {
      works.push(work);
      await handler(work.record);
      count++;
      const { topic, partition, offset } = work.record;
      if (!work.isOutdated) offsets.set(partition, { topic, partition, offset: offset + 1 });
      const isFull = count >= maxRecords || this.#clock.monotonicMs() >= endMs;
      work = isFull ? undefined : await consumer.next(false);
    }
    const { member } = consumer;
    const explain = (thrown: unknown): never => {
      throw isMembershipError(thrown) ? lostPartitions(member.groupId, thrown) : thrown;
    };
    if (offsets.size > 0) await transaction.commitOffsets(member, [...offsets.values()]).catch(explain);
    return count;
  }

  /** Called after the transaction has committed. */
  commit(): void {
    for (const works of this.#works.values()) for (const work of works) work.finish();
  }

  /** Called when the transaction aborted or its outcome is unknown. The committed offsets decide what is read next. */
  abort(): void {
    for (const [consumer, works] of this.#works) {
      for (const work of works) work.abandon();
      consumer.rewind();
    }
  }
}

function lostPartitions(groupId: string, cause: unknown): ClientError {
  const message = `the group ${groupId} has given the partitions to another member; that member will read the records of this transaction again`;
  return new ClientError('CLIENT_ABORTED', message, { cause, retriable: true });
}
