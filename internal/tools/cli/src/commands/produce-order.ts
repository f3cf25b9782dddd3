import { type Clock, fallbackTo, type Timer } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import type { OutgoingRecord } from '../client/record-sender.ts';
import { OffsetOrder } from '../records/offset-order.ts';
import { bytesOf, type RecordContent } from '../records/record.ts';

type OnRecord = (record: OutgoingRecord) => Promise<void> | void;

/** Reads an input from its beginning. It ends early when `onRecord` aborts `done`. */
export type ReadInput = (onRecord: OnRecord, done?: AbortSignal) => Promise<void>;

/** The memory for records that wait to be sent in reverse. A larger file is read several times; a pipe is refused. */
const maxHeldBytes = 256 * 1024 * 1024;
/** What the objects of a record take in memory, beyond its content. */
const objectBytes = 600;
/** A pipe may be endless, so its first records wait only this long for one that shows the direction. */
const maxHoldMs = 1000;

function heldBytesOf(record: RecordContent): number {
  return bytesOf(record) + objectBytes * (1 + record.headers.length);
}

/** The order of a file, which is known after the file has been read once. */
export class FileOrder extends OffsetOrder {
  readonly #maxBytes: number;
  /** The number of the first record of each part that fits into memory. */
  readonly #partStarts = [0];
  #partBytes = 0;
  #count = 0;

  constructor(maxBytes: number = maxHeldBytes) {
    super();
    this.#maxBytes = maxBytes;
  }

  override add(record: RecordContent): void {
    super.add(record);
    if (this.#partBytes >= this.#maxBytes) {
      this.#partStarts.push(this.#count);
      this.#partBytes = 0;
    }
    this.#partBytes += heldBytesOf(record);
    this.#count++;
  }

  /** Sends the records from the last to the first. */
  async sendReversed(read: ReadInput, send: OnRecord, stop: AbortSignal): Promise<void> {
    let end = this.#count;
    for (const start of this.#partStarts.toReversed()) {
      const part: OutgoingRecord[] = [];
      const done = new AbortController();
      let index = 0;
      await read((record) => {
        if (index >= start && index < end) part.push(record);
        if (++index === end) done.abort();
      }, done.signal);
      for (const record of part.reverse()) if (!stop.aborted) await send(record);
      end = start;
    }
  }
}

export interface PipeOrderOptions {
  readonly clock: Clock;
  /** Whether the input may pause for a long time. A file on stdin does not. */
  readonly isLive: boolean;
  /** Is called before the first record is sent in reverse. */
  readonly onReversed: () => void;
  /** Is called once, before the first record that is sent after one with a higher offset. */
  readonly onDisorder: () => void;
  readonly maxBytes?: number;
}

/** Sends the records of a pipe as they arrive, unless they are newest first: then it sends all of them in reverse. */
export async function sendPipeInOrder(read: ReadInput, send: OnRecord, options: PipeOrderOptions): Promise<void> {
  const { clock, isLive, onReversed, onDisorder, maxBytes = maxHeldBytes } = options;
  const order = new OffsetOrder();
  /** Undefined once records are passed on as they arrive. */
  let held: OutgoingRecord[] | undefined = [];
  let heldBytes = 0;
  let isReported = false;
  let timer: Timer | undefined;
  let released: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    const records = held ?? [];
    held = undefined;
    for (const record of records) await send(record);
  };
  const releaseIfUnknown = (): void => {
    if (order.direction !== 'unknown') return;
    released = release();
    // The next record or the end of the input reports the error.
    released.catch(fallbackTo(undefined));
  };
  const onRecord: OnRecord = async (record) => {
    if (released !== undefined) await released;
    order.add(record);
    const { direction } = order;
    const mayBeReversed = direction === 'newestFirst' || (direction === 'unknown' && record.origin !== undefined);
    if (held !== undefined && mayBeReversed) {
      held.push(record);
      heldBytes += heldBytesOf(record);
      if (isLive) timer ??= clock.setTimer(maxHoldMs, releaseIfUnknown);
      if (heldBytes <= maxBytes) return;
      if (direction === 'unknown') return release();
      throw new CliError('CLI_FAILED', 'the input is newest first, and too large to reverse; pass it as a file');
    }
    if (!isReported && (direction === 'newestFirst' || direction === 'mixed')) {
      isReported = true;
      onDisorder();
    }
    if (held !== undefined) await release();
    return send(record);
  };
  try {
    await read(onRecord);
  } catch (thrown) {
    // The lines before a wrong one are sent, but not the newer records of an export without the older ones.
    await (order.direction === 'unknown' ? (released ?? release()) : undefined);
    throw thrown;
  } finally {
    timer?.cancel();
  }
  if (held !== undefined && order.direction === 'newestFirst') {
    onReversed();
    held.reverse();
  }
  await (released ?? release());
}
