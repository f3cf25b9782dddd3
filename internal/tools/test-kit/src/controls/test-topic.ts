import type { ShareRecord } from '@streambus/client';
import {
  ClientError,
  createTopics,
  deleteTopics,
  fetchGroupOffsets,
  kafkaErrorOf,
  type LedPartition,
} from '@streambus/client/admin';
import {
  apis,
  type Compression,
  createCompression,
  encodeRecordBatch,
  errorCodes,
  errorNameOf,
  type KafkaRecord,
  partitionOfKey,
  type RecordInput,
} from '@streambus/kafka';
import {
  conforms,
  defineOptions,
  is,
  type OptionsReader,
  type Random,
  type Rule,
  randomUuid,
  reworded,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOptions } from '../options/start-options.ts';
import { type BrokerCalls, isPassing, type TopicMetadata } from './broker-calls.ts';
import { checkValue, optionalName, timeout } from './option-rules.ts';
import { readPartition } from './read-partition.ts';

/** `Buffer` in programs that have the type definitions of Node.js, and `Uint8Array` in others. */
type Bytes = NonNullable<ShareRecord['value']>;

/** Options of {@link TestControls.topic}. */
export interface TestTopicOptions {
  /** Its whole name, for an application with fixed topic names. The topic must not exist. Default: a unique name. */
  readonly name?: string;
  /** The beginning of its unique name. Default `test`. */
  readonly prefix?: string;
  /** Default 1. */
  readonly partitions?: number;
  /** Settings of the topic, such as `{ 'retention.ms': 1000 }`. Default: those of the broker. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

/** A record that a test writes. Text is encoded as UTF-8. */
export interface TestRecordInput {
  /** Default null. */
  readonly key?: string | Uint8Array | null;
  /** Default null, which deletes the key on a compacted topic. */
  readonly value?: string | Uint8Array | null;
  /** Default: none. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Default: the key's partition, as clients choose it; 0 without a key. */
  readonly partition?: number;
  /** Unix time in milliseconds. Default: now. */
  readonly timestamp?: number;
}

/** A record as a test compares it: bytes are shown as UTF-8. */
export interface TestRecord {
  readonly partition: number;
  readonly offset: number;
  /** Unix time in milliseconds. */
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Readonly<Record<string, string>>;
  readonly keyBytes: Bytes | null;
  readonly valueBytes: Bytes | null;
}

/** Options of {@link TestTopic.records}. */
export interface ReadOptions {
  /** Waits for this number of records. Default 0. */
  readonly atLeast?: number;
  /** The longest time to wait, in milliseconds. Default 5,000. */
  readonly timeoutMs?: number;
}

/**
 * A topic of a test. Its methods need no client, and faults do not affect them.
 *
 * They do not authenticate. A broker that checks permissions needs `config: { superUsers: 'User:test' }` for them.
 */
export interface TestTopic extends AsyncDisposable {
  /** Unique among all tests, unless the test has chosen it. */
  readonly name: string;
  /** Writes records; resolves when they are committed. A string is a record's value. */
  send(...records: readonly (string | TestRecordInput)[]): Promise<void>;
  /**
   * Returns all committed records, by partition and offset.
   *
   * @throws Error if there are fewer than `atLeast` in time
   */
  records(options?: ReadOptions): Promise<readonly TestRecord[]>;
  /** Returns the number of records that a consumer group or share group has not finished: 0 when it has processed everything. */
  lag(groupId: string): Promise<number>;
  /** Deletes the topic. */
  remove(): Promise<void>;
}

/** Longer than the election of a leader in place of a broker that is lost. */
const operationTimeoutMs = 15_000;
/** After this time, assume that some broker is cut off. */
const allKnowWithinMs = 2_000;
/** The default timeout for a test that waits for its application. */
const defaultTimeoutMs = 5_000;

const readTopicOptions: OptionsReader<TestTopicOptions, WithDefaults<TestTopicOptions, 'name'>> = defineOptions(
  'topic',
  () =>
    z.strictObject({
      name: optionalName(),
      prefix: z._default(z.string().check(z.minLength(1)), 'test'),
      partitions: z._default(z.int().check(z.gte(1)), 1),
      settings: z._default(
        z.custom<Required<TestTopicOptions>['settings']>(
          ...reworded(is.object, "an object of topic settings, such as { 'retention.ms': 1000 }"),
        ),
        {},
      ),
    }),
  invalidOptions,
);

const readReadOptions: OptionsReader<ReadOptions, Required<ReadOptions>> = defineOptions(
  'records',
  () => z.strictObject({ atLeast: z._default(z.int().check(z.gte(0)), 0), timeoutMs: timeout(defaultTimeoutMs) }),
  invalidOptions,
);

/** Anything else would be written as a record without a value. */
const isRecord: Rule = [
  (value) => conforms(value, is.object) && !ArrayBuffer.isView(value),
  'a string, or { key, value, headers }',
];

const checkRecordFields: OptionsReader<TestRecordInput, unknown> = defineOptions(
  'send',
  () => {
    const content = z.custom(
      (value) => value === null || typeof value === 'string' || conforms(value, is.bytes),
      'a string, bytes or null; use JSON.stringify for other values',
    );
    return z.strictObject({
      key: z.optional(content),
      value: z.optional(content),
      headers: z.optional(z.record(z.string(), content)),
      partition: z.optional(z.int().check(z.gte(0))),
      timestamp: z.optional(z.int('an integer, Unix time in milliseconds')),
    });
  },
  invalidOptions,
);
// A byte-order mark is a part of what the application has sent.
const text = new TextDecoder('utf-8', { ignoreBOM: true });

/** Creates a topic; resolves when clients of all brokers can use it. @throws Error for a name or setting that is not allowed */
export async function createTestTopic(
  options: TestTopicOptions,
  calls: BrokerCalls,
  random: Random,
): Promise<TestTopic> {
  const { name: chosen, prefix, partitions, settings } = readTopicOptions(options);
  if (chosen !== undefined && options.prefix !== undefined)
    throw invalidOptions(`topic has both name (${chosen}) and prefix (${prefix}); it must have at most one of them`);
  const name = chosen ?? `${prefix}-${randomUuid(random).slice(0, 13)}`;
  let attempts = 0;
  const configs = Object.entries(settings).map(([key, value]) => [key, String(value)] as const);
  await calls.until(
    operationTimeoutMs,
    async () => {
      attempts++;
      const error = (await createTopics(calls.transport, [{ name, partitions, configs }])).errors.get(name);
      // An earlier attempt may have created it.
      if (error === undefined || (attempts > 1 && kafkaErrorOf(error) === 'TOPIC_ALREADY_EXISTS')) return true;
      if (!(error instanceof ClientError) || error.retriable) throw error;
      throw new Error(`cannot create ${name}: ${error.kafkaMessage ?? error.kafkaError}`);
    },
    () => `${name} could not be created`,
  );
  const found = new Topic(name, calls);
  await found.isServed();
  return found;
}

class Topic implements TestTopic {
  readonly name: string;
  readonly #calls: BrokerCalls;
  readonly #compression: Compression = createCompression();

  constructor(name: string, calls: BrokerCalls) {
    this.name = name;
    this.#calls = calls;
  }

  /** Waits until every broker knows the leaders of all partitions, or most of them if some are cut off. */
  async isServed(): Promise<void> {
    const { clock } = this.#calls;
    const endMs = clock.monotonicMs() + allKnowWithinMs;
    await this.#calls.until(
      operationTimeoutMs,
      async () => {
        const views = await this.#calls.describeTopic(this.name);
        const knowing = views.filter(
          (view) => view?.errorCode === 0 && view.partitions.every(({ leaderId }) => leaderId >= 0),
        );
        const needed = clock.monotonicMs() < endMs ? views.length : Math.floor(views.length / 2) + 1;
        return knowing.length >= Math.max(needed, 1) ? true : undefined;
      },
      () => `${this.name} has no leader`,
    );
  }

  async send(...records: readonly (string | TestRecordInput)[]): Promise<void> {
    for (const record of records) {
      if (typeof record === 'string') continue;
      checkValue('a record of send', record, isRecord);
      checkRecordFields(record);
    }
    const inputs = records.map((record) => (typeof record === 'string' ? { value: record } : record));
    const { length } = await this.#partitions();
    const batches = Map.groupBy(inputs, (input) => input.partition ?? partitionOf(input, length));
    for (const [partition, batch] of batches) await this.#write(partition, batch.map(toRecord));
  }

  async records(options: ReadOptions = {}): Promise<readonly TestRecord[]> {
    const { atLeast, timeoutMs } = readReadOptions(options);
    let records = await this.#readAll();
    return this.#calls.until(
      timeoutMs,
      async () => {
        if (records.length < atLeast) records = await this.#readAll();
        return records.length >= atLeast ? records : undefined;
      },
      () => `${this.name} has ${records.length} records (${showValues(records)}) instead of at least ${atLeast}`,
    );
  }

  async lag(groupId: string): Promise<number> {
    checkValue('groupId of lag', groupId, is.nonEmptyString);
    return this.#calls.until(
      operationTimeoutMs,
      () => this.#lag(groupId),
      () => `the offsets of ${groupId} are not available`,
    );
  }

  async remove(): Promise<void> {
    await this.#calls.until(
      operationTimeoutMs,
      async () => {
        const [error] = (
          await deleteTopics(this.#calls.transport, [this.name], { timeoutMs: operationTimeoutMs })
        ).values();
        return error === undefined || kafkaErrorOf(error) === 'UNKNOWN_TOPIC_OR_PARTITION' ? true : undefined;
      },
      () => `${this.name} could not be deleted`,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Closing the broker has already removed the topic.
    if (!this.#calls.areClosed) await this.remove();
  }

  async #partitions(): Promise<readonly LedPartition[]> {
    return this.#calls.until(
      operationTimeoutMs,
      async () => {
        const views = await this.#calls.describeTopic(this.name);
        if (views.length > 0 && views.every((view) => view?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION))
          throw new Error(`there is no topic ${this.name}`);
        return newestLeaders(this.name, views);
      },
      () => `no broker knows the leaders of ${this.name}`,
    );
  }

  async #write(partition: number, batch: readonly RecordInput[]): Promise<void> {
    const records = encodeRecordBatch(batch, { timestamp: this.#calls.clock.wallTimeMs() });
    const topicData = [{ name: this.name, partitionData: [{ index: partition, records }] }];
    await this.#calls.until(
      operationTimeoutMs,
      async () => {
        const leader = (await this.#partitions())[partition]?.leader;
        if (leader === undefined) throw new RangeError(`${this.name} has no partition ${partition}`);
        const response = await this.#calls.call(apis.produce, 9, { acks: -1, timeoutMs: 5_000, topicData }, leader);
        const written = response?.responses[0]?.partitionResponses[0];
        if (written?.errorCode === 0) return true;
        if (written === undefined || isPassing(written.errorCode)) return undefined;
        throw new Error(`cannot write to ${this.name}: ${written.errorMessage ?? errorNameOf(written.errorCode)}`);
      },
      () => `${this.name}-${partition} has no leader`,
    );
  }

  #readAll(): Promise<readonly TestRecord[]> {
    return this.#calls.until(
      operationTimeoutMs,
      () => this.#read(),
      () => `${this.name} has partitions without a leader`,
    );
  }

  async #read(): Promise<readonly TestRecord[] | undefined> {
    const found: TestRecord[] = [];
    for (const source of await this.#partitions()) {
      const records = await readPartition(this.#calls, source, this.#compression);
      if (records === undefined) return undefined;
      for (const record of records) found.push(show(record, source.partition));
    }
    return found;
  }

  async #lag(groupId: string): Promise<number | undefined> {
    const { transport } = this.#calls;
    const query = { group: groupId, partitions: await this.#partitions() };
    let offsets = await fetchGroupOffsets(transport, query);
    if (offsets.length === 0) offsets = await fetchGroupOffsets(transport, { ...query, type: 'share' });
    // Offsets would also count the markers of transactions.
    const records = await this.#read();
    if (records === undefined) return undefined;
    let total = 0;
    for (const [partition, all] of Map.groupBy(records, (record) => record.partition)) {
      const progress = offsets.find((each) => each.partition === partition);
      const behind = all.filter(({ offset }) => offset >= (progress?.offset ?? -1)).length;
      // A share group may have finished records after its first unfinished one.
      total += Math.min(behind, progress?.lag ?? behind);
    }
    return total;
  }
}

/** Returns the leaders of all partitions. A broker that is cut off may report outdated leaders. */
function newestLeaders(topic: string, views: readonly (TopicMetadata | undefined)[]): LedPartition[] | undefined {
  const newest = new Map<number, TopicMetadata['partitions'][number]>();
  for (const partition of views.flatMap((view) => view?.partitions ?? [])) {
    const known = newest.get(partition.partitionIndex);
    if (known === undefined || known.leaderEpoch < partition.leaderEpoch)
      newest.set(partition.partitionIndex, partition);
  }
  if (newest.size === 0) return undefined;
  return Array.from(newest.values(), ({ partitionIndex: partition, leaderId: leader }) => ({
    topic,
    partition,
    leader,
  })).toSorted((one, other) => one.partition - other.partition);
}

function partitionOf({ key }: TestRecordInput, partitionCount: number): number {
  return key === undefined || key === null ? 0 : partitionOfKey(Buffer.from(key), partitionCount);
}

function toRecord({ key = null, value = null, headers = {}, timestamp }: TestRecordInput): RecordInput {
  return {
    key,
    value,
    headers: Object.entries(headers).map(([name, content]) => ({ key: name, value: content })),
    ...(timestamp !== undefined && { timestamp }),
  };
}

function show({ offset, timestamp, key, value, headers }: KafkaRecord, partition: number): TestRecord {
  return {
    partition,
    offset,
    timestamp,
    key: key && text.decode(key),
    value: value && text.decode(value),
    headers: Object.fromEntries(headers.map((header) => [header.key, text.decode(header.value ?? new Uint8Array())])),
    keyBytes: key && asBuffer(key),
    valueBytes: value && asBuffer(value),
  };
}

function asBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}

const maxShown = 5;

function showValues(records: readonly TestRecord[]): string {
  const shown = records.slice(0, maxShown).map(({ value }) => JSON.stringify(value));
  return [...shown, ...(records.length > maxShown ? ['…'] : [])].join(', ') || 'none';
}
