import type { Clock, Disk, DiskLock, Logger } from '@streambus/runtime';
import type { FrameFormat } from '../frames/frame-format.ts';
import type { SharedResources } from '../resources/log-resources.ts';
import type { JournalClaim } from './journal-claim.ts';
import type { MutableCounters } from './log-counters.ts';
import type { LogDirectory } from './log-directory.ts';
import type { ResolvedSettings } from './log-options.ts';

/** Dependencies and settings that all parts of one log share. */
export interface LogContext {
  readonly directory: string;
  readonly directoryState: LogDirectory;
  readonly format: FrameFormat;
  readonly offsets: 'dense' | 'sparse';
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly resources: SharedResources;
  readonly counters: MutableCounters;
  /** Whether the owner has many logs, thousands of which may be closed at once. */
  readonly isOneOfMany: boolean;
  /** Whether the log was opened with `readOnly`. */
  readonly isReadOnly: boolean;
  /** Released when the log is closed. */
  readonly lock: DiskLock | undefined;
  /** What keeps other writers from a log that has no lock. */
  readonly claim?: JournalClaim | undefined;
  readonly use?: DirectoryUse | undefined;
  /** Replaced by `configure`, never modified. */
  settings: ResolvedSettings;
}

/** Whether a frame with this first offset may follow frames that end at `endOffset`. */
export function continues({ offsets }: LogContext, firstOffset: number, endOffset: number): boolean {
  return offsets === 'dense' ? firstOffset === endOffset : firstOffset >= endOffset;
}

/** The use of a directory by one log, from the start of `openLog` until the log is closed or has failed. */
export interface DirectoryUse {
  /** Set once the log is being closed. */
  closed?: Promise<void>;
  /** May be called twice. */
  end(): void;
}
