import type { Filter } from '@streambus/filter';
import { batchBaseOffset } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { FoundRecord } from '../schemas/records.ts';
import { type DecodeDependencies, type LocatedRecord, visitRecords } from './decode-batches.ts';
import { type Batches, type ReadPartition, readBatches } from './read-batches.ts';

/** Options shared by all partitions of a search. */
export interface ScanOptions {
  readonly cluster: ClusterClient;
  readonly decode: DecodeDependencies;
  readonly direction: 'older' | 'newer';
  readonly filter: Filter | undefined;
  readonly limit: number;
  readonly previewBytes: number;
  /** Called when the records at an offset were deleted after the search began. */
  readonly onDeleted: ((partition: number, offset: number) => void) | undefined;
}

/** The part of a log that is read. */
export interface ScanRange {
  readonly start: number;
  readonly end: number;
  /** The next offset for `newer`, the offset after it for `older`. */
  readonly position: number;
}

/** The first read is small: a page has few records, and large records must not fill the memory. */
const firstSpan = 8;
const spanGrowth = 8;
const firstBytes = 64 * 1024;
const maxBytes = 1024 * 1024;
/** Limit on the memory of found records that have not been returned yet. */
export const maxFoundBytes = 4 * 1024 * 1024;

/** Reads one partition piece by piece, in one direction. */
export class PartitionScan {
  readonly partition: ReadPartition;
  readonly range: ScanRange;
  readonly #options: ScanOptions;
  /** Records that match, in the order of reading. */
  readonly #found: FoundRecord[] = [];
  #position: number;
  #lastTimeMs: number;
  #isDone = false;
  /** How many offsets the next piece has, when the log is read backwards. */
  #span = firstSpan;
  #bytes = firstBytes;
  scanned = 0;

  constructor(partition: ReadPartition, range: ScanRange, options: ScanOptions) {
    this.partition = partition;
    this.range = range;
    this.#options = options;
    this.#position = range.position;
    this.#lastTimeMs = options.direction === 'older' ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  }

  /** The offset at which to continue after the records that were taken. */
  get position(): number {
    const [next] = this.#found;
    if (next === undefined) return this.#position;
    return this.#options.direction === 'older' ? next.offset + 1 : next.offset;
  }

  /** The time of the next record, or the last known one before it. */
  get nextTimeMs(): number {
    return this.#found[0]?.timeMs ?? this.#lastTimeMs;
  }

  get hasFound(): boolean {
    return this.#found.length > 0;
  }

  /** Whether all of the log was read. */
  get isDone(): boolean {
    const { start } = this.range;
    return this.#isDone || (this.#options.direction === 'older' && this.#position <= start);
  }

  take(): FoundRecord | undefined {
    return this.#found.shift();
  }

  /** Reads the next piece. @throws ConsoleError */
  async advance(): Promise<void> {
    if (this.isDone) return;
    await (this.#options.direction === 'older' ? this.#readOlder() : this.#readNewer());
  }

  async #read(offset: number): Promise<Batches | undefined> {
    const { cluster, decode, onDeleted } = this.#options;
    const batches = await readBatches(cluster, decode.clock, this.partition, offset, this.#bytes);
    if (batches === undefined) onDeleted?.(this.partition.partition, offset);
    return batches;
  }

  async #readNewer(): Promise<void> {
    const { decode, limit } = this.#options;
    const batches = await this.#read(this.#position);
    this.#bytes = Math.min(4 * this.#bytes, maxBytes);
    if (batches === undefined || batches.bytes.length === 0) {
      this.#isDone = true;
      return;
    }
    const range = { partition: this.partition.partition, from: this.#position, to: Number.POSITIVE_INFINITY };
    let foundBytes = 0;
    this.#position = await visitRecords(decode, batches, range, (record) => {
      const found = this.#match(record);
      this.#lastTimeMs = record.timeMs;
      if (found === undefined) return false;
      this.#found.push(found);
      foundBytes += this.#sizeOf(found);
      return this.#found.length >= limit || foundBytes >= maxFoundBytes;
    });
  }

  async #readOlder(): Promise<void> {
    const { decode, limit, filter } = this.#options;
    const to = this.#position;
    let from = Math.max(this.range.start, to - this.#span);
    const found: FoundRecord[] = [];
    let foundBytes = 0;
    let readBytes = 0;
    let firstTimeMs: number | undefined;
    let keptFrom: number | undefined;
    for (let at = from; at < to;) {
      const batches = await this.#read(at);
      if (batches === undefined || batches.bytes.length === 0) break;
      readBytes += batches.bytes.length;
      // A search reads the whole batch now, as it would have to unpack it again for the next piece.
      if (at === from && filter !== undefined) {
        from = Math.max(this.range.start, Math.min(from, batchBaseOffset(batches.bytes)));
        at = from;
      }
      at = await visitRecords(decode, batches, { partition: this.partition.partition, from: at, to }, (record) => {
        firstTimeMs ??= record.timeMs;
        const match = this.#match(record);
        if (match === undefined) return false;
        found.push(match);
        foundBytes += this.#sizeOf(match);
        // The newest are returned first. The older ones are read again later.
        while (found.length > limit || (foundBytes > maxFoundBytes && found.length > 1)) {
          const dropped = found.shift();
          if (dropped === undefined) break;
          foundBytes -= this.#sizeOf(dropped);
          keptFrom = dropped.offset + 1;
        }
        return false;
      });
    }
    this.#found.push(...found.reverse());
    this.#position = keptFrom ?? from;
    this.#lastTimeMs = firstTimeMs ?? this.#lastTimeMs;
    this.#adapt(to - from, readBytes);
  }

  /** Increases the read size while reads return little, such as in the gaps that compaction leaves. */
  #adapt(offsets: number, readBytes: number): void {
    const fitting = readBytes === 0 ? Number.POSITIVE_INFINITY : Math.ceil((offsets * maxBytes) / readBytes);
    this.#span = Math.min(Math.max(this.#span, offsets) * spanGrowth, fitting);
    if (this.#span > 1000) this.#bytes = maxBytes;
  }

  #match(record: LocatedRecord): FoundRecord | undefined {
    const { filter, previewBytes } = this.#options;
    this.scanned++;
    return filter === undefined || filter(record) ? record.describe(previewBytes) : undefined;
  }

  #sizeOf({ size, headers }: FoundRecord): number {
    return Math.min(size, this.#options.previewBytes * (2 + headers.length)) + 200;
  }
}
