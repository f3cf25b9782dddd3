import { DiskError, upgradeNotice } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import type { ResolvedOptions } from '../context/log-options.ts';
import { parseSegmentFileName } from '../context/segment-name.ts';
import { checkpointFileName, loadCheckpoint } from '../recovery/checkpoint.ts';
import { type Recovered, recoverLog } from '../recovery/recover-log.ts';
import type { LogRewrite } from '../rewrite/log-rewrite.ts';
import type { LogRead, ReadRequest, TimestampedFrame } from '../segment/log-read.ts';
import type { DiskLog, Log, OpenedLog } from './log.ts';
import { SegmentedLog } from './segmented-log.ts';

/** The same failure this often in a row, under the same checkpoint, is not caused by a writer. */
const confirmations = 3;
const maxAttempts = 30;

/**
 * Opens a log that another process may be changing.
 *
 * @param createContext - with a disk that ignores writes, and its own open files
 */
export async function openReadOnly(
  options: ResolvedOptions,
  createContext: () => LogContext,
): Promise<OpenedLog<DiskLog>> {
  const { context, recovered } = await recoverBesideWriter(options, createContext);
  const reopen = async (): Promise<Log> => {
    const present = await recoverBesideWriter({ ...options, verify: 'tail' }, createContext);
    return new SegmentedLog(present.context, {}, present.recovered);
  };
  return { log: new ReadOnlyLog(context, recovered, reopen), recovery: recovered.report };
}

/** A writer saves a checkpoint before it removes frames, so a failure that it causes does not recur unchanged. */
async function recoverBesideWriter(
  options: ResolvedOptions,
  createContext: () => LogContext,
): Promise<{ readonly context: LogContext; readonly recovered: Recovered }> {
  const failures: string[] = [];
  for (;;) {
    const context = createContext();
    const { disk, directory } = context;
    if (options.mustExist !== false) await requireLog(context, options);
    try {
      return { context, recovered: await recoverLog(context, options) };
    } catch (cause) {
      if (!mayBeChange(cause)) throw cause;
      const saved = await loadCheckpoint(disk, `${directory}/${checkpointFileName}`);
      const failure = `${saved?.checksum} ${cause.message}`;
      failures.push(failure);
      if (failures.slice(-confirmations).filter((each) => each === failure).length === confirmations) throw cause;
      if (failures.length < maxAttempts) continue;
      const message = `the log in ${directory} has changed during each of ${maxAttempts} attempts to open it`;
      throw new LogError('LOG_BUSY', message, { retriable: true, cause });
    }
  }
}

/** A log without frames has an empty directory, apart from its lock and the lost+found of a mount point. */
async function requireLog({ disk, directory }: LogContext, { mustExist }: ResolvedOptions): Promise<void> {
  const isOwn = (name: string): boolean =>
    name === checkpointFileName || name.startsWith('lock') || parseSegmentFileName(name) !== undefined;
  const entries = (await disk.stat(directory))?.kind === 'directory' ? await disk.list(directory) : undefined;
  if (entries?.every(({ name }) => name === 'lost+found') || entries?.some(({ name }) => isOwn(name))) return;
  if (mustExist === undefined)
    upgradeNotice(
      `openLog with readOnly fails because ${directory} has no log; set mustExist to false for an empty log, or to true`,
      'SB_LOG_MUST_EXIST',
    );
  const why = entries === undefined ? 'there is no such directory' : 'it has only other files';
  throw new LogError('LOG_NOT_FOUND', `there is no log in ${directory}: ${why}`);
}

/** Whether the error can be caused by a writer that changes the files. */
function mayBeChange(thrown: unknown): thrown is Error {
  if (thrown instanceof LogError) return thrown.code === 'LOG_DAMAGED' || mayBeChange(thrown.cause);
  return thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND';
}

/**
 * A log opened with `readOnly`: it contains the frames that were there when it was opened, and rejects every change.
 */
class ReadOnlyLog extends SegmentedLog {
  readonly #reopen: () => Promise<Log>;

  /** @param reopen - opens the log as it is by then */
  constructor(context: LogContext, recovered: Recovered, reopen: () => Promise<Log>) {
    super(context, {}, recovered);
    this.#reopen = reopen;
  }

  override read(request: ReadRequest): Promise<LogRead> {
    return this.#explained(super.read(request), (log) => log.read({ ...request, toSend: false, readAhead: false }));
  }

  override offsetForTimestamp(timestampMs: number): Promise<TimestampedFrame | undefined> {
    return this.#explained(super.offsetForTimestamp(timestampMs), (log) => log.offsetForTimestamp(timestampMs));
  }

  override latestTimestamp(): Promise<TimestampedFrame | undefined> {
    return this.#explained(super.latestTimestamp(), (log) => log.latestTimestamp());
  }

  /** A file that is missing or wrong may be the writer's work. The same call on the present log tells. */
  async #explained<Result>(result: Promise<Result>, repeat: (log: Log) => Promise<Result>): Promise<Result> {
    try {
      return await result;
    } catch (cause) {
      if (!mayBeChange(cause)) throw cause;
      const log = await this.#reopen();
      await repeat(log).finally(() => log.close());
      const message = `the writer of the log in ${this.directory} has removed or replaced these frames; open it again`;
      throw new LogError('LOG_TRUNCATED', message, { cause });
    }
  }

  override append(): never {
    throw this.#refusal();
  }

  override async retain(): Promise<number> {
    throw this.#refusal();
  }

  override async truncatePrefix(): Promise<void> {
    throw this.#refusal();
  }

  override async truncateSuffix(): Promise<number> {
    throw this.#refusal();
  }

  override async reset(): Promise<void> {
    throw this.#refusal();
  }

  override async rewrite(): Promise<LogRewrite | undefined> {
    throw this.#refusal();
  }

  override async checkpoint(): Promise<void> {
    throw this.#refusal();
  }

  override async destroy(): Promise<void> {
    throw this.#refusal();
  }

  #refusal(): LogError {
    return new LogError('LOG_READ_ONLY', `the log in ${this.directory} was opened with readOnly; it cannot be changed`);
  }
}
