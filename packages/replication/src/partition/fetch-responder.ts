import { encodeEmptyBatch } from '@streambus/kafka';
import type { Log } from '@streambus/log';
import { reportIfProgrammingError } from '@streambus/runtime';
import { PartitionError } from '../errors/partition-error.ts';
import { decideFetch, type FetchedReplica, type ReplicaRole } from '../fetch/fetch-rules.ts';
import type {
  FetchErrorName,
  FetchReader,
  PartitionFetchAnswer,
  PartitionFetchRequest,
  ReadableEnds,
} from '../fetch/partition-fetch.ts';
import { maxSpan } from '../records/max-span.ts';
import type { PartitionRead, PartitionReader } from '../records/partition-reader.ts';
import type { RemoteLog } from '../remote/remote-log.ts';
import type { AbortedTransactions } from '../state/aborted-transactions.ts';
import type { PartitionState } from '../state/partition-state.ts';
import { orderAbortedTransactions } from './order-aborted-transactions.ts';
import type { ReplicaRoleDriver } from './replica-role.ts';

export interface FetchResponderDependencies {
  /** Topic and partition, for messages. */
  readonly name: string;
  readonly log: Log;
  readonly partitionState: PartitionState;
  readonly role: ReplicaRoleDriver;
  readonly reader: PartitionReader;
  readonly remote: RemoteLog;
}

/** Serves the fetches of consumers and followers, and reports the progress of followers to the leader state. */
export class FetchResponder implements FetchedReplica {
  readonly #parts: FetchResponderDependencies;

  constructor(parts: FetchResponderDependencies) {
    this.#parts = parts;
  }

  get name(): string {
    return this.#parts.name;
  }

  get role(): ReplicaRole {
    return this.#parts.role.role;
  }

  get leaderEpoch(): number {
    return this.#parts.role.knownEpoch;
  }

  get logStartOffset(): number {
    return this.#parts.log.startOffset;
  }

  /** Later records can be dropped within this leader epoch, and no reader could detect that. */
  get readableEndOffset(): number {
    return this.#parts.log.replicableEndOffset;
  }

  get highWatermark(): number {
    return this.#parts.role.highWatermark;
  }

  get lastStableOffset(): number {
    const { highWatermark, logStartOffset } = this;
    // The first records of an open transaction may have been deleted.
    return Math.max(this.#parts.partitionState.transactions.stableEndOffset(highWatermark), logStartOffset);
  }

  get lastEpoch(): number {
    return this.#parts.partitionState.epochs.latest;
  }

  isReplica(brokerId: number): boolean {
    return this.#parts.role.leaderState?.isReplica(brokerId) ?? false;
  }

  epochEndOffset(epoch: number): { readonly epoch: number; readonly endOffset: number } | undefined {
    const { epochs } = this.#parts.partitionState;
    const endOffset = this.readableEndOffset;
    const leadsIn = this.#parts.role.leaderState?.leaderEpoch ?? -1;
    if (epoch < 0) return undefined;
    if (epoch <= epochs.latest || epoch > leadsIn) return epochs.endOffsetFor(epoch, endOffset);
    // No leader wrote records in this epoch or a later one, so the epoch ends with the log, and a follower at that
    // offset does not truncate.
    const isCurrent = epoch === leadsIn || epochs.latest < 0;
    return { epoch: isCurrent ? epoch : epochs.latest, endOffset };
  }

  respond(request: PartitionFetchRequest): PartitionFetchAnswer | Promise<PartitionFetchAnswer> {
    const { reader, fetchOffset, maxBytes, minOneBatch, toSend = false } = request;
    // Followers never read from the remote storage.
    const isOld = reader.kind === 'consumer' && this.#parts.remote.has(fetchOffset);
    const decision = decideFetch(this, request, isOld ? fetchOffset : undefined);
    if (decision.kind !== 'read') return { ...decision, ...this.#endsFor(reader) };
    if (isOld) return this.#readOld(request, decision.endOffset);
    if (reader.kind === 'follower' && reader.reportsProgress !== false) {
      const { brokerId, brokerEpoch, logStartOffset } = reader;
      this.#parts.role.fetched({ brokerId, brokerEpoch, endOffset: fetchOffset, logStartOffset });
    }
    const wish = { fromOffset: fetchOffset, endOffset: decision.endOffset, maxBytes, minOneBatch, toSend };
    try {
      const read =
        reader.kind === 'follower' ? this.#parts.reader.readCopies(wish) : this.#parts.reader.readRecords(wish);
      return read instanceof Promise ? this.#respondAfterRead(request, read) : this.#records(request, read);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return this.#refusal(request, thrown);
    }
  }

  async #respondAfterRead(request: PartitionFetchRequest, read: Promise<PartitionRead>): Promise<PartitionFetchAnswer> {
    const epoch = this.leaderEpoch;
    const { trimmedOffset } = this.#aborted;
    try {
      const records = await read;
      // The aborted transactions of these records may have been forgotten together with the start of the log.
      const isForgotten =
        readsCommitted(request) && this.#aborted.trimmedOffset > Math.max(trimmedOffset, request.fetchOffset);
      if (this.leaderEpoch === epoch && !isForgotten) return this.#records(request, records);
      records.stored?.release();
      if (this.leaderEpoch === epoch) return this.respond(request);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The records may have been removed from the local disk during the read, because the remote storage has them.
      const isOld = request.reader.kind === 'consumer' && this.#parts.remote.has(request.fetchOffset);
      return isOld ? this.respond(request) : this.#refusal(request, thrown);
    }
    // The records may have been truncated during the read.
    const message = `${this.name} has got another leader epoch during the fetch`;
    return { kind: 'refused', error: 'NOT_LEADER_OR_FOLLOWER', message, ...this.#endsFor(request.reader) };
  }

  /** Reads records that exist only in the remote storage. */
  async #readOld(request: PartitionFetchRequest, endOffset: number): Promise<PartitionFetchAnswer> {
    const { reader, fetchOffset: fromOffset, maxBytes, minOneBatch } = request;
    const isolation = reader.kind === 'consumer' ? reader.isolation : undefined;
    try {
      const found = await this.#parts.remote.read({ fromOffset, endOffset, maxBytes, minOneBatch, isolation });
      // Compaction may have removed all remote records between this offset and the start of the local log.
      const isBehind = found?.sizeBytes === 0 && found.nextOffset > fromOffset;
      if (isBehind) {
        const local = await this.respond({ ...request, fetchOffset: found.nextOffset });
        return this.#coverFinalGap(request, local, found.nextOffset);
      }
      const { chunks, sizeBytes, aborted } = found ?? { chunks: [], sizeBytes: 0, aborted: [] };
      const response = { kind: 'records' as const, chunks, sizeBytes, isLate: found === undefined };
      const abortedTransactions = orderAbortedTransactions(aborted, this.#parts.log.format, chunks);
      return { ...response, ...this.#endsFor(reader), ...(readsCommitted(request) && { abortedTransactions }) };
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return this.#refusal(request, thrown);
    }
  }

  #records(request: PartitionFetchRequest, read: PartitionRead): PartitionFetchAnswer | Promise<PartitionFetchAnswer> {
    const { chunks, stored, sizeBytes, nextOffset } = read;
    const { highWatermark, lastStableOffset, logStartOffset } = this.#endsFor(request.reader);
    const inMemory = { kind: 'records' as const, chunks, sizeBytes, highWatermark, lastStableOffset, logStartOffset };
    const response = stored === undefined ? inMemory : { ...inMemory, stored };
    if (!readsCommitted(request)) return this.#coverFinalGap(request, response, nextOffset);
    const aborted = this.#aborted.between(request.fetchOffset, nextOffset);
    if (stored !== undefined && aborted.length > 1) {
      // The batches must be read, because they determine the order of the aborted transactions.
      stored.release();
      return this.respond({ ...request, toSend: false });
    }
    const abortedTransactions = orderAbortedTransactions(aborted, this.#parts.log.format, chunks);
    return this.#coverFinalGap(request, { ...response, abortedTransactions }, nextOffset);
  }

  /**
   * A read skips empty batches. If no record follows them, a consumer would never reach the end offset, so it gets one
   * empty batch. Kafka keeps the last batch of a compacted range for the same reason.
   *
   * @param nextOffset - where the read has ended
   */
  #coverFinalGap(
    request: PartitionFetchRequest,
    response: PartitionFetchAnswer,
    nextOffset: number,
  ): PartitionFetchAnswer {
    if (response.kind !== 'records' || response.sizeBytes > 0 || nextOffset <= request.fetchOffset) return response;
    if (nextOffset < (readsCommitted(request) ? response.lastStableOffset : response.highWatermark)) return response;
    const lastOffset = nextOffset - 1;
    const batch = encodeEmptyBatch({
      firstOffset: Math.max(request.fetchOffset, nextOffset - maxSpan),
      lastOffset,
      // The consumer validates its new position with this epoch (KIP-320).
      partitionLeaderEpoch: this.#parts.partitionState.epochs.epochOf(lastOffset),
    });
    return { ...response, chunks: [batch], sizeBytes: batch.length, isGap: true };
  }

  #refusal({ reader }: PartitionFetchRequest, thrown: unknown): PartitionFetchAnswer {
    if (!(thrown instanceof PartitionError)) throw thrown;
    return { kind: 'refused', error: errorNameOf(thrown), message: thrown.message, ...this.#endsFor(reader) };
  }

  get #aborted(): AbortedTransactions {
    return this.#parts.partitionState.transactions.aborted;
  }

  #endsFor({ kind }: FetchReader): ReadableEnds {
    const { highWatermark, lastStableOffset } = this;
    const logStartOffset = kind === 'consumer' ? this.#parts.remote.startOffset : this.logStartOffset;
    return { highWatermark, lastStableOffset, logStartOffset };
  }
}

function readsCommitted({ reader }: PartitionFetchRequest): boolean {
  return reader.kind === 'consumer' && reader.isolation === 'committed';
}

function errorNameOf({ code }: PartitionError): FetchErrorName {
  if (code === 'PARTITION_OFFSET_OUT_OF_RANGE') return 'OFFSET_OUT_OF_RANGE';
  return code === 'PARTITION_CLOSED' ? 'NOT_LEADER_OR_FOLLOWER' : 'KAFKA_STORAGE_ERROR';
}
