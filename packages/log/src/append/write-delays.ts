import { fallbackTo } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import type { LogJournal } from '../journal/log-journal.ts';
import { UnwrittenBytes } from '../segment/unwritten-bytes.ts';
import type { BatchWrite } from './batch-write.ts';
import type { LogSyncer } from './log-syncer.ts';

/** A log with a share of the budget delays this many blocks. */
const reservedBlocks = 16;

/** A larger write would fill the share too soon to be worth the copy. */
const maxDelayedBlocks = 4;

/**
 * Decides which writes of a log go to the journal before their segment: those that a full disk cannot refuse later
 * (docs/internals/decisions/0100).
 */
export class WriteDelays {
  readonly #context: LogContext;
  readonly #syncer: LogSyncer;
  /** Whether reserved space is of use to this log; undefined until that matters. */
  #isOnJournalDisk: boolean | undefined;

  constructor(context: LogContext, syncer: LogSyncer) {
    this.#context = context;
    this.#syncer = syncer;
  }

  /** Whether the write is delayed. If so, its segment can take its bytes once the journal has them. */
  admit({ segment, position, sizeBytes }: BatchWrite, journal: LogJournal): boolean {
    const { blockBytes } = journal;
    const { unwritten } = segment;
    if (unwritten?.isReserved === true) {
      if (!unwritten.isEmpty) return unwritten.expect(position, sizeBytes);
      // The share is taken again for each filling, so that a budget that has shrunk takes effect.
      unwritten.release();
      if (this.#mayReserve(position, sizeBytes, journal)) return this.#reserve(unwritten, position, sizeBytes, journal);
      segment.unwritten = undefined;
    }
    if (UnwrittenBytes.fits(position, sizeBytes, blockBytes)) return true;
    if (!this.#mayReserve(position, sizeBytes, journal)) return false;
    segment.unwritten ??= new UnwrittenBytes(reservedBlocks * blockBytes);
    return this.#reserve(segment.unwritten, position, sizeBytes, journal);
  }

  #mayReserve(position: number, sizeBytes: number, journal: LogJournal): boolean {
    const { blockBytes } = journal;
    if (position < blockBytes || sizeBytes > maxDelayedBlocks * blockBytes) return false;
    if (!this.#context.resources.delays.allows(reservedBlocks * blockBytes)) return false;
    if (this.#isOnJournalDisk === undefined) void this.#compareDisks(journal);
    return this.#isOnJournalDisk === true;
  }

  #reserve(unwritten: UnwrittenBytes, position: number, sizeBytes: number, journal: LogJournal): boolean {
    const bytes = reservedBlocks * journal.blockBytes;
    const writeNow = (): void => this.#syncer.writeSoon(journal.segmentWriteDelayMs);
    unwritten.reserve(bytes, this.#context.resources.delays.take(bytes, writeNow));
    return unwritten.expect(position, sizeBytes);
  }

  /** A log's directory may be a link or a mount point, or have a quota of its own, which shows as its size. */
  async #compareDisks(journal: LogJournal): Promise<void> {
    this.#isOnJournalDisk = false;
    const { directory, resources } = this.#context;
    const { disk } = resources;
    if (disk.deviceId === undefined) return;
    const identify = async (path: string): Promise<string> =>
      `${await disk.deviceId?.(path)} ${await disk.totalBytes?.(path)}`;
    const both = Promise.all([identify(directory), identify(journal.paths.directory)]);
    this.#isOnJournalDisk = await both.then(([own, ofJournal]) => own === ofJournal, fallbackTo(false));
  }
}
