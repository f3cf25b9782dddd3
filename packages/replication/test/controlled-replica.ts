import {
  batchBaseOffset,
  createCompression,
  encodeRecordBatch,
  nextBatch,
  type RecordBatchOptions,
} from '@streambus/kafka';
import {
  type FollowerOutcome,
  type Following,
  type IsrProposal,
  type LeaderAnswer,
  type MissingRecords,
  openPartition,
  type Partition,
  type PartitionFetchAnswer,
  type PartitionFetchRequest,
  type PartitionObserver,
  type PartitionRegistration,
  type PartitionSettings,
  type ReplicaMemory,
} from '@streambus/replication';
import type { StreamBusError } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createRecordingLogger, type DiskLoss } from '@streambus/runtime/testing';
import { expect } from 'vitest';
import { mortalDisk } from './mortal-disk.ts';
import { registration } from './replicas.ts';
import { testSettings } from './settings.ts';

export const directory = '/data/orders/0';
const compression = createCompression();

/** The replica of broker 1. The test plays broker 2 and the metadata, and decides when storage operations finish. */
export class ControlledReplica {
  readonly clock = createManualClock();
  readonly logger = createRecordingLogger();
  readonly disk = createMemoryDisk({
    directories: ['/data'],
    syncsOnKill: false,
    sendsFiles: true,
    beforeOperation: ({ kind, path }) => this.before(`${kind} ${path}`),
  });
  /** The calls of the observer, without appends, syncs and proposals. */
  readonly events: string[] = [];
  readonly appendedEnds: number[] = [];
  readonly proposals: IsrProposal[] = [];
  /** The durable content of the {@link ReplicaMemory}. */
  remembered: Pick<ReplicaMemory, 'highWatermark' | 'epoch'> = { highWatermark: undefined };
  /** Delays or fails an operation such as `sync PATH`, `memory begin` or `memory lower`. */
  before: (operation: string) => Promise<void> | undefined = () => undefined;
  partition!: Partition;
  missing: MissingRecords | undefined;
  readonly #settings: PartitionSettings;
  #process = mortalDisk(this.disk);

  constructor(settings: Partial<PartitionSettings> = {}) {
    this.#settings = testSettings(settings);
  }

  async open(): Promise<this> {
    const { clock, logger } = this;
    const options = { topic: 'orders', partition: 0, brokerId: 1, directory, lagTimeMaxMs: 1000 };
    const brokers = { find: (id: number) => ({ brokerEpoch: 10 + id, incarnation: `${id}`, isActive: true }) };
    const dependencies = { disk: this.#process, clock, logger, compression, brokers, observer: this.#observer() };
    const opening = openPartition({ ...options, settings: this.#settings, memory: this.#memory() }, dependencies);
    ({ partition: this.partition, missing: this.missing } = await clock.until(opening));
    return this;
  }

  async crashAndOpen(loss: DiskLoss = 'unsynced'): Promise<Partition> {
    this.#process.kill();
    this.disk.crash(loss);
    this.#process = mortalDisk(this.disk);
    this.before = () => undefined;
    return (await this.open()).partition;
  }

  /** Suspends the matching operations until the returned function is called. */
  hold(operations: RegExp): () => Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const { before } = this;
    this.before = (operation) => (operations.test(operation) ? promise : before(operation));
    return () => {
      resolve();
      return this.clock.settle();
    };
  }

  lead(changes: Partial<PartitionRegistration> = {}): this {
    this.partition.becomeLeader(registration(changes));
    return this;
  }

  follow(leaderEpoch: number, changes: Partial<Following> = {}): this {
    this.partition.becomeFollower({ leaderEpoch, leader: 2, ...changes });
    return this;
  }

  /** Broker 2 reports its durable records. */
  report(endOffset: number, leaderEpoch = this.partition.leaderEpoch): void {
    this.partition.followerAdvanced({ brokerId: 2, brokerEpoch: 12, endOffset, logStartOffset: 0 }, leaderEpoch);
  }

  /** Responds to the replica's next fetch. */
  respond(changes: Partial<LeaderAnswer>): Promise<FollowerOutcome> {
    return this.partition.takeAnswer(this.partition.nextFetch() ?? expect.fail('no fetch'), response(changes));
  }

  take(changes: Partial<LeaderAnswer>): Promise<FollowerOutcome> {
    return this.clock.until(this.respond(changes));
  }

  async fetch(changes: Partial<PartitionFetchRequest> = {}): Promise<PartitionFetchAnswer> {
    const reader = { kind: 'consumer', readsFromFollowers: true } as const;
    const position = { currentLeaderEpoch: this.partition.leaderEpoch, fetchOffset: 0, lastFetchedEpoch: -1 };
    return this.partition.fetch({ reader, ...position, maxBytes: 1_000_000, minOneBatch: true, ...changes });
  }

  get errorCount(): number {
    return this.logger.lines.filter(({ level }) => level === 'error').length;
  }

  #observer(): PartitionObserver {
    const { events } = this;
    return {
      onAppend: (_, endOffset) => this.appendedEnds.push(endOffset),
      onIsrProposal: (_, proposal) => this.proposals.push(proposal),
      onHighWatermark: ({ highWatermark }) => events.push(`high watermark ${highWatermark}`),
      onAwaitingEligible: (_, brokerIds) => events.push(`awaiting ${brokerIds}`),
      onFollowersForgotten: (_, brokerIds) => events.push(`forgotten ${brokerIds}`),
      onTruncatedBelowHighWatermark: (_, lost) => events.push(`lost ${lost.endOffset} to ${lost.highWatermark}`),
      onWriteFailure: () => events.push('write failure'),
      onDamage: () => events.push('damage'),
    };
  }

  #memory(): ReplicaMemory {
    const remembered = () => this.remembered;
    return {
      get highWatermark() {
        return remembered().highWatermark;
      },
      get epoch() {
        return remembered().epoch;
      },
      begin: async () => {
        await this.before('memory begin');
        this.remembered = { highWatermark: 0 };
      },
      raise: (highWatermark, start) => {
        if (highWatermark <= (this.remembered.highWatermark ?? highWatermark)) return;
        this.remembered = { highWatermark, epoch: start && { ...start, endOffset: highWatermark } };
      },
      lower: async (endOffset) => {
        await this.before('memory lower');
        this.remembered = { highWatermark: endOffset === 0 ? undefined : endOffset };
      },
    };
  }
}

export function openReplica(settings?: Partial<PartitionSettings>): Promise<ControlledReplica> {
  return new ControlledReplica(settings).open();
}

export function response(changes: Partial<LeaderAnswer> = {}): LeaderAnswer {
  return { errorCode: 0, highWatermark: 0, logStartOffset: 0, ...diverging(-1, -1), records: null, ...changes };
}

export function diverging(epoch: number, endOffset: number): Pick<LeaderAnswer, 'divergingEpoch'> {
  return { divergingEpoch: { epoch, endOffset } };
}

export function batchOf(count: number, options: RecordBatchOptions = {}): Uint8Array {
  return encodeRecordBatch(
    Array.from({ length: count }, () => ({ key: 'k', value: 'v' })),
    { timestamp: 1000, ...options },
  );
}

/** A batch of one record for each leader epoch. The producer's id is the epoch, and its sequence is the offset. */
export function batches(fromOffset: number, ...epochs: number[]): Uint8Array {
  const encoded = epochs.map((epoch, index) => {
    const baseOffset = fromOffset + index;
    return batchOf(1, {
      baseOffset,
      partitionLeaderEpoch: epoch,
      producerId: epoch,
      producerEpoch: 0,
      baseSequence: baseOffset,
    });
  });
  return Buffer.concat(encoded);
}

/** The base offsets of the batches in a response, or else its error. */
export function offsetsIn(answer: PartitionFetchAnswer): number[] | string {
  if (answer.kind !== 'records') return answer.kind === 'refused' ? answer.error : answer.kind;
  const bytes = Buffer.concat(answer.chunks);
  expect(answer.sizeBytes).toBe(bytes.length);
  const offsets: number[] = [];
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) offsets.push(batchBaseOffset(bytes, at));
  return offsets;
}

/** @returns a function that returns `pending`, `resolved` or the code of the error */
export function track(promise: PromiseLike<unknown>): () => string {
  let state = 'pending';
  promise.then(
    () => {
      state = 'resolved';
    },
    ({ code }: StreamBusError) => {
      state = code;
    },
  );
  return () => state;
}
