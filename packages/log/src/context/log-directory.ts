import { type Disk, makeDurableDirectory, parentDirectory } from '@streambus/runtime';

/** The directory of a log. It is created with its first file, because most of a broker's logs may stay empty. */
export class LogDirectory {
  readonly #disk: Disk;
  readonly #path: string;
  #isThere = false;
  #wasMade = false;
  /** Set if an earlier process may have been killed between a change of the directory and its sync. */
  mayBeUnsynced = false;
  /** Set if the directory was found empty: a process may have been killed before it synced the name. */
  wasFoundEmpty = false;

  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
  }

  get isThere(): boolean {
    return this.#isThere;
  }

  /** Whether {@link make} created the directory. */
  get wasMade(): boolean {
    return this.#wasMade;
  }

  async find(): Promise<boolean> {
    this.#isThere = (await this.#disk.stat(this.#path)) !== undefined;
    return this.#isThere;
  }

  async sync(): Promise<void> {
    await this.#disk.syncDirectory(this.#path);
    this.mayBeUnsynced = false;
  }

  /** Creates the directory if it is missing, durably, so that it survives a power failure. */
  async make(): Promise<void> {
    if (this.wasFoundEmpty) await this.#disk.syncDirectory(parentDirectory(this.#path));
    this.wasFoundEmpty = false;
    if (this.#isThere) return;
    await makeDurableDirectory(this.#disk, this.#path);
    this.#isThere = true;
    this.#wasMade = true;
  }
}
