import {
  createReceiptTopic,
  createTopics,
  encodeReceipt,
  kafkaErrorOf,
  type LetterPosition,
  listOffsets,
  logEnd,
  logStart,
  partitionName,
  type Resolution,
  Resolutions,
  receiptTopicOf,
  type TopicMetadata,
  valueAt,
} from '@streambus/client/admin';
import { batchPartitionLeaderEpoch } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import { withTimeout } from '../cluster/cluster-client.ts';
import { ConsoleError, failAs } from '../http/console-error.ts';
import type { ConsoleContext } from '../http/environment.ts';
import { findTopic } from '../operations/partitions.ts';
import type { DeadLetterPosition } from '../schemas/dead-letters.ts';
import { type DecodeDependencies, visitRecords } from './decode-batches.ts';
import { produceRecord } from './produce-record.ts';
import { type Batches, type ReadPartition, readBatches } from './read-batches.ts';
import { blockBytes, type ReceiptIndex } from './receipt-index.ts';

export interface ReceiptPorts extends DecodeDependencies {
  readonly random: Random;
  readonly index: ReceiptIndex;
}

const timeoutMs = 30_000;
const maxFetchBytes = 4 * blockBytes;

const toPosition = ({ partition, offset, timeMs }: DeadLetterPosition): LetterPosition => ({
  partition,
  offset,
  timestamp: timeMs,
});

/** The receipts of a dead-letter topic, with the permissions of a request's user. The client has the same ones. */
export class Receipts {
  readonly #context: ConsoleContext;
  readonly #ports: ReceiptPorts;
  readonly #deadLetterTopic: string;
  readonly #topic: string;

  constructor(context: ConsoleContext, ports: ReceiptPorts, deadLetterTopic: string) {
    this.#context = context;
    this.#ports = ports;
    this.#deadLetterTopic = deadLetterTopic;
    this.#topic = receiptTopicOf(deadLetterTopic);
  }

  /** Rejects unless it has read all of their receipts, because a missing one would pass for a pending dead letter. */
  async read(letters: readonly DeadLetterPosition[]): Promise<readonly (Resolution | undefined)[]> {
    const positions = letters.map(toPosition);
    const times = letters.map(({ timeMs }) => timeMs);
    const resolutions = new Resolutions(this.#topic, positions);
    const { partitions = [], id: topicId = '' } = (await this.#find('Read')) ?? {};
    for (const partition of partitions) await this.#readPartition({ ...partition, topicId }, times, resolutions);
    return positions.map((position) => resolutions.of(position));
  }

  /** Creates the topic and writes an empty receipt, so that a missing permission shows before anything is replayed. */
  async prepare(): Promise<void> {
    if ((await this.#find('Write')) === undefined) await this.#create();
    await this.add([], 'replayed');
  }

  async add(letters: readonly DeadLetterPosition[], resolution: Resolution): Promise<void> {
    const value = encodeReceipt(letters.map(toPosition), resolution);
    await produceRecord(this.#context, this.#ports, this.#topic, { key: null, value, headers: [] });
  }

  async #find(permission: string): Promise<TopicMetadata | undefined> {
    try {
      return await findTopic(this.#context.var.cluster, this.#topic, permission);
    } catch (thrown) {
      if (thrown instanceof ConsoleError && thrown.status === 404) return undefined;
      throw thrown;
    }
  }

  async #create(): Promise<void> {
    const cluster = withTimeout(this.#context.var.cluster, timeoutMs);
    const { partitions } = await findTopic(cluster, this.#deadLetterTopic, 'Read');
    await createReceiptTopic(partitions, async ({ config, ...options }) => {
      const topic = { ...options, name: this.#topic, configs: Object.entries(config) };
      const error = (await createTopics(cluster, [topic], { timeoutMs })).errors.get(this.#topic);
      if (error !== undefined && kafkaErrorOf(error) !== 'TOPIC_ALREADY_EXISTS') throw error;
    }).catch(failAs(`topic ${this.#topic}`, 'Create'));
  }

  async #readPartition(partition: ReadPartition, times: readonly number[], resolutions: Resolutions): Promise<void> {
    const { cluster } = this.#context.var;
    const offsetAt = async (time: number) =>
      valueAt(await listOffsets(cluster, [partition], time), partitionName(partition));
    const [start, end] = await Promise.all([offsetAt(logStart), offsetAt(logEnd)]);
    if (start >= end) return;
    // Records that replace others, as after an unclean election, have a new epoch.
    const epoch = batchPartitionLeaderEpoch((await this.#fetch(partition, end - 1, 1)).bytes);
    const log = { id: `${partition.topicId} ${partitionName(partition)} ${epoch}`, from: start, to: end };
    await this.#ports.index.lookUp(log, times, async ({ from: first, to }, visit) => {
      for (let from = first; from < to;) {
        const batches = await this.#fetch(partition, from, maxFetchBytes);
        const span = { partition: partition.partition, from, to };
        from = await visitRecords(this.#ports, batches, span, ({ value, offset, size }) => {
          const named = resolutions.add(value, offset);
          visit?.({ offset, size, times: named });
          return false;
        });
      }
    });
  }

  async #fetch(partition: ReadPartition, offset: number, maxBytes: number): Promise<Batches> {
    const batches = await readBatches(this.#context.var.cluster, this.#ports.clock, partition, offset, maxBytes);
    if (batches !== undefined && batches.bytes.length > 0) return batches;
    throw new ConsoleError(503, 'OFFSET_NOT_AVAILABLE', `cannot read offset ${offset} of ${this.#topic}`);
  }
}
