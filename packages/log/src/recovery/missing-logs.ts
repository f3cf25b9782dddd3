import { type Disk, type Logger, readWholeFile, replaceFile, SerialQueue } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import { isLogName, journalFileName, parseJournalFileName } from '../journal/journal-files.ts';
import type { KeptEntries } from '../journal/journaled-log.ts';
import { byLog, type FoundEntry, readEntries, restoreLog, withoutObsolete } from './replay-entries.ts';

export interface MissingLogsOptions {
  readonly directory: string;
  readonly root: string;
  /** See `JournalOptions.expectsLog`. */
  expectsLog(name: string): boolean;
}

const listFileName = 'missing.json';
/** Earlier versions ignore files with this suffix. */
const suffix = '.missing';

/** A segment that waits for the entries of a journal. */
interface MissingSegment {
  readonly journal: string;
  readonly log: string;
  readonly baseOffset: number;
}

/**
 * Keeps the journal entries of logs whose files were missing after a crash, for instance because a disk was not mounted.
 *
 * Invariant: a segment leaves the list durably before its log changes, because a replay could then undo that.
 */
export class MissingLogs implements KeptEntries {
  readonly #options: MissingLogsOptions;
  readonly #disk: Disk;
  readonly #logger: Logger;
  /** By the directory of their log. */
  readonly #entries = new Map<string, readonly FoundEntry[]>();
  /** The ids of the journals whose files are kept. */
  readonly #ids = new Set<string>();
  readonly #saves = new SerialQueue();

  constructor(options: MissingLogsOptions, { disk, logger }: { readonly disk: Disk; readonly logger: Logger }) {
    this.#options = options;
    this.#disk = disk;
    this.#logger = logger;
  }

  /** Reads the entries that an earlier start has kept, and replays those whose segments are back. */
  async load(): Promise<void> {
    const { directory, root, expectsLog } = this.#options;
    const files = new Set((await this.#disk.list(directory)).map(({ name }) => name));
    // A killed process may have changed the list without a sync.
    await this.#disk.syncDirectory(directory);
    if (!files.has(listFileName)) return;
    const listed = await this.#readList();
    for (const [id, ofJournal] of Map.groupBy(listed, ({ journal }) => journal)) {
      this.#ids.add(id);
      const kept = filesOf(id).filter((name) => files.has(name + suffix));
      const logs = byLog(await readEntries(this.#disk, directory, kept, { suffix }));
      for (const [name, segments] of Map.groupBy(ofJournal, ({ log }) => log)) {
        const offsets = new Set(segments.map(({ baseOffset }) => baseOffset));
        const entries = withoutObsolete(logs.get(name) ?? []).filter(({ baseOffset }) => offsets.has(baseOffset));
        const { unfound } = await restoreLog(this.#disk, `${root}/${name}`, entries, 'replaced');
        if (expectsLog(name)) this.#add(name, unfound);
        else if (unfound.length > 0) this.#warnDiscarded(`${root}/${name}`);
      }
    }
    if (this.#list().length < listed.length) await this.#save();
    this.#warn();
  }

  /**
   * Keeps the files of the journal that was just replayed, if expected logs lack segments.
   *
   * @returns false if the files are not needed
   */
  async keep(incomplete: ReadonlyMap<string, readonly FoundEntry[]>, files: readonly string[]): Promise<boolean> {
    const { directory, expectsLog } = this.#options;
    const expected = [...incomplete].filter(([name]) => expectsLog(name));
    if (expected.length === 0) return false;
    for (const [name, entries] of expected) this.#add(name, entries);
    await this.#save();
    for (const name of files) await this.#disk.rename(`${directory}/${name}`, `${directory}/${name}${suffix}`);
    await this.#disk.syncDirectory(directory);
    this.#warn();
    return true;
  }

  expects(logDirectory: string): boolean {
    return this.#options.expectsLog(this.#nameOf(logDirectory));
  }

  last(logDirectory: string): Uint8Array | undefined {
    return this.#entries.get(logDirectory)?.at(-1)?.chunks[0];
  }

  async restore(logDirectory: string, disk: Disk): Promise<void> {
    const entries = this.#entries.get(logDirectory);
    if (entries === undefined) return;
    const { unfound } = await restoreLog(disk, logDirectory, entries, 'replaced');
    if (unfound.length < entries.length) await this.#replace(logDirectory, unfound);
  }

  async discard(logDirectory: string): Promise<void> {
    await this.#replace(logDirectory, []);
    this.#warnDiscarded(logDirectory);
  }

  #add(name: string, entries: readonly FoundEntry[]): void {
    const logDirectory = `${this.#options.root}/${name}`;
    // A crash may have left one file of a journal with its new name, and the other one with its old name.
    const all = [...(this.#entries.get(logDirectory) ?? []), ...entries].sort(
      (one, other) => one.sequence - other.sequence,
    );
    if (all.length > 0) this.#entries.set(logDirectory, all);
  }

  async #replace(logDirectory: string, entries: readonly FoundEntry[]): Promise<void> {
    const before = this.#entries.get(logDirectory) ?? [];
    if (entries.length > 0) this.#entries.set(logDirectory, entries);
    else this.#entries.delete(logDirectory);
    try {
      await this.#save();
    } catch (thrown) {
      this.#entries.set(logDirectory, before);
      throw thrown;
    }
  }

  #nameOf(logDirectory: string): string {
    return logDirectory.slice(this.#options.root.length + 1);
  }

  #warnDiscarded(log: string): void {
    this.#logger.warn({ log }, 'discarded the kept records of a log that was deleted or has continued without them');
  }

  #warn(): void {
    const [log] = this.#entries.keys();
    if (log === undefined) return;
    const fields = { log, logs: this.#entries.size, folder: this.#options.directory };
    this.#logger.warn(fields, 'kept records in the journal, because the files of their logs are missing');
  }

  async #readList(): Promise<MissingSegment[]> {
    const path = `${this.#options.directory}/${listFileName}`;
    const list = parseList(new TextDecoder().decode(await readWholeFile(this.#disk, path)));
    if (list !== undefined) return list;
    const message = `${path} is damaged. Restore it, or remove it to continue without the records that it lists`;
    throw new LogError('LOG_DAMAGED', message);
  }

  /** All callers that wait for the next save share it, because thousands of logs may be copied again at once. */
  #save(): Promise<void> {
    return this.#saves.runShared(() => this.#saveNow());
  }

  async #saveNow(): Promise<void> {
    const { directory } = this.#options;
    const list = this.#list();
    const needed = new Set(list.map(({ journal }) => journal));
    for (const id of this.#ids) {
      if (!needed.has(id)) for (const name of filesOf(id)) await this.#disk.remove(`${directory}/${name}${suffix}`);
    }
    for (const id of needed) this.#ids.add(id);
    const path = `${directory}/${listFileName}`;
    if (list.length > 0) return replaceFile(this.#disk, path, new TextEncoder().encode(JSON.stringify(list)));
    await this.#disk.remove(path);
    await this.#disk.syncDirectory(directory);
  }

  #list(): MissingSegment[] {
    const segments = new Map<string, MissingSegment>();
    for (const [logDirectory, entries] of this.#entries) {
      const log = this.#nameOf(logDirectory);
      for (const { id, baseOffset } of entries)
        segments.set(`${id} ${baseOffset} ${log}`, { journal: id, log, baseOffset });
    }
    return [...segments.values()];
  }
}

function filesOf(id: string): string[] {
  return [journalFileName(id, 0), journalFileName(id, 1)];
}

function parseList(text: string): MissingSegment[] | undefined {
  try {
    const list: unknown = JSON.parse(text);
    return Array.isArray(list) && list.every(isMissingSegment) ? list : undefined;
  } catch {
    return undefined;
  }
}

function isMissingSegment(value: Partial<MissingSegment> | null): value is MissingSegment {
  const { journal, log, baseOffset } = value ?? {};
  const isJournal = typeof journal === 'string' && parseJournalFileName(journalFileName(journal, 0)) !== undefined;
  return isJournal && typeof log === 'string' && isLogName(log) && Number.isSafeInteger(baseOffset);
}
