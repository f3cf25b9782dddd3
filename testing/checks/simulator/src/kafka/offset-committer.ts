import { apis } from '@streambus/kafka';
import type { KafkaClient, KnownPartition } from './kafka-client.ts';
import type { KafkaObserver } from './kafka-observer.ts';

/** The parts of an offset committer. */
export interface OffsetCommitterParts {
  readonly client: KafkaClient;
  /** Names the group too: no other client commits in it. */
  readonly name: string;
  readonly observer: Pick<KafkaObserver, 'onCommit'>;
}

/** Commits offsets and reads them back, as a consumer does that assigns its partitions itself. */
export class OffsetCommitter {
  readonly #parts: OffsetCommitterParts;
  #coordinator: number | undefined;

  constructor(parts: OffsetCommitterParts) {
    this.#parts = parts;
  }

  /** Stores a position; harmless when that does not work. */
  async commit({ topic, partition }: KnownPartition, offset: number): Promise<void> {
    const { client, name: group, observer } = this.#parts;
    const coordinator = await this.#find();
    if (coordinator === undefined) return;
    const committed = { group, partition: `${topic}-${partition}`, offset };
    const partitions = [{ partitionIndex: partition, committedOffset: offset, committedMetadata: null }];
    const request = { groupId: group, memberId: '', topics: [{ name: topic, partitions }] };
    observer.onCommit('asked', committed);
    const response = await client.attempt(() => client.call(coordinator, apis.offsetCommit, 7, request));
    if (response?.topics[0]?.partitions[0]?.errorCode === 0) observer.onCommit('stored', committed);
    else this.#coordinator = undefined;
  }

  /** @returns undefined where there is none, or no response */
  async fetch(target: KnownPartition): Promise<number | undefined> {
    const offset = await this.fetchStable(target);
    return offset === undefined || offset < 0 ? undefined : offset;
  }

  /** @returns -1 where none is committed; undefined where there is no response, or a transaction is about to change it */
  async fetchStable({ topic, partition }: KnownPartition): Promise<number | undefined> {
    const { client, name: group, observer } = this.#parts;
    const coordinator = await this.#find();
    if (coordinator === undefined) return undefined;
    const request = { groupId: group, topics: [{ name: topic, partitionIndexes: [partition] }], requireStable: true };
    const response = await client.attempt(() => client.call(coordinator, apis.offsetFetch, 7, request));
    const result = response?.topics[0]?.partitions[0];
    if (response?.errorCode !== 0 || result?.errorCode !== 0) {
      this.#coordinator = undefined;
      return undefined;
    }
    const offset = result.committedOffset;
    const isStoredStart = result.metadata?.startsWith(`streambus-start:${offset}:`) ?? false;
    observer.onCommit('read', { group, partition: `${topic}-${partition}`, offset, isStoredStart });
    return offset;
  }

  async #find(): Promise<number | undefined> {
    const { client, name: key } = this.#parts;
    this.#coordinator ??= await client.findCoordinator({ key });
    return this.#coordinator;
  }
}
