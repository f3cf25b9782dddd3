import { textForOutside } from '@streambus/metadata';
import { escapeCodeUnit } from '@streambus/runtime';
import { type DestinationStream, type Logger as PinoLogger, pino } from 'pino';
import type { LogLine, LogSink } from './buffered-logger.ts';

type Destination = ReturnType<typeof pino.destination>;

export interface PinoSinkOptions {
  readonly format: 'json' | 'pretty';
  /** Whether pretty lines are coloured. */
  readonly colour: boolean;
  /** The broker that writes, for the processes of a machine, which share their output. Default: not written. */
  readonly process?: number | undefined;
  /** The destination: a file descriptor, such as 2 for stderr, or the path of a file, to which they are appended. */
  readonly descriptor: number | string;
  /**
   * Called when writing starts to fail, and not again until it has recovered. By default errors are ignored, because
   * there is nowhere to report them.
   */
  onError?(error: Error): void;
  /** Limit of the bytes that wait while the output is not read. More lines are dropped. Default 4 MiB. */
  readonly maxWaitingBytes?: number;
}

/** Writes log lines as text. */
export interface PinoSink {
  readonly write: LogSink;
  /** Resolves when all lines so far are written, or cannot be. */
  drain(): Promise<void>;
  /** Writes the waiting lines synchronously, for a process that crashes. */
  flush(): void;
}

/**
 * Opens pino on a file descriptor or a file. Output that is not read never blocks the broker: lines wait up to a limit, and more are dropped. Once
 * the output is read again, one line reports the number of dropped lines.
 *
 * @throws Error of the file system if the file cannot be opened
 */
export async function openPinoSink(options: PinoSinkOptions): Promise<PinoSink> {
  const destination = openDestination(options);
  if (typeof options.descriptor === 'string') await opened(destination);
  let dropped = 0;
  destination.on('drop', () => {
    dropped += 1;
  });
  const stream = options.format === 'json' ? destination : await prettyStream(destination, options.colour);
  const line: { timeMs: number } = { timeMs: 0 };
  const logger = pino(
    {
      level: 'debug',
      base: options.process === undefined ? null : { process: options.process },
      timestamp: () => `,"time":${line.timeMs}`,
      formatters: { level: (level) => ({ level }) },
      hooks: { streamWrite: (text) => escapeControls(textForOutside(text)) },
    },
    stream,
  );
  destination.on('drain', () => {
    if (dropped === 0) return;
    const fields = { dropped };
    dropped = 0;
    logger.warn(fields, 'log lines were dropped because the log output was not read');
  });
  return {
    write: (said) => writeLine(logger, line, said),
    drain: () => drain(destination),
    flush: () => destination.flushSync(),
  };
}

/**
 * Escapes what JSON does not: control characters above ASCII, and those that change lines or the direction of text. Clients choose names, and a terminal
 * would obey them.
 */
function escapeControls(text: string): string {
  return text.replace(/[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/g, escapeCodeUnit);
}

/** Attempts, 100 ms apart, to write the last lines of a process that exits. */
const maxLastAttempts = 10;

function opened(destination: Destination): Promise<void> {
  return new Promise((resolve, reject) => {
    destination.once('ready', resolve);
    destination.once('error', reject);
  });
}

function openDestination({
  descriptor,
  maxWaitingBytes = 4 * 1024 * 1024,
  onError = () => {},
}: PinoSinkOptions): Destination {
  let isFailing = false;
  let attemptsLeft = Number.POSITIVE_INFINITY;
  const destination = pino.destination({
    dest: descriptor,
    // New files are private, because log lines contain user and topic names.
    mode: 0o600,
    sync: false,
    // Write each line at once. With 0, sonic-boom reports a flush as done too early.
    minLength: 1,
    maxLength: maxWaitingBytes,
    retryEAGAIN: () => {
      attemptsLeft -= 1;
      return attemptsLeft > 0;
    },
  });
  destination.on('error', (error: Error) => {
    if (!isFailing) onError(error);
    isFailing = true;
  });
  destination.on('write', () => {
    isFailing = false;
  });
  // pino flushes when the process exits, and would retry forever while the output is not read.
  const flushSync = destination.flushSync.bind(destination);
  destination.flushSync = () => {
    attemptsLeft = Math.min(attemptsLeft, maxLastAttempts);
    try {
      flushSync();
    } catch {
      // The output is not open yet, is closed, or has no reader: the lines are lost.
    }
  };
  return destination;
}

/** Uses the time of the log call. pino would take the time of writing. */
function writeLine(logger: PinoLogger, stamp: { timeMs: number }, line: LogLine): void {
  stamp.timeMs = line.timeMs;
  logger[line.level](line.fields, line.message);
}

function drain(destination: { flush(callback: () => void): void }): Promise<void> {
  return new Promise((resolve) => {
    try {
      destination.flush(() => resolve());
    } catch {
      // The output is closed, and the lines are lost.
      resolve();
    }
  });
}

async function prettyStream(destination: DestinationStream, colour: boolean): Promise<DestinationStream> {
  const { prettyFactory } = await import('pino-pretty');
  const format = prettyFactory({
    colorize: colour,
    singleLine: true,
    translateTime: 'SYS:HH:MM:ss.l',
    ignore: 'pid,hostname',
  });
  return { write: (line) => destination.write(escapeControls(format(line))) };
}
