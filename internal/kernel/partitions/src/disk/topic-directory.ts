import { makeDurableDirectory, parentDirectory } from '@streambus/runtime';
import { damagedDirectoryOf } from './damaged-files.ts';
import type { ReadAheadDisk } from './read-ahead.ts';

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/**
 * The directory of a topic's partitions. A partition creates its own directory in it with its first record, so
 * thousands of empty partitions cost no files.
 */
export class TopicDirectory {
  readonly path: string;
  readonly #disk: ReadAheadDisk;
  /** Names in the directory; resolves when the directory exists and is synced. */
  #used: Promise<Set<string>> | undefined;

  constructor(path: string, disk: ReadAheadDisk) {
    this.path = path;
    this.#disk = disk;
  }

  pathOf(partition: number): string {
    return `${this.path}/${partition}`;
  }

  /**
   * Prepares the directory for a partition.
   *
   * @returns whether the partition has no files. Only the first call for a partition can return true.
   */
  async prepare(partition: number): Promise<boolean> {
    const used = await this.#names();
    const isNew = !used.has(`${partition}`);
    used.add(`${partition}`);
    return isNew;
  }

  /** The partition has been opened, and uses its files from now on. */
  opened(partition: number): void {
    this.#disk.forget(this.pathOf(partition));
  }

  /** Whether an earlier process moved damaged files of a partition aside. */
  async hasDamaged(partition: number): Promise<boolean> {
    return (await this.#names()).has(nameOf(damagedDirectoryOf(this.pathOf(partition))));
  }

  #names(): Promise<Set<string>> {
    this.#used ??= this.#open().catch((thrown: unknown) => {
      this.#used = undefined;
      throw thrown;
    });
    return this.#used;
  }

  async #open(): Promise<Set<string>> {
    const wasMade = await makeDurableDirectory(this.#disk, this.path);
    const names = new Set((await this.#disk.list(this.path)).map(({ name }) => name));
    this.#disk.forget(this.path);
    // A process may have been killed before it synced the name. It has created nothing in the directory then.
    if (!wasMade && names.size === 0) await this.#disk.syncDirectory(parentDirectory(this.path));
    return names;
  }
}
