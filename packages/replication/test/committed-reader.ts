import { deepStrictEqual } from 'node:assert';
import {
  batchCompression,
  batchIsControl,
  batchIsTransactional,
  batchLastOffset,
  batchProducerId,
  decodeRecords,
  decodeTransactionMarker,
  nextBatch,
} from '@streambus/kafka';
import type { Partition, PartitionFetchAnswer } from '@streambus/replication';
import { expect } from 'vitest';
import { apply, compression, type SentRecord, sorted, textOf } from './map-reader.ts';

/** A transaction as its producer sees it. */
export interface SentTransaction {
  state: 'open' | 'committed' | 'aborted';
}

/** What was written at one offset. */
export type Sent =
  (SentRecord & { readonly kind: 'record'; readonly transaction?: SentTransaction }) | { readonly kind: 'marker' };

/** The latest value of each key, from the records below an offset that are not part of an aborted transaction. */
function committedMap(sent: readonly Sent[], endOffset: number): Map<string, string> {
  const map = new Map<string, string>();
  for (const one of sent.slice(0, endOffset)) {
    if (one.kind === 'record' && (one.transaction?.state ?? 'committed') === 'committed') apply(map, one);
  }
  return map;
}

/** Builds the map of all keys as a consumer with `isolation.level=read_committed` does: from the aborted transactions in each response, and the markers. */
export class CommittedReader {
  behindSinceMs: number;
  nextOffset = 0;
  readonly #sent: readonly Sent[];
  readonly #map = new Map<string, string>();
  #seenEndOffset = 0;

  constructor(sent: readonly Sent[], nowMs: number) {
    this.#sent = sent;
    this.behindSinceMs = nowMs;
  }

  /** Reads once from any replica. @returns whether it has read all that is stable, and compared the map */
  async step(partition: Partition, maxBytes: number): Promise<boolean> {
    if (this.nextOffset > partition.highWatermark) return false;
    const response = await partition.fetch({
      reader: { kind: 'consumer', readsFromFollowers: true, isolation: 'committed' },
      maxBytes,
      minOneBatch: true,
      currentLeaderEpoch: -1,
      fetchOffset: this.nextOffset,
      lastFetchedEpoch: -1,
    });
    if (response.kind !== 'records') throw new Error(`${response.kind} at ${this.nextOffset}`);
    const { lastStableOffset } = response;
    this.#seenEndOffset = Math.max(this.#seenEndOffset, lastStableOffset);
    this.#take(response);
    const isAtEnd = this.nextOffset >= lastStableOffset || response.chunks.length === 0;
    if (!isAtEnd || lastStableOffset < this.#seenEndOffset) return false;
    expect(sorted(this.#map)).toEqual(sorted(committedMap(this.#sent, lastStableOffset)));
    return true;
  }

  async readAll(partition: Partition): Promise<void> {
    while (!(await this.step(partition, 10_000)));
  }

  #take({ chunks, abortedTransactions = [] }: Extract<PartitionFetchAnswer, { kind: 'records' }>): void {
    const notBegun = abortedTransactions.toSorted((a, b) => a.firstOffset - b.firstOffset);
    const aborted = new Set<number>();
    const records = Buffer.concat(chunks);
    for (let at = 0; at < records.length; at = nextBatch(records, at)) {
      const lastOffset = batchLastOffset(records, at);
      const producerId = batchProducerId(records, at);
      while ((notBegun[0]?.firstOffset ?? Number.POSITIVE_INFINITY) <= lastOffset) {
        aborted.add(notBegun.shift()?.producerId ?? -1);
      }
      if (batchIsControl(records, at)) {
        const marker = decodeTransactionMarker(records.subarray(at, nextBatch(records, at)));
        if (marker?.committed === false) aborted.delete(producerId);
      } else if (!batchIsTransactional(records, at) || !aborted.has(producerId)) {
        this.#read(records, at);
      }
      this.nextOffset = lastOffset + 1;
    }
  }

  #read(records: Uint8Array, at: number): void {
    const codec = compression.loaded(batchCompression(records, at) ?? 'none');
    for (const { offset, key, value } of decodeRecords(records, at, { ...(codec && { codec }) })) {
      if (offset < this.nextOffset) continue;
      const sent = this.#sent[offset];
      if (sent?.kind !== 'record') throw new Error(`there was no record at ${offset}`);
      deepStrictEqual([offset, sent.transaction?.state ?? 'committed'], [offset, 'committed']);
      deepStrictEqual([textOf(key), textOf(value)], [sent.key, sent.value]);
      apply(this.#map, sent);
    }
  }
}
