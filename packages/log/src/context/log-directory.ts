import { type Disk, makeDurableDirectory } from '@streambus/runtime';
import { LogError } from './errors.ts';
import type { JournalClaim } from './journal-claim.ts';
import { parseSegmentFileName } from './segment-name.ts';
import { syncName } from './sync-name.ts';

/** The directory of a log. It is created with its first file, because most of a broker's logs may stay empty. */
export class LogDirectory {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #claim: JournalClaim | undefined;
  #isThere = false;
  #wasMade = false;
  /** Set if an earlier process may have been killed between a change of the directory and its sync. */
  mayBeUnsynced = false;
  /**
   * Set if a killed process may have truncated the last segment without a sync. The next write does not sync the size
   * if it goes through the journal or starts another segment.
   */
  mayHaveUnsyncedSize = false;
  /** Set if the directory was found empty, except for its lock: a process may have been killed before it synced the name. */
  wasFoundEmpty = false;
  /** Until this is set, a segment in the directory is not the log's: a disk may have been mounted there. */
  hasHadSegments = false;

  constructor(disk: Disk, path: string, claim?: JournalClaim) {
    this.#claim = claim;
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

  /**
   * Creates the directory if it is missing, durably, so that it survives a power failure. Call it before a file is
   * created or replaced.
   */
  async make(): Promise<void> {
    if (this.wasFoundEmpty) await syncName(this.#disk, this.#path);
    this.wasFoundEmpty = false;
    if (this.hasHadSegments) return;
    const isNew = !this.#isThere && (await makeDurableDirectory(this.#disk, this.#path));
    const found = isNew ? [] : await this.#disk.list(this.#path);
    // A concurrent call may have created the first segment.
    if (!this.hasHadSegments && found.some(({ name }) => parseSegmentFileName(name) !== undefined)) {
      throw new LogError('LOG_DISK', `files appeared in ${this.#path} after its log was opened; open it again`);
    }
    await this.#claim?.take();
    this.#wasMade ||= !this.#isThere;
    this.#isThere = true;
  }
}
