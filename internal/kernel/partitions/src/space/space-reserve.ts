import {
  type Clock,
  type Disk,
  type DiskFile,
  fallbackTo,
  type Logger,
  parentDirectory,
  type Random,
  reportIfProgrammingError,
  SerialQueue,
} from '@streambus/runtime';
import { SpareInodes } from './spare-inodes.ts';

/** The file grows and shrinks by multiples of this size, which is a multiple of every usual block size. */
const unitBytes = 64 * 1024;
/** A release waits for a running growth, so that must be short. */
const maxGrowthBytes = 4 * 1024 * 1024;
/** Space is released in small parts, because the program that has filled the disk may take whatever is free. */
const partsPerReserve = 16;
/** Free space does not show a disk quota, so the reserve must not take back at once what it has released. */
const restoreAfterMs = 10_000;

/**
 * Who needs space. Acknowledged records whose writes to segments were `delayed` have a part of their own. Of the rest,
 * they and other writes of partitions get half, so that they cannot use up the space of the metadata.
 */
export type ReserveUser = 'metadata' | 'delayed' | 'partitions';

export interface SpaceReserveDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** A file in the data directory that holds space for the time when the disk is full. */
export class SpaceReserve {
  /** Called when a write has found the disk full. */
  onDiskFull: () => void = () => {};
  readonly #path: string;
  readonly #dependencies: SpaceReserveDependencies;
  readonly #changes = new SerialQueue();
  readonly #inodes: SpareInodes;
  #isLoaded = false;
  #sizeBytes = 0;
  /** The length of the file's beginning that an earlier process has written. */
  #inheritedBytes = 0;
  /** The largest size that the file has had. */
  #peakBytes = 0;
  /** The part of {@link #peakBytes} for delayed writes, and how much they have been given. */
  #delayBytes = 0;
  #releasedDelayBytes = 0;
  #releasedMs = Number.NEGATIVE_INFINITY;
  #failedMs = Number.NEGATIVE_INFINITY;
  /** Writes that fail together share one release. */
  readonly #releases: Partial<Record<ReserveUser, Promise<boolean> | undefined>> = {};

  constructor(dataDir: string, dependencies: SpaceReserveDependencies) {
    this.#path = `${dataDir}/reserve`;
    this.#dependencies = dependencies;
    this.#inodes = new SpareInodes(dependencies.disk, dataDir);
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Bytes that were released and are not restored yet. */
  get releasedBytes(): number {
    return this.#peakBytes - this.#sizeBytes;
  }

  /** The space that is there for delayed writes. It is 0 from a release until the reserve is restored. */
  get delayBytes(): number {
    return this.releasedBytes > 0 ? 0 : this.#delayBytes;
  }

  /** The monotonic time at which a write has last failed because the reserve had nothing left for it. */
  get failedMs(): number {
    return this.#failedMs;
  }

  /** Reads the size of the file that an earlier process has left. */
  load(): Promise<void> {
    this.#isLoaded = true;
    return this.#changes.run(async () => {
      await this.#readSize();
      this.#inheritedBytes = roundDown(this.#sizeBytes);
    });
  }

  /** Frees a part of the reserve after a write has found the disk full. @returns whether to try the write again */
  release(user: ReserveUser): Promise<boolean> {
    this.onDiskFull();
    this.#releases[user] ??= this.#changes
      .run(() => this.#release(user))
      .catch(fallbackTo(false))
      .then((isReleased) => {
        if (!isReleased) this.#failedMs = this.#dependencies.clock.monotonicMs();
        return isReleased;
      })
      .finally(() => {
        this.#releases[user] = undefined;
      });
    return this.#releases[user];
  }

  /**
   * Grows the file toward a size, restores what was released, and rewrites what an earlier process has left.
   *
   * @param spareBytes - the most that it may take now
   * @param delayBytes - the part for delayed writes, in addition to `wantedBytes`
   * @returns whether it has written anything
   */
  grow(wantedBytes: number, spareBytes: number, delayBytes = 0): Promise<boolean> {
    return this.#changes.run(async () => {
      // An operator may have deleted the file, and no write must be delayed for space that is gone.
      await this.#readSize().catch(fallbackTo(undefined));
      if (this.#dependencies.clock.monotonicMs() - this.#releasedMs < restoreAfterMs) return false;
      if (this.releasedBytes <= 0) this.#releasedDelayBytes = 0;
      // The part never shrinks, because writes may have been delayed for it.
      this.#delayBytes = Math.max(
        this.#delayBytes,
        roundDown(Math.min(delayBytes, this.#peakBytes - roundDown(wantedBytes))),
      );
      const totalBytes = wantedBytes + Math.max(roundDown(delayBytes), this.#delayBytes);
      const missingBytes = (): number => Math.max(totalBytes, this.#peakBytes) - this.#sizeBytes;
      const growthBytes = (): number => roundDown(Math.min(missingBytes(), spareBytes, maxGrowthBytes));
      const renewalBytes = (): number => roundDown(Math.min(this.#inheritedBytes, spareBytes, maxGrowthBytes));
      // Beside the growth, so that the data directory gets both entries during the start.
      const filling = spareBytes > 0 ? this.#inodes.fill().catch(reportIfProgrammingError) : undefined;
      try {
        if (growthBytes() <= 0 && renewalBytes() <= 0) return false;
        await this.#withFile((file) =>
          renewalBytes() > 0 ? this.#renew(file, renewalBytes()) : this.#append(file, growthBytes()),
        );
        return true;
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        this.#releasedMs = this.#dependencies.clock.monotonicMs();
        this.#dependencies.logger.debug({ err: thrown }, 'cannot enlarge the reserve of disk space');
        return false;
      } finally {
        await filling;
      }
    });
  }

  /** Deletes the files. */
  remove(): Promise<void> {
    return this.#changes.run(async () => {
      await this.#inodes.release();
      await this.#dependencies.disk.remove(this.#path);
    });
  }

  async #release(user: ReserveUser): Promise<boolean> {
    const { disk, clock, logger } = this.#dependencies;
    // Only a start gets the inodes: a running broker would spend them on segments.
    if (!this.#isLoaded && (await this.#inodes.release().catch(fallbackTo(false)))) return true;
    if ((await disk.stat(this.#path)) === undefined) return false;
    return this.#withFile(async (file) => {
      const keptBytes = this.#keptFrom(user);
      const partBytes = Math.max(unitBytes, roundDown(this.#peakBytes / partsPerReserve));
      const sizeBytes = Math.max(keptBytes, this.#sizeBytes - partBytes);
      if (sizeBytes >= this.#sizeBytes) return false;
      await file.truncate(sizeBytes);
      // Some file systems reuse blocks only when their release is durable.
      await file.sync();
      if (this.releasedBytes === 0) logger.warn({ file: this.#path }, 'the disk is full: using the reserve of space');
      if (user === 'delayed') this.#releasedDelayBytes += this.#sizeBytes - sizeBytes;
      this.#sizeBytes = sizeBytes;
      this.#releasedMs = clock.monotonicMs();
      return true;
    });
  }

  /** The size below which this user gets nothing. */
  #keptFrom(user: ReserveUser): number {
    if (user === 'metadata') return 0;
    const ofMetadata = roundDown((this.#peakBytes - this.#delayBytes) / 2);
    return user === 'delayed' ? ofMetadata : ofMetadata + Math.max(0, this.#delayBytes - this.#releasedDelayBytes);
  }

  async #append(file: DiskFile, bytes: number): Promise<void> {
    if (bytes <= 0) return;
    try {
      await file.write(this.#randomUnits(bytes), this.#sizeBytes);
    } catch (thrown) {
      await file.truncate(this.#sizeBytes);
      throw thrown;
    }
    const isNew = this.#sizeBytes === 0;
    this.#noteSize(this.#sizeBytes + bytes);
    // The start after a power failure needs the reserve most.
    await file.sync();
    if (isNew) await this.#dependencies.disk.syncDirectory(parentDirectory(this.#path));
  }

  /** After `cp` on XFS or btrfs, or a snapshot, the file shares its blocks, and truncating it would free nothing. */
  async #renew(file: DiskFile, bytes: number): Promise<void> {
    await file.write(this.#randomUnits(bytes), this.#inheritedBytes - bytes);
    await file.sync();
    this.#inheritedBytes -= bytes;
  }

  /** A file system that compresses would allocate less for zeros, or for bytes that repeat. */
  #randomUnits(bytes: number): readonly Uint8Array[] {
    return Array.from({ length: bytes / unitBytes }, () => this.#dependencies.random.bytes(unitBytes));
  }

  /** Reads the size every time: the file may be that of an earlier process, or an operator may have deleted it. */
  async #withFile<T>(use: (file: DiskFile) => Promise<T>): Promise<T> {
    const file = await this.#dependencies.disk.open(this.#path, 'write');
    try {
      this.#noteSize(await file.size());
      return await use(file);
    } finally {
      await file.close();
    }
  }

  async #readSize(): Promise<void> {
    this.#noteSize((await this.#dependencies.disk.stat(this.#path))?.sizeBytes ?? 0);
  }

  #noteSize(sizeBytes: number): void {
    this.#sizeBytes = sizeBytes;
    this.#inheritedBytes = Math.min(this.#inheritedBytes, roundDown(sizeBytes));
    this.#peakBytes = Math.max(this.#peakBytes, roundDown(sizeBytes));
  }
}

function roundDown(bytes: number): number {
  return Math.floor(bytes / unitBytes) * unitBytes;
}
