import type { Disk } from '@streambus/runtime';

/** Enough for the lock, the journal and the temporary files of a start. */
const spareCount = 32;

/** Empty files that hold inodes for the next start. */
export class SpareInodes {
  readonly #disk: Disk;
  readonly #dataDir: string;
  readonly #path: string;
  #isComplete = false;

  constructor(disk: Disk, dataDir: string) {
    this.#disk = disk;
    this.#dataDir = dataDir;
    // Version 0.3.0 does not warn of this name after a rollback.
    this.#path = `${dataDir}/reserve.tmp`;
  }

  /** Creates the missing files, unless inodes are unlimited or scarce. */
  async fill(): Promise<void> {
    if (this.#isComplete) return;
    const inodes = await this.#disk.inodes?.(this.#dataDir);
    if (inodes !== undefined) {
      if (inodes.free < 4 * spareCount) return;
      await this.#disk.makeDirectory(this.#path);
      for (let count = (await this.#disk.list(this.#path)).length; count < spareCount; count++) {
        await (await this.#disk.open(`${this.#path}/${count}`, 'write')).close();
      }
    }
    this.#isComplete = true;
  }

  /** @returns whether there were any */
  async release(): Promise<boolean> {
    if ((await this.#disk.stat(this.#path)) === undefined) return false;
    this.#isComplete = false;
    await this.#disk.remove(this.#path);
    await this.#disk.syncDirectory(this.#dataDir);
    return true;
  }
}
