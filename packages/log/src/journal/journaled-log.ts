import type { Disk, FileWrite } from '@streambus/runtime';
import type { JournalEntry } from './journal-format.ts';

/** A position in a journal, up to which a log's entries are obsolete. */
export interface JournalMark {
  /** The random id of the journal. */
  readonly id: string;
  /** The sequence number of the last obsolete group. */
  readonly upTo: number;
}

/** A log whose small writes go to a journal. */
export interface JournaledLog {
  readonly directory: string;
  /** Syncs everything that was written to the segments. @throws the error after which the log accepts no frames */
  syncSegments(): Promise<void>;
  /** Whether the log has failed, so that its segments may lack what its entries have. */
  needsReplay(): boolean;
}

/** An entry of the journal, and the write to a segment that belongs to it. */
export interface JournaledWrite extends JournalEntry {
  readonly log: JournaledLog;
  /** The journal makes this write before the entry. Undefined if the log writes its segment later. */
  readonly toSegment: FileWrite | undefined;
  /** Whether {@link onWritten} should be called without waiting for the journal's own write. */
  readonly isAwaited: boolean;
  /**
   * Called when {@link toSegment} has ended, and before a mark covers the entry. From then on, each sync of the log
   * must include the segment.
   */
  onWritten(failure: Error | undefined): void;
  /**
   * Called last, and before a mark covers the entry. Each later sync of the log must include a durable entry's bytes.
   *
   * @param isDurable - false if the entry may not be durable, so that the segment has to be synced
   */
  onJournaled(isDurable: boolean): void;
}

/** The entries of earlier journals whose segments were missing. */
export interface KeptEntries {
  /** Whether the files of a log should exist. */
  expects(logDirectory: string): boolean;
  /** The frames of a log's last entry, if it has any. */
  last(logDirectory: string): Uint8Array | undefined;
  /** Call before a log is opened. Replays its entries if their segments have come back. */
  restore(logDirectory: string, disk: Disk): Promise<void>;
  /** Call before a log with entries writes or truncates its end. */
  discard(logDirectory: string): Promise<void>;
}
