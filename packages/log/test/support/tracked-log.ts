import {
  checksummedFrames,
  framesIn,
  type Log,
  type LogObserver,
  type LogOptions,
  type LogRewrite,
  type LogSettings,
  type OpenedLog,
  type RetainOptions,
} from '@streambus/log';
import { bytesOf, frame, readAll } from './test-log.ts';

/** What the results of a log's calls allow to be found after a crash. */
export interface Allowed {
  readonly minStart: number;
  readonly maxStart: number;
  readonly minEnd: number;
  /** The offset of each frame that may be there, by its timestamp, which is unique. */
  readonly frames: ReadonlyMap<number, number>;
  /** The offset of a reset whose outcome is unknown. */
  readonly resetTo: number | undefined;
}

export interface Contents {
  readonly start: number;
  readonly end: number;
  readonly timestamps: readonly number[];
}

export async function contentsOf(log: Log): Promise<Contents> {
  const { chunks } = await readAll(log, log.startOffset, 2 ** 24);
  const frames = [...framesIn(checksummedFrames, chunks)];
  for (const { baseOffset, endOffset, sizeBytes, maxTimestampMs } of log.segments) {
    if (baseOffset < log.startOffset) continue;
    const own = frames.filter(({ firstOffset }) => firstOffset >= baseOffset && firstOffset < endOffset);
    const hasSize = sizeBytes === own.reduce((total, { bytes }) => total + bytes.length, 0);
    if (!hasSize || maxTimestampMs !== Math.max(-1, ...own.map((one) => one.maxTimestampMs)))
      throw new Error(`the summary of segment ${baseOffset} differs from its frames`);
  }
  return { start: log.startOffset, end: log.endOffset, timestamps: frames.map((one) => one.maxTimestampMs) };
}

export function violationOf({ start, end, timestamps }: Contents, allowed: Allowed): string | undefined {
  if (start === allowed.resetTo && end === start) return undefined;
  if (start < allowed.minStart || start > allowed.maxStart) return `the log starts at ${start}`;
  if (end < allowed.minEnd) return `the log ends at ${end}, and was durable up to ${allowed.minEnd}`;
  if (timestamps.length !== end - start) return `${timestamps.length} frames are between ${start} and ${end}`;
  const wrong = timestamps.findIndex((timestamp, index) => allowed.frames.get(timestamp) !== start + index);
  return wrong < 0 ? undefined : `a removed frame is at offset ${start + wrong}`;
}

/** See `Machine`. */
interface Host {
  call(label: string, action: () => unknown): Promise<void>;
  note(line: string): void;
  openLog(options: LogOptions, observer: LogObserver): Promise<OpenedLog>;
}

/**
 * A log, over all of its openings, and what it has promised. A method returns when the machine has nothing left to do,
 * even if its call still waits. Results and errors go into the trace.
 */
export class TrackedLog {
  readonly name: string;
  options: LogOptions;
  log!: Log;
  isOpen = false;
  /** False once the test has damaged or removed files, so that no promise holds. */
  isChecked = true;
  wantsUnsyncedFrames = false;
  readonly #host: Host;
  readonly #frames = new Map<number, number>();
  #lastTimestamp = 0;
  #minStart = 0;
  #maxStart = 0;
  #durableEnd = 0;
  /** A truncation or reset that is running or has failed, and the last frame that was appended before it. */
  #doubt: { readonly cutAt?: number; readonly resetTo?: number; readonly after: number } | undefined;

  constructor(host: Host, name: string, options: LogOptions) {
    this.#host = host;
    this.name = name;
    this.options = { directory: `/logs/${name}`, ...options };
  }

  get allowed(): Allowed {
    const { cutAt = Number.POSITIVE_INFINITY, resetTo } = this.#doubt ?? {};
    const minEnd = Math.min(this.#durableEnd, cutAt);
    return { minStart: this.#minStart, maxStart: this.#maxStart, minEnd, frames: new Map(this.#frames), resetTo };
  }

  /** The path of a file, with `3.log` for the segment at offset 3. */
  path(name: string): string {
    return `${this.options.directory}/${name.replace(/^\d+/, (offset) => offset.padStart(20, '0'))}`;
  }

  async open(options: LogOptions = {}): Promise<this> {
    this.options = { ...this.options, ...options };
    await this.call('open()', async () => {
      const { log, recovery } = await this.#host.openLog(this.options, this.#observer());
      [this.log, this.isOpen] = [log, true];
      if (log.startOffset === this.#doubt?.resetTo && log.sizeBytes === 0) this.#restartAt(log.startOffset);
      this.#durableEnd = Math.max(this.allowed.minEnd, log.durableEndOffset);
      const { isNew, clean, scannedSegments, scannedBytes, truncated } = recovery;
      return [
        isNew ? 'new' : clean ? 'clean' : 'unclean',
        scannedSegments > 0 && `scanned ${scannedBytes} bytes in ${scannedSegments} of ${recovery.segments} segments`,
        truncated && `cut ${truncated.bytes} bytes (${truncated.reason}) at ${truncated.file}:${truncated.position}`,
        log.note && `note ${log.note}`,
      ]
        .filter(Boolean)
        .join(', ');
    });
    return this;
  }

  /** Queues frames without running the machine. @returns a promise that resolves when they are durable */
  queue(count = 1, payloadBytes = 20): Promise<void> {
    const { log } = this;
    const [firstOffset, before] = [log.endOffset, this.#lastTimestamp];
    for (let left = count; left > 0; left--) {
      log.append(frame(log.endOffset, payloadBytes, 1, ++this.#lastTimestamp));
      this.#frames.set(this.#lastTimestamp, log.endOffset - 1);
    }
    return log.whenDurable(log.endOffset).then(() => {
      this.#forget((offset, timestamp) => offset >= firstOffset && timestamp <= before);
      this.#durableEnd = Math.max(this.#durableEnd, firstOffset + count);
      if (before >= (this.#doubt?.after ?? 0)) this.#doubt = undefined;
    });
  }

  /** The call ends when the frames are durable. */
  append(count = 1, payloadBytes = 20): Promise<void> {
    return this.call(`append(${count})`, () => this.queue(count, payloadBytes));
  }

  flush(): Promise<void> {
    return this.call('flush()', () => this.#makingDurable(this.log.flush()));
  }

  checkpoint(): Promise<void> {
    return this.call('checkpoint()', () => this.log.checkpoint());
  }

  configure(settings: LogSettings): Promise<void> {
    return this.call(`configure(${JSON.stringify(settings)})`, () => this.log.configure(settings));
  }

  retain(options: RetainOptions): Promise<void> {
    return this.call(`retain(${JSON.stringify(options)})`, async () => {
      this.#maxStart = Math.max(this.#maxStart, options.belowOffset ?? this.log.endOffset);
      const count = await this.log.retain(options);
      this.#maxStart = this.log.startOffset;
      if (count > 0) this.#minStart = this.log.startOffset;
      return count;
    });
  }

  truncatePrefix(offset: number): Promise<void> {
    return this.call(`truncatePrefix(${offset})`, async () => {
      this.#maxStart = Math.max(this.#maxStart, offset);
      await this.log.truncatePrefix(offset);
      this.#minStart = Math.max(this.#minStart, offset);
    });
  }

  truncateSuffix(cutAt: number): Promise<void> {
    return this.call(`truncateSuffix(${cutAt})`, async () => {
      this.#doubt = { ...this.#doubt, cutAt: Math.min(cutAt, this.#doubt?.cutAt ?? cutAt), after: this.#lastTimestamp };
      const end = await this.log.truncateSuffix(cutAt).finally(() => {
        // A truncation that fails may have come part of the way.
        this.#durableEnd = this.log.durableEndOffset;
      });
      this.#forget((offset) => offset >= cutAt);
      this.#doubt = undefined;
      return end;
    });
  }

  reset(resetTo: number): Promise<void> {
    return this.call(`reset(${resetTo})`, async () => {
      this.#doubt = { ...this.#doubt, resetTo, after: this.#lastTimestamp };
      await this.log.reset(resetTo);
      this.#restartAt(resetTo);
    });
  }

  /** Writes other frames for these offsets. */
  async rewrite(
    fromOffset: number,
    endOffset: number,
    payloadBytes = 1,
  ): Promise<Record<'commit' | 'abort', () => Promise<void>>> {
    const frames = new Map<number, number>();
    for (let offset = fromOffset; offset < endOffset; offset++) frames.set(++this.#lastTimestamp, offset);
    let rewrite: LogRewrite | undefined;
    await this.call(`rewrite(${fromOffset}, ${endOffset})`, async () => {
      rewrite = await this.log.rewrite({ fromOffset, endOffset });
      await rewrite?.write([...frames].map(([time, offset]) => bytesOf(frame(offset, payloadBytes, 1, time).chunks)));
      return rewrite ? `${rewrite.sizeBytes} bytes` : 'refused';
    });
    const commit = async (): Promise<boolean | undefined> => {
      for (const [timestamp, offset] of frames) this.#frames.set(timestamp, offset);
      const isReplaced = await rewrite?.commit();
      this.#forget((offset, time) => offset >= fromOffset && offset < endOffset && frames.has(time) === !isReplaced);
      return isReplaced;
    };
    return { commit: () => this.call('commit()', commit), abort: () => this.call('abort()', () => rewrite?.abort()) };
  }

  close(note?: string): Promise<void> {
    return this.call(`close(${note ?? ''})`, () => {
      if (note !== undefined) this.log.note = note;
      this.isOpen = false;
      return this.log.close();
    });
  }

  destroy(recursive = false): Promise<void> {
    return this.call(`destroy(${recursive ? 'recursive' : ''})`, async () => {
      [this.isOpen, this.isChecked] = [false, false];
      await this.log.destroy({ recursive });
      this.#restartAt(0);
      this.isChecked = true;
    });
  }

  call(label: string, action: () => unknown): Promise<void> {
    return this.#host.call(`${this.name}.${label}`, async () => `${(await action()) ?? 'ok'} ${this.#offsets()}`);
  }

  async #makingDurable(call: Promise<void>): Promise<void> {
    const { endOffset } = this.log;
    await call;
    this.#durableEnd = Math.max(this.#durableEnd, endOffset);
  }

  #offsets(): string {
    const { startOffset, durableEndOffset, writtenEndOffset, replicableEndOffset, endOffset } = this.log;
    const durable = durableEndOffset === endOffset ? '' : `, durable ${durableEndOffset}`;
    const written = writtenEndOffset === endOffset ? '' : `, written ${writtenEndOffset}`;
    const offered = replicableEndOffset === writtenEndOffset ? '' : `, replicable ${replicableEndOffset}`;
    return `[${startOffset}-${endOffset}${durable}${written}${offered}]`;
  }

  #observer(): LogObserver {
    let sync = '';
    return {
      wantsUnsyncedFrames: () => this.wantsUnsyncedFrames,
      onSync: (durationMs, bytes) => {
        sync = `, synced ${bytes} bytes${durationMs === 0 ? '' : ` in ${durationMs} ms`}`;
      },
      onAdvanced: (log) => {
        this.#durableEnd = Math.max(this.#durableEnd, log.durableEndOffset);
        this.#host.note(`! ${this.name} advanced ${this.#offsets()}${sync}`);
        sync = '';
      },
      onRejected: (log, { code, outcome }) => {
        // A power failure may still undo a truncation that was not confirmed.
        const { after = 0 } = this.#doubt ?? {};
        if (outcome === 'rejected') this.#forget((offset, timestamp) => offset >= log.endOffset && timestamp > after);
        this.#host.note(`! ${this.name} dropped frames: ${code} ${this.#offsets()}`);
      },
    };
  }

  #restartAt(offset: number): void {
    this.#frames.clear();
    [this.#minStart, this.#maxStart, this.#durableEnd, this.#doubt] = [offset, offset, offset, undefined];
  }

  #forget(isGone: (offset: number, timestamp: number) => boolean): void {
    for (const [timestamp, offset] of this.#frames) if (isGone(offset, timestamp)) this.#frames.delete(timestamp);
  }
}
