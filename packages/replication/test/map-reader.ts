import { deepStrictEqual } from 'node:assert';
import {
  batchCompression,
  batchLastOffset,
  compressionTypes,
  createCompression,
  decodeRecords,
  nextBatch,
} from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { expect } from 'vitest';

/** A record as it was sent; its offset is its place among all. */
export interface SentRecord {
  readonly key: string;
  /** Null: a tombstone. */
  readonly value: string | null;
}

/** Every compression, loaded. */
export const compression = createCompression();
for (const type of compressionTypes) await compression.load(type);

/** The state of a reader that has read everything below an offset. */
export function mapAt(sent: readonly SentRecord[], endOffset: number): Map<string, string> {
  const map = new Map<string, string>();
  for (const record of sent.slice(0, endOffset)) apply(map, record);
  return map;
}

/** A reader that builds the map of all keys by reading from the start, a little at a time, from whichever replica. */
export class MapReader {
  /** Since when it has been behind. */
  behindSinceMs: number;
  nextOffset = 0;
  readonly #sent: readonly SentRecord[];
  readonly #map = new Map<string, string>();
  #seenEndOffset = 0;

  constructor(sent: readonly SentRecord[], nowMs: number) {
    this.#sent = sent;
    this.behindSinceMs = nowMs;
  }

  /**
   * Reads on, some bytes at most, and holds each record against what was sent; at the high watermark, the map too.
   *
   * @returns whether it has come there
   */
  async step(partition: Partition, maxBytes: number): Promise<boolean> {
    const endOffset = partition.highWatermark;
    // A follower may know less than another replica, where what comes later has removed what came before.
    this.#seenEndOffset = Math.max(this.#seenEndOffset, endOffset);
    if (this.nextOffset > endOffset) return false;
    const { chunks } = await partition.read({ fromOffset: this.nextOffset, maxBytes, minOneBatch: true });
    for (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) this.#take(chunk, at);
    }
    if (this.nextOffset < endOffset) {
      expect(chunks.length).toBeGreaterThan(0);
      return false;
    }
    if (endOffset < this.#seenEndOffset) return false;
    expect(sorted(this.#map)).toEqual(sorted(mapAt(this.#sent, endOffset)));
    return true;
  }

  async readAll(partition: Partition): Promise<void> {
    while (!(await this.step(partition, 10_000)));
  }

  #take(chunk: Uint8Array, at: number): void {
    const codec = compression.loaded(batchCompression(chunk, at) ?? 'none');
    for (const { offset, key, value } of decodeRecords(chunk, at, { ...(codec && { codec }) })) {
      if (offset < this.nextOffset) continue;
      const record = { key: textOf(key) ?? '', value: textOf(value) };
      deepStrictEqual(record, this.#sent[offset]);
      apply(this.#map, record);
    }
    this.nextOffset = batchLastOffset(chunk, at) + 1;
  }
}

/** Applies a record to the map of all keys. */
export function apply(map: Map<string, string>, { key, value }: SentRecord): void {
  if (value === null) map.delete(key);
  else map.set(key, value);
}

/** The entries by key, for comparisons. */
export function sorted(map: Map<string, string>): unknown {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1));
}

export function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}
