import { checksummedFrames } from '../frames/checksummed-frames.ts';
import type { FrameFormat } from '../frames/frame-format.ts';
import { LogError } from './errors.ts';

/**
 * When a written frame becomes durable.
 *
 * - `acked`: at once. Each write is followed by one sync that covers all frames of the write (group commit).
 * - `interval`: after `intervalMs` or `intervalBytes`, whichever comes first. A loss of power may lose later frames.
 * - `os`: when the operating system writes its cache, when a segment is rolled and when the log is closed.
 */
export type SyncPolicy =
  | { readonly kind: 'acked' }
  | { readonly kind: 'interval'; readonly intervalMs: number; readonly intervalBytes: number }
  | { readonly kind: 'os' };

/** Settings that {@link Log.configure} can change while the log is open. */
export interface LogSettings {
  /** When written frames become durable. Default `{ kind: 'acked' }`. */
  readonly sync?: SyncPolicy;
  /**
   * Maximum size of a segment in bytes, from 1 to 2^31-1. A larger frame gets a segment of its own. Default 128 MiB.
   */
  readonly segmentBytes?: number;
  /**
   * Maximum age of a segment in milliseconds, from its first append. It is rolled at the next append or retention.
   * Default 7 days.
   */
  readonly segmentAgeMs?: number;
  /** Bytes between two entries of the sparse indexes. Default 4096. */
  readonly indexIntervalBytes?: number;
  /** Maximum size of an appended frame in bytes. Frames in existing segments may be larger. Default 64 MiB. */
  readonly maxFrameBytes?: number;
  /**
   * Maximum size of the write queue in bytes. Beyond it, `append` throws `LOG_QUEUE_FULL`; an empty queue accepts any
   * frame. Default 32 MiB.
   */
  readonly maxQueuedBytes?: number;
  /**
   * Written frames kept in memory for readers at the end of the log, in bytes. The shared limit of {@link LogResources}
   * applies as well. Default 1 MiB.
   */
  readonly tailCacheBytes?: number;
  /** Durable bytes after which the recovery point is saved. Default 32 MiB. */
  readonly checkpointBytes?: number;
}

export interface LogOptions extends LogSettings {
  /**
   * The directory of the log, created if it is missing. Each log needs its own directory. Other files in it are
   * ignored.
   */
  readonly directory?: string;
  /** @deprecated Use {@link directory}. */
  readonly folder?: string;
  /** The format of the frames. Default {@link checksummedFrames}. */
  readonly format?: FrameFormat;
  /** The first offset of a new log. Default 0. */
  readonly initialOffset?: number;
  /**
   * `dense` (the default): each frame starts at the offset where the previous one ends. `sparse`: gaps are allowed,
   * as compaction leaves them.
   */
  readonly offsets?: 'dense' | 'sparse';
  /**
   * Which frames are read when the log is opened: `tail` (the default) reads the frames after the recovery point,
   * `all` reads every frame and checks its checksum.
   */
  readonly verify?: 'tail' | 'all';
  /**
   * Skips the check whether the directory exists, which saves time when thousands of new logs are opened. Set it
   * only if the directory is missing. Default false.
   */
  readonly isNew?: boolean;
  /**
   * Locks the directory, so that another process can open the log only with `readOnly` and otherwise gets
   * `LOG_LOCKED`. Default true; false with shared {@link LogDependencies.resources}, because an owner of many logs
   * locks one directory above them.
   */
  readonly lock?: boolean;
  /**
   * Opens the log for reading only. Nothing on disk is locked, written or truncated, so another process may be
   * appending. The log contains what was there when it was opened; open it again for later frames. Default false.
   */
  readonly readOnly?: boolean;
}

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** Positions in a segment and offsets relative to its base offset are stored in 32 bits. */
export const maxSegmentBytes: number = 2 ** 31 - 1;

const defaults: Required<LogSettings> = {
  sync: { kind: 'acked' },
  segmentBytes: 128 * mebibyte,
  segmentAgeMs: 7 * 24 * 3_600_000,
  indexIntervalBytes: 4 * kibibyte,
  maxFrameBytes: 64 * mebibyte,
  maxQueuedBytes: 32 * mebibyte,
  tailCacheBytes: mebibyte,
  checkpointBytes: 32 * mebibyte,
};

type NumberSetting = Exclude<keyof LogSettings, 'sync'>;

const allowed: Record<NumberSetting, readonly [min: number, max: number]> = {
  segmentBytes: [1, maxSegmentBytes],
  segmentAgeMs: [1, Number.MAX_SAFE_INTEGER],
  indexIntervalBytes: [1, maxSegmentBytes],
  maxFrameBytes: [1, maxSegmentBytes],
  maxQueuedBytes: [1, Number.MAX_SAFE_INTEGER],
  tailCacheBytes: [0, Number.MAX_SAFE_INTEGER],
  checkpointBytes: [1, Number.MAX_SAFE_INTEGER],
};

/** Settings with all defaults applied. */
export type ResolvedSettings = Required<LogSettings>;

/** Options with all defaults applied. */
export interface ResolvedOptions {
  readonly directory: string;
  readonly format: FrameFormat;
  readonly initialOffset: number;
  readonly offsets: 'dense' | 'sparse';
  readonly verify: 'tail' | 'all';
  readonly isNew: boolean;
  readonly lock: boolean;
  readonly readOnly: boolean;
  readonly settings: ResolvedSettings;
}

/** Validates options and applies the defaults. @throws LogError `LOG_INVALID_OPTION` */
export function resolveOptions(options: LogOptions, sharesResources: boolean): ResolvedOptions {
  const directory = directoryOf(options);
  const { format = checksummedFrames, initialOffset = 0, offsets = 'dense', verify = 'tail', isNew = false } = options;
  const { lock = !sharesResources, readOnly = false } = options;
  requireInteger('initialOffset', initialOffset, 0, Number.MAX_SAFE_INTEGER);
  const settings = resolveSettings(defaults, options);
  return { directory, format, initialOffset, offsets, verify, isNew, lock: lock && !readOnly, readOnly, settings };
}

/** The value of the option `directory`, or of its older name. @throws LogError `LOG_INVALID_OPTION` */
export function directoryOf({ folder, directory = folder }: Pick<LogOptions, 'directory' | 'folder'>): string {
  if (typeof directory !== 'string' || directory === '') {
    throw new LogError(
      'LOG_INVALID_OPTION',
      `directory is ${directory === '' ? 'empty' : directory}; it must be a path`,
    );
  }
  if (folder === undefined || folder === directory) return directory;
  throw new LogError(
    'LOG_INVALID_OPTION',
    `directory is ${directory}, but its alias folder is ${folder}; give only one`,
  );
}

/** Validates changed settings and merges them into the current ones. @throws LogError `LOG_INVALID_OPTION` */
export function resolveSettings(base: ResolvedSettings, changed: LogSettings): ResolvedSettings {
  const settings = { ...base };
  for (const name of Object.keys(allowed) as NumberSetting[]) {
    const value = changed[name];
    if (value === undefined) continue;
    requireInteger(name, value, ...allowed[name]);
    settings[name] = value;
  }
  if (changed.sync !== undefined) settings.sync = checkedSyncPolicy(changed.sync);
  return settings;
}

function checkedSyncPolicy(policy: SyncPolicy): SyncPolicy {
  if (policy.kind === 'interval') {
    requireInteger('sync.intervalMs', policy.intervalMs, 1, 2 ** 31 - 1);
    requireInteger('sync.intervalBytes', policy.intervalBytes, 1, Number.MAX_SAFE_INTEGER);
  } else if (policy.kind !== 'acked' && policy.kind !== 'os') {
    const { kind } = policy as { kind: unknown };
    throw new LogError('LOG_INVALID_OPTION', `sync.kind is ${String(kind)}; it must be acked, interval or os`);
  }
  return policy;
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return;
  throw new LogError('LOG_INVALID_OPTION', `${name} is ${value}; it must be an integer from ${min} to ${max}`);
}
