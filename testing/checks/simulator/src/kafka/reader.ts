import { apis, type FetchResponse } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { endOffsetOf, hiddenOffsets, recordsIn, type SeenRecord } from '../records/seen-records.ts';
import { errorName, type KafkaClient, type KnownPartition } from './kafka-client.ts';
import type { Isolation, KafkaObserver, Sight } from './kafka-observer.ts';
import { OffsetCommitter } from './offset-committer.ts';

/** What a reader is made with. */
export interface ReaderParts {
  readonly client: KafkaClient;
  readonly name: string;
  readonly observer: KafkaObserver;
  readonly isStopped: () => boolean;
  readonly note: (text: () => string) => void;
  /** Default: uncommitted. */
  readonly isolation?: Isolation;
}

/** Records that a consumer was given, and where it continues. */
export interface Fetched {
  /** Without markers, and without records of aborted transactions if the reader asked for committed ones. */
  readonly records: readonly SeenRecord[];
  readonly endOffset: number;
}

interface CallRequest {
  readonly fetchOffset: number;
  readonly isOfFollower: boolean;
  /** The longest time to wait for records. */
  readonly maxWaitMs: number;
}

type PartitionResponse = FetchResponse['responses'][number]['partitions'][number];

const fetchVersion = 11;
const listOffsetsVersion = 5;
const latest = -1;
const isolationLevels = { uncommitted: 0, committed: 1 } as const;
const maxFetches = 40;

/** Reads one partition after the other, each from its beginning or from where it was committed. */
export class Reader {
  readonly #parts: ReaderParts;
  readonly #offsets: OffsetCommitter;
  /** How far this reader has been in each partition. */
  readonly #known = new Map<string, number>();

  constructor(parts: ReaderParts) {
    this.#parts = parts;
    this.#offsets = new OffsetCommitter(parts);
  }

  /** Resolves when it was stopped. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random, clock } = client.parts.process;
    while (!isStopped()) {
      const { partitions } = client;
      const target = partitions[random.below(Math.max(1, partitions.length))];
      if (target === undefined) {
        await client.backOff();
        await client.refresh();
      } else {
        await this.#read(target);
      }
      await delay(clock, random.below(client.parts.traits.thinkMs) + 1);
    }
  }

  async #read(target: KnownPartition): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random } = client.parts.process;
    const name = `${target.topic}-${target.partition}`;
    const committed = random.below(2) === 0 ? await this.#offsets.fetch(target) : undefined;
    let position = committed ?? 0;
    for (let left = 1 + random.below(maxFetches); left > 0 && !isStopped(); left--) {
      const next = await this.readFrom(target, position);
      if (next === undefined) {
        await client.backOff();
        await client.refresh();
      }
      position = next ?? position;
      this.#known.set(name, Math.max(this.#known.get(name) ?? 0, position));
      if (random.below(10) === 0) await this.#askForEnd(target);
      if (random.below(10) === 0) await this.#offsets.commit(target, position);
    }
  }

  /** Asks once. @returns where to go on; undefined when there was no response that helps */
  async readFrom(target: KnownPartition, fetchOffset: number): Promise<number | undefined> {
    return (await this.fetchFrom(target, fetchOffset))?.endOffset;
  }

  /**
   * Asks once.
   *
   * @param replica - the broker to ask, which responds at once. Default: the leader, or sometimes a follower
   * @returns undefined when there was no response that helps
   */
  async fetchFrom(
    { topic, partition }: KnownPartition,
    fetchOffset: number,
    replica?: number,
  ): Promise<Fetched | undefined> {
    const { client, observer, name, isolation = 'uncommitted' } = this.#parts;
    const known = client.partition(topic, partition);
    if (known?.leader === undefined) return undefined;
    const { leaderEpoch } = known;
    const broker = replica ?? this.#choose(known, known.leader);
    const isOfFollower = broker !== known.leader;
    const maxWaitMs = replica === undefined ? Math.floor(client.parts.traits.requestTimeoutMs / 2) : 0;
    const response = await this.#ask(broker, known, { fetchOffset, isOfFollower, maxWaitMs });
    if (response === undefined) return undefined;
    const label = `${topic}-${partition}`;
    const error = errorName(response.errorCode);
    if (error === 'OFFSET_OUT_OF_RANGE' && !isOfFollower) {
      observer.onPositionRefused(name, label, fetchOffset, broker);
    }
    if (error !== 'NONE') return undefined;
    const bytes = response.records ?? new Uint8Array(0);
    const all = [...recordsIn(bytes)];
    const records = all.filter(({ offset }) => offset >= fetchOffset);
    const hidden = hiddenOffsets(all, response.abortedTransactions ?? []);
    const { highWatermark, lastStableOffset } = response;
    const sight: Sight = {
      reader: name,
      partition: label,
      broker,
      leaderEpoch,
      isOfFollower,
      fromOffset: fetchOffset,
      highWatermark,
      isolation,
      lastStableOffset,
      records,
      hidden,
    };
    observer.onRead(sight);
    return {
      records: records.filter(({ offset, marker }) => marker === undefined && !hidden.has(offset)),
      endOffset: endOffsetOf(bytes, fetchOffset),
    };
  }

  /** The leader, or sometimes an in-sync replica beside it. */
  #choose({ isr }: KnownPartition, leader: number): number {
    const { process, traits } = this.#parts.client.parts;
    if (process.random.below(100) >= traits.followerReadPercent) return leader;
    return isr[process.random.below(Math.max(1, isr.length))] ?? leader;
  }

  async #ask(
    broker: number,
    { topic, partition, leaderEpoch }: KnownPartition,
    { fetchOffset, isOfFollower, maxWaitMs }: CallRequest,
  ): Promise<PartitionResponse | undefined> {
    const { client, note, isolation = 'uncommitted' } = this.#parts;
    const { random } = client.parts.process;
    const partitionMaxBytes = 1 + random.below(random.below(2) === 0 ? 500 : 50_000);
    const wanted = { partition, currentLeaderEpoch: leaderEpoch, fetchOffset, partitionMaxBytes };
    const request = {
      maxWaitMs: maxWaitMs === 0 ? 0 : random.below(maxWaitMs),
      minBytes: 1,
      maxBytes: 1_000_000,
      isolationLevel: isolationLevels[isolation],
      topics: [{ topic, partitions: [wanted] }],
      forgottenTopicsData: [],
      // A client that names its rack may be sent to a follower.
      rackId: isOfFollower ? 'near' : '',
    };
    const response = await client.attempt(() => client.call(broker, apis.fetch, fetchVersion, request));
    const result = response?.responses[0]?.partitions[0];
    note(() => {
      const came = result && `${result.records?.length ?? 0} bytes, high watermark ${result.highWatermark}`;
      const what = `${topic}-${partition} from ${fetchOffset} in epoch ${leaderEpoch} by broker ${broker}`;
      return `${what}: ${result === undefined ? 'no response' : `${errorName(result.errorCode)}, ${came}`}`;
    });
    return result;
  }

  async #askForEnd({ topic, partition }: KnownPartition): Promise<void> {
    const { client, observer, name, isolation = 'uncommitted' } = this.#parts;
    const known = client.partition(topic, partition);
    if (known?.leader === undefined) return;
    const { leader, leaderEpoch: currentLeaderEpoch } = known;
    const label = `${topic}-${partition}`;
    const knownOffset = this.#known.get(label) ?? 0;
    const partitions = [{ partitionIndex: partition, currentLeaderEpoch, timestamp: latest }];
    const isolationLevel = isolationLevels[isolation];
    const request = { replicaId: -1, isolationLevel, topics: [{ name: topic, partitions }] };
    const response = await client.attempt(() => client.call(leader, apis.listOffsets, listOffsetsVersion, request));
    const result = response?.topics[0]?.partitions[0];
    if (result?.errorCode !== 0) return;
    observer.onLatestOffset(name, label, result.offset, knownOffset);
    this.#known.set(label, Math.max(knownOffset, result.offset));
  }
}
