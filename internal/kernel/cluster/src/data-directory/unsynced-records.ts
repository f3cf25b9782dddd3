import { type Disk, parentDirectory, readFileIfPresent, replaceFile } from '@streambus/runtime';

/**
 * Detects that a power failure may have cost acknowledged records. With a flush policy other than `acked`, the latest records are only in the page
 * cache for a while. They survive a crash of the process, but not of the machine. While there are such records, a file contains the boot id of the
 * machine: after a restart with another boot id, records may be missing.
 */
export class UnsyncedRecords {
  readonly #disk: Disk;
  readonly #file: string;
  readonly #bootId: string | undefined;
  /** Whether a power failure may have cost acknowledged records of an earlier process. */
  readonly wereLost: boolean;
  #mayBeLost: boolean;
  #noted: Promise<void> | undefined;

  private constructor(disk: Disk, file: string, bootId: string | undefined, noted: string | undefined) {
    this.#disk = disk;
    this.#file = file;
    this.#bootId = bootId;
    const isSameBoot = bootId !== undefined && noted === bootId;
    // Without boot ids, a machine restart cannot be ruled out.
    this.wereLost = noted !== undefined && !isSameBoot;
    this.#mayBeLost = this.wereLost;
    if (isSameBoot) this.#noted = Promise.resolve();
  }

  /** Reads the file of an earlier process. @throws DiskError */
  static async open(disk: Disk, file: string): Promise<UnsyncedRecords> {
    const [bootId, noted] = await Promise.all([disk.bootId(), contentOf(disk, file)]);
    return new UnsyncedRecords(disk, file, bootId, noted);
  }

  /** Whether records may be lost and the controller does not know it yet. */
  get mayBeLost(): boolean {
    return this.#mayBeLost;
  }

  /** Whether acknowledged records may be unsynced now. */
  get areWritten(): boolean {
    return this.#noted !== undefined;
  }

  /** Call once the controller and the saved high watermarks account for the records that may be lost. */
  async markReported(): Promise<void> {
    if (!this.#mayBeLost) return;
    await this.markSynced();
    this.#mayBeLost = false;
  }

  /** Resolves when the file is on disk. Await it before the first unsynced record is acknowledged, and again if it fails. */
  markWritten(): Promise<void> {
    this.#noted ??= replaceFile(this.#disk, this.#file, new TextEncoder().encode(this.#bootId ?? '')).catch(
      (thrown: unknown) => {
        this.#noted = undefined;
        throw thrown;
      },
    );
    return this.#noted;
  }

  /** Records that all acknowledged records are synced. */
  async markSynced(): Promise<void> {
    this.#noted = undefined;
    if ((await this.#disk.stat(this.#file)) === undefined) return;
    await this.#disk.remove(this.#file);
    await this.#disk.syncDirectory(parentDirectory(this.#file));
  }
}

async function contentOf(disk: Disk, file: string): Promise<string | undefined> {
  const bytes = await readFileIfPresent(disk, file);
  return bytes && new TextDecoder().decode(bytes);
}
