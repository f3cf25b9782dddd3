import { type Disk, type DiskEntry, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';

/** Maximum number of names in a log line. */
const maxNames = 20;

/**
 * Lists directories in the data directory. Files that the broker did not create are logged and left alone, and never
 * prevent the start.
 */
export class UnknownFiles {
  readonly #disk: Disk;
  readonly #logger: Logger;

  constructor({ disk, logger }: { readonly disk: Disk; readonly logger: Logger }) {
    this.#disk = disk;
    this.#logger = logger;
  }

  /** Names of the broker's own files in a directory; none if the directory cannot be read. */
  async knownNames(directory: string, isOwn: (entry: DiskEntry) => boolean): Promise<readonly string[]> {
    let entries: readonly DiskEntry[];
    try {
      entries = await this.#disk.list(directory);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.logSkippedDirectory(directory, thrown);
      return [];
    }
    // Any directory can be the root of an ext4 file system.
    const foreign = entries.filter((entry) => !isOwn(entry) && entry.name !== 'lost+found').map(({ name }) => name);
    if (foreign.length > 0) {
      this.#logger.warn(
        { code: 'SB_FOREIGN_FILES', folder: directory, names: foreign.slice(0, maxNames), count: foreign.length },
        'ignoring files that this broker did not write; remove them if nothing else needs them',
      );
    }
    return entries.filter(isOwn).map(({ name }) => name);
  }

  /** Logs that a directory was skipped. */
  logSkippedDirectory(directory: string, thrown: unknown): void {
    this.#logger.warn(
      { folder: directory, err: toError(thrown) },
      'ignoring a directory that cannot be read or moved; check its owner and permissions',
    );
  }
}
