import { delay } from '@streambus/runtime';
import type { KnownPartition } from '../kafka/kafka-client.ts';
import { OffsetCommitter } from '../kafka/offset-committer.ts';
import { Reader } from '../kafka/reader.ts';
import { isCompacted } from '../records/keyed-records.ts';
import type { SeenRecord } from '../records/seen-records.ts';
import { isInput, resultOf } from '../records/transformed-records.ts';
import { TransactionFailed } from './transaction-errors.ts';
import type { TransactionalParts } from './transactional-producer.ts';
import { TransactionalSession } from './transactional-session.ts';

const abortPercent = 10;
const maxTransactionsInARow = 10;

/**
 * Reads committed records, writes one for each, and commits its position in the same transaction. Its group and its transactional id have the same name, so
 * a process that has initialized the id is alone in the group.
 */
export class Transformer {
  readonly #parts: TransactionalParts;
  readonly #session: TransactionalSession;
  readonly #reader: Reader;
  readonly #offsets: OffsetCommitter;

  constructor(parts: TransactionalParts) {
    this.#parts = parts;
    this.#session = new TransactionalSession(parts);
    this.#reader = new Reader({ ...parts, isolation: 'committed' });
    // A process that was replaced may be told an older offset, which is of no use to it.
    const observer = { onCommit() {} };
    this.#offsets = new OffsetCommitter({ ...parts, name: parts.transactionalId, observer });
  }

  /** Resolves when it was stopped. @throws ProducerEnded */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { process, traits } = client.parts;
    await this.#session.initialize();
    while (!isStopped()) {
      const { partitions } = client;
      const source = partitions[process.random.below(Math.max(1, partitions.length))];
      if (source === undefined || !(await this.#transform(source))) {
        await client.backOff();
        await client.refresh();
      }
      await delay(process.clock, process.random.below(traits.thinkMs) + 1);
    }
  }

  /** Handles some records of one partition. @returns false when there was no response that helps */
  async #transform(source: KnownPartition): Promise<boolean> {
    const committed = await this.#offsets.fetchStable(source);
    if (committed === undefined) return false;
    let position = Math.max(0, committed);
    for (let left = maxTransactionsInARow; left > 0; left--) {
      const fetched = await this.#reader.fetchFrom(source, position);
      if (fetched === undefined) return false;
      if (fetched.endOffset === position) return true;
      if (!(await this.#transact(source, fetched.records, fetched.endOffset))) return true;
      position = fetched.endOffset;
    }
    return true;
  }

  /** @returns whether it was committed */
  async #transact(source: KnownPartition, records: readonly SeenRecord[], endOffset: number): Promise<boolean> {
    const { client, transactionalId: group } = this.#parts;
    const { random } = client.parts.process;
    const session = this.#session;
    const targets = client.partitions.filter(({ topic }) => !isCompacted(topic));
    const target = targets[random.below(Math.max(1, targets.length))];
    const texts = records
      .filter(isInput)
      .map(({ offset }) => resultOf({ group, partition: `${source.topic}-${source.partition}`, offset }));
    if (target === undefined) return false;
    session.begin();
    try {
      if (texts.length > 0) await session.send(new Map([[target, texts]]));
      await session.sendOffsets(group, new Map([[source, endOffset]]));
      if (random.below(100) >= abortPercent) {
        await session.commit();
        return true;
      }
    } catch (thrown) {
      if (!(thrown instanceof TransactionFailed)) throw thrown;
    }
    await session.abort();
    return false;
  }
}
