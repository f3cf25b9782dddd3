import type { EpochStart, ReplicaMemory } from '@streambus/replication';
import {
  type Clock,
  createTurns,
  type Deferred,
  type Disk,
  DiskError,
  type DiskFile,
  delay,
  type Logger,
  mapInTurns,
  partitionKey,
  readWholeFile,
  replaceFile,
  reportIfProgrammingError,
  type Timer,
  toError,
  withDeadline,
} from '@streambus/runtime';

export interface HighWatermarksDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A replica that is known to have had records. */
export interface KnownReplica {
  readonly topicId: string;
  readonly partition: number;
  /** A lower bound. */
  readonly highWatermark: number;
}

interface Entry {
  readonly key: string;
  highWatermark: number;
  /** Leader epoch of the last record below the high watermark, if it is known. */
  epoch: EpochStart | undefined;
  /** `risen`: it waits to be saved. `replaced`: the replica has another entry now, or none. */
  state: 'saved' | 'risen' | 'replaced';
}

interface EntryTable {
  get(key: string): Entry | undefined;
  set(key: string, highWatermark: number | undefined): Promise<void>;
  raise(entry: Entry, highWatermark: number, epoch: EpochStart | undefined): void;
}

/** One replica's view of the file. */
class SavedReplica implements ReplicaMemory {
  readonly #key: string;
  readonly #table: EntryTable;
  /** Kept, because the high watermark rises with every batch. */
  #entry: Entry | undefined;

  constructor(key: string, table: EntryTable) {
    this.#key = key;
    this.#table = table;
  }

  get highWatermark(): number | undefined {
    return this.#table.get(this.#key)?.highWatermark;
  }

  get epoch(): ReplicaMemory['epoch'] {
    const found = this.#table.get(this.#key);
    return found?.epoch && { ...found.epoch, endOffset: found.highWatermark };
  }

  begin(): Promise<void> {
    return this.#table.set(this.#key, 0);
  }

  raise(highWatermark: number, epoch?: EpochStart): void {
    if (this.#entry === undefined || this.#entry.state === 'replaced') this.#entry = this.#table.get(this.#key);
    if (this.#entry !== undefined) this.#table.raise(this.#entry, highWatermark, epoch);
  }

  lower(endOffset: number): Promise<void> {
    return this.#table.set(this.#key, endOffset === 0 ? undefined : endOffset);
  }
}

interface Pending {
  readonly text: string;
  /** Undefined where no operation waits for the write. */
  readonly written: Deferred<void> | undefined;
}

const header = 'streambus high watermarks 1\n';
const lineFeed = 0x0a;

/**
 * The interval between writes and the high watermarks per write limit the file to a few hundred kilobytes per second.
 */
const saveEveryMs = 100;
const savedAtOnce = 1000;

/** Interval of syncs. One sync covers all replicas. */
const syncEveryMs = 1000;
const retryAfterMs = 1000;

/** Maximum time that deleting a replica's files waits for its entry to be removed from this file. */
const forgottenWithinMs = 1000;

/** The file is rewritten once it exceeds both this size and four times the size of its live entries. */
const minRewriteBytes = 1024 * 1024;

/**
 * High watermarks of all replicas of this broker, saved every 100 ms in one file of the data directory. A replica with
 * fewer records has lost some, even if its whole directory is missing.
 *
 * The file has lines `TOPIC_ID/PARTITION HIGH_WATERMARK`, with `-` for a replica without records. A later line replaces
 * an earlier one, and an incomplete last line is ignored. A line `TOPIC_ID/PARTITION epoch LEADER_EPOCH START_OFFSET`
 * may follow: this epoch wrote the records from the start offset to the high watermark of the line before. Older
 * versions ignore it.
 *
 * The first line of a replica is synced before one of its records is acknowledged. Higher high watermarks are synced
 * once a second: after a power failure the file may have older ones, which are lower bounds.
 */
export class HighWatermarks {
  readonly #file: string;
  readonly #dependencies: HighWatermarksDependencies;
  readonly #entries = new Map<string, Entry>();
  readonly #table: EntryTable = {
    get: (key) => this.#entries.get(key),
    set: (key, highWatermark) => this.#set(key, highWatermark),
    raise: (entry, highWatermark, epoch) => this.#raise(entry, highWatermark, epoch),
  };
  /** Oldest first. */
  readonly #risen: Entry[] = [];
  #pending: Pending[] = [];
  #writing: Promise<void> | undefined;
  #handle: DiskFile | undefined;
  #sizeBytes = 0;
  #timer: Timer | undefined;
  #syncTimer: Timer | undefined;
  #isClosed = false;

  private constructor(file: string, dependencies: HighWatermarksDependencies) {
    this.#file = file;
    this.#dependencies = dependencies;
  }

  /**
   * Reads the file of an earlier process. If it is missing or invalid, it is replaced by one with the `known` replicas.
   * All others count as complete as they are found.
   *
   * @param isValid - whether the earlier process maintained the file
   * @throws DiskError
   */
  static async open(
    file: string,
    isValid: boolean,
    dependencies: HighWatermarksDependencies,
    known: Iterable<KnownReplica> = [],
  ): Promise<HighWatermarks> {
    const opened = new HighWatermarks(file, dependencies);
    const content = isValid ? await readHighWatermarksFile(dependencies, file) : undefined;
    if (content !== undefined) await opened.#read(content);
    else await opened.#replaceWith(known);
    return opened;
  }

  /** The saved high watermark of one replica. */
  of(topicId: string, partition: number): ReplicaMemory {
    return new SavedReplica(partitionKey(topicId, partition), this.#table);
  }

  /** Removes replicas of deleted topics. */
  retain(isKnown: (topicId: string) => boolean): void {
    for (const key of this.#entries.keys()) if (!isKnown(key.slice(0, key.indexOf('/')))) this.#replace(key, undefined);
  }

  /**
   * Removes replicas whose records are no longer expected. Call it before their files are deleted: a stale high
   * watermark would make a replica that is moved back appear to have lost records. Resolves when this is durable, or
   * after a second, because on a full disk only the deletion frees space.
   */
  async forget(isGone: (topicId: string, partition: number) => boolean): Promise<void> {
    const turns = createTurns(this.#dependencies.clock);
    const forgotten: Promise<void>[] = [];
    for (const key of this.#entries.keys()) {
      if (turns.isOver()) await turns.next();
      const [topicId = '', partition] = key.split('/');
      if (isGone(topicId, Number(partition))) forgotten.push(this.#set(key, undefined));
    }
    if (forgotten.length === 0) return;
    await withDeadline(Promise.all(forgotten), { clock: this.#dependencies.clock, timeoutMs: forgottenWithinMs });
  }

  /** Saves pending high watermarks and closes the file. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#syncTimer?.cancel();
    this.#saveRisen(this.#risen.length);
    while (this.#writing !== undefined) await this.#writing;
    await this.#handle?.close();
    this.#handle = undefined;
  }

  #replaceWith(known: Iterable<KnownReplica>): Promise<void> {
    for (const { topicId, partition, highWatermark } of known)
      this.#replace(partitionKey(topicId, partition), highWatermark);
    return this.#rewrite();
  }

  async #read(content: Uint8Array): Promise<void> {
    this.#sizeBytes = content.lastIndexOf(lineFeed) + 1;
    const text = new TextDecoder().decode(content.subarray(0, this.#sizeBytes));
    const turns = createTurns(this.#dependencies.clock);
    for (const line of text.slice(header.length).split('\n')) {
      if (turns.isOver()) await turns.next();
      const [, key, value] = /^([0-9a-f-]{36}\/\d+) (\d+|-|epoch \d+ \d+)$/.exec(line) ?? [];
      if (key === undefined || value === undefined) continue;
      if (value.startsWith('epoch')) this.#readEpoch(key, value);
      else this.#replace(key, value === '-' ? undefined : Number(value));
    }
    await this.#syncInherited();
  }

  /**
   * A killed process may have removed or lowered an entry without a sync. Its records are deleted without another write
   * here, so the old entry would report them as lost after a power failure. A full disk must not prevent the start.
   */
  async #syncInherited(): Promise<void> {
    const { disk, logger } = this.#dependencies;
    try {
      const file = await disk.open(this.#file, 'write');
      await file.sync().finally(() => file.close());
    } catch (thrown) {
      if (!(thrown instanceof DiskError)) throw thrown;
      logger.warn({ err: thrown, file: this.#file }, 'cannot sync the saved high watermarks; check the disk');
    }
  }

  #readEpoch(key: string, value: string): void {
    const entry = this.#entries.get(key);
    const [epoch, startOffset] = value.split(' ').slice(1).map(Number);
    if (entry === undefined || epoch === undefined || startOffset === undefined) return;
    entry.epoch = { epoch, startOffset };
  }

  #replace(key: string, highWatermark: number | undefined): void {
    const old = this.#entries.get(key);
    if (old !== undefined) old.state = 'replaced';
    if (highWatermark === undefined) this.#entries.delete(key);
    else this.#entries.set(key, { key, highWatermark, epoch: undefined, state: 'saved' });
  }

  #raise(entry: Entry, highWatermark: number, epoch: EpochStart | undefined): void {
    if (entry.highWatermark > highWatermark) return;
    // Files of older versions have no epochs.
    if (entry.highWatermark === highWatermark && (entry.epoch !== undefined || epoch === undefined)) return;
    entry.highWatermark = highWatermark;
    entry.epoch = epoch;
    if (entry.state === 'risen') return;
    entry.state = 'risen';
    this.#risen.push(entry);
    if (this.#timer === undefined && !this.#isClosed) this.#saveLater();
  }

  #saveLater(): void {
    this.#timer = this.#dependencies.clock.setTimer(saveEveryMs, () => {
      this.#timer = undefined;
      this.#saveRisen(savedAtOnce);
      if (this.#risen.length > 0) this.#saveLater();
    });
  }

  /** @param highWatermark - undefined for a replica whose last records are about to be deleted */
  #set(key: string, highWatermark: number | undefined): Promise<void> {
    this.#replace(key, highWatermark);
    const written = Promise.withResolvers<void>();
    this.#pending.push({ text: this.#lineOf(key), written });
    this.#start();
    return written.promise;
  }

  /** Saves the high watermarks that have waited longest. */
  #saveRisen(count: number): void {
    const risen = this.#risen.splice(0, count).filter(({ state }) => state === 'risen');
    if (risen.length === 0) return;
    for (const entry of risen) entry.state = 'saved';
    this.#pending.push({ text: risen.map(linesOf).join(''), written: undefined });
    this.#start();
    if (!this.#isClosed) this.#syncTimer ??= this.#dependencies.clock.setTimer(syncEveryMs, () => this.#sync());
  }

  /** Syncs the file. A write with a waiting operation ends with a sync, so an empty one is enough. */
  #sync(): void {
    this.#syncTimer = undefined;
    const written = Promise.withResolvers<void>();
    written.promise.catch(() => {});
    this.#pending.push({ text: '', written });
    this.#start();
  }

  #lineOf(key: string): string {
    const entry = this.#entries.get(key);
    return entry === undefined ? `${key} -\n` : linesOf(entry);
  }

  #start(): void {
    this.#writing ??= this.#writeAll().finally(() => {
      this.#writing = undefined;
      if (this.#pending.length > 0) this.#start();
    });
  }

  async #writeAll(): Promise<void> {
    const { clock, logger } = this.#dependencies;
    let failures = 0;
    while (this.#pending.length > 0) {
      const pending = this.#pending;
      this.#pending = [];
      try {
        await this.#write(pending);
        for (const { written } of pending) written?.resolve();
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        this.#pending = [...pending, ...this.#pending];
        if (this.#isClosed) return this.#giveUp(toError(thrown));
        if (failures === 0) {
          const consequence = 'new partitions cannot acknowledge records until this succeeds; check the disk';
          logger.error({ err: toError(thrown), file: this.#file }, `cannot save high watermarks: ${consequence}`);
        }
        failures += 1;
        await delay(clock, retryAfterMs);
      }
    }
  }

  #giveUp(error: Error): void {
    for (const { written } of this.#pending.splice(0)) written?.reject(error);
  }

  async #write(pending: readonly Pending[]): Promise<void> {
    if (this.#isMostlyOld) return this.#rewrite();
    this.#handle ??= await this.#dependencies.disk.open(this.#file, 'write');
    const encoder = new TextEncoder();
    const chunks = pending.map(({ text }) => encoder.encode(text));
    // Overwrites the remains of a failed write.
    await this.#handle.write(chunks, this.#sizeBytes);
    if (pending.some(({ written }) => written !== undefined)) await this.#handle.sync();
    this.#sizeBytes += chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  }

  get #isMostlyOld(): boolean {
    const lineBytes = 120;
    return this.#sizeBytes > Math.max(minRewriteBytes, 4 * lineBytes * this.#entries.size);
  }

  /** Replaces the file. The entries include all pending writes; later ones are appended again. */
  async #rewrite(): Promise<void> {
    const lines = await mapInTurns(this.#dependencies.clock, [...this.#entries.keys()], (key) => this.#lineOf(key));
    const bytes = new TextEncoder().encode(`${header}${lines.join('')}`);
    await this.#handle?.close();
    this.#handle = undefined;
    await replaceFile(this.#dependencies.disk, this.#file, bytes);
    this.#sizeBytes = bytes.length;
  }
}

function linesOf({ key, highWatermark, epoch }: Entry): string {
  const line = `${key} ${highWatermark}\n`;
  return epoch === undefined ? line : `${line}${key} epoch ${epoch.epoch} ${epoch.startOffset}\n`;
}

/** @returns undefined if the file is missing or has another format */
export async function readHighWatermarksFile(
  { disk, logger }: HighWatermarksDependencies,
  file: string,
): Promise<Uint8Array | undefined> {
  const consequence = 'partitions with missing files are treated as new';
  try {
    const content = await readWholeFile(disk, file);
    if (new TextDecoder().decode(content.subarray(0, content.indexOf(lineFeed) + 1)) === header) return content;
    logger.warn({ file, reason: 'its first line is damaged' }, `cannot read saved high watermarks: ${consequence}`);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof DiskError)) throw thrown;
    if (thrown.code === 'DISK_NOT_FOUND') return undefined;
    const message = `${thrown.message}. Repair that and start again, or remove ${file}: then ${consequence}`;
    throw new DiskError(thrown.code, message, { cause: thrown });
  }
}
