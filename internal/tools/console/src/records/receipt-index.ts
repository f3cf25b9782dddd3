/** Offsets from `from` up to, but not including, `to`. */
export interface OffsetSpan {
  readonly from: number;
  readonly to: number;
}

/** Consecutive receipts, with the earliest and the latest timestamp of their dead letters. */
interface Block extends OffsetSpan {
  readonly minMs: number;
  readonly maxMs: number;
}

export interface IndexedReceipt {
  readonly offset: number;
  readonly size: number;
  /** The timestamps of its dead letters. */
  readonly times: readonly number[];
}

/** Reads all receipts of a span, in order, or rejects. */
type ReadSpan = (span: OffsetSpan, visit?: (receipt: IndexedReceipt) => void) => Promise<void>;

export const blockBytes = 64 * 1024;
const maxLogs = 100;

/**
 * A block range index of receipts, which never expire and would otherwise all be read for each request.
 *
 * It says only where to read. The last receipt is in no block, so every lookup fetches with its user's permissions.
 */
export class ReceiptIndex {
  /** The least recently used log is first. */
  readonly #logs = new Map<string, readonly Block[]>();

  /**
   * Reads at least the receipts of the dead letters with these timestamps.
   *
   * @param log - its `id` must change whenever its offsets may have got other records
   */
  async lookUp(log: OffsetSpan & { readonly id: string }, wanted: readonly number[], read: ReadSpan): Promise<void> {
    // Concurrent lookups each extend their own copy.
    const blocks = (this.#logs.get(log.id) ?? []).filter(({ to }) => to > log.from && to < log.to);
    for (const { from, to, minMs, maxMs } of blocks)
      if (wanted.some((time) => time >= minMs && time <= maxMs)) await read({ from: Math.max(from, log.from), to });
    let open = openBlock(blocks.at(-1)?.to ?? 0);
    await read({ from: Math.max(open.from, log.from), to: log.to }, ({ offset, size, times }) => {
      if (open.bytes >= blockBytes) {
        blocks.push({ ...open, to: offset });
        open = openBlock(offset);
      }
      open.bytes += size;
      for (const time of times) {
        if (time < open.minMs) open.minMs = time;
        if (time > open.maxMs) open.maxMs = time;
      }
    });
    this.#logs.delete(log.id);
    this.#logs.set(log.id, blocks);
    const [oldest] = this.#logs.keys();
    if (oldest !== undefined && this.#logs.size > maxLogs) this.#logs.delete(oldest);
  }
}

const openBlock = (from: number) => ({ from, bytes: 0, minMs: Infinity, maxMs: -Infinity });
