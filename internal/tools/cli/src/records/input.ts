import type { Readable } from 'node:stream';
import { type Disk, DiskError, fallbackTo, toError } from '@streambus/runtime';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { decodeText } from './text-file.ts';

/** The parts of a process from which a command reads. */
export type InputContext = Pick<CliContext, 'disk' | 'stdin'>;

/** A file, a pipe or stdin. Every file that an option or an argument names is read through it. */
export interface Input {
  /** The path; empty for stdin. */
  readonly name: string;
  /** Whether it is a regular file, which {@link read} can read more than once. */
  readonly isFile: boolean;
  /** @param stop - ends the wait for a pipe or stdin, with an error */
  read(stop?: AbortSignal): AsyncIterable<Buffer>;
}

const chunkBytes = 256 * 1024;
/** For inputs that are held in memory, so that an endless pipe is an error. */
const maxWholeMebibytes = 256;

/** A second reader of stdin would see an empty input, or a part of the first one's. */
const claimed = new WeakSet<Readable>();

/**
 * Opens a file or a pipe, or stdin for `-`.
 *
 * @throws Error whose message the caller appends to the path
 */
export async function openInput({ disk, stdin }: InputContext, path: string): Promise<Input> {
  if (path === '-' || path === '/dev/stdin') {
    if (claimed.has(stdin))
      throw new Error('cannot be read: stdin has another use in this command; name a file, or a pipe such as <(…)');
    claimed.add(stdin);
    return { name: '', isFile: false, read: (stop) => readStream(stdin, stop) };
  }
  const kind = (await disk.stat(path).catch(fallbackTo(undefined)))?.kind;
  if (kind === 'directory') throw new Error('cannot be read: it is a directory');
  if (kind === 'other') {
    const { openPipe } = await import('./pipe.ts');
    return { name: path, isFile: false, read: (stop) => readStream(openPipe(path), stop) };
  }
  try {
    await (await disk.open(path, 'read')).close();
  } catch (thrown) {
    throw readError(thrown);
  }
  return { name: path, isFile: true, read: () => readChunks(disk, path) };
}

/** Reads an input to its end. @throws Error as {@link openInput}, also if it is empty */
export async function readBytes(context: InputContext, path: string): Promise<Buffer> {
  const bytes = await readToEnd(context, path);
  if (bytes.length === 0) throw new Error('is empty');
  return bytes;
}

async function readToEnd(context: InputContext, path: string): Promise<Buffer> {
  const input = await openInput(context, path);
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    for await (const chunk of input.read()) {
      size += chunk.length;
      if (size > maxWholeMebibytes * 1024 * 1024) throw new Error(`it has more than ${maxWholeMebibytes} MiB`);
      chunks.push(chunk);
    }
  } catch (thrown) {
    throw readError(thrown);
  }
  return Buffer.concat(chunks);
}

/**
 * Reads an input as text, which may be empty.
 *
 * @param decode - default: UTF-8, or UTF-16 with a byte-order mark
 * @throws Error as {@link openInput}
 */
export async function readTextFile(
  context: InputContext,
  path: string,
  decode: (bytes: Uint8Array) => string = decodeText,
): Promise<string> {
  const text = decode(await readToEnd(context, path));
  // Parsers do not take CR alone for a line end, so that a comment would hide the rest of a .proto file.
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

/**
 * Like {@link readTextFile}, for the value of an option or an argument.
 *
 * @param option - such as `--plan`; empty for an argument
 * @throws CliError CLI_USAGE, also if it has only white space
 */
export async function readFileOption(context: InputContext, option: string, path: string): Promise<string> {
  try {
    const text = await readTextFile(context, path);
    if (text.trim() === '') throw new Error('is empty');
    return text;
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `${option} ${path} ${toError(thrown).message}`.trim(), { cause: thrown });
  }
}

function readError(thrown: unknown): Error {
  const code = thrown instanceof DiskError ? thrown.code : undefined;
  const known = code === 'DISK_NOT_FOUND' ? 'it does not exist' : code === 'DISK_DENIED' && 'permission denied';
  return new Error(`cannot be read: ${known || toError(thrown).message}`, { cause: thrown });
}

function readStream(stream: Readable, stop: AbortSignal | undefined): Readable {
  stop?.addEventListener('abort', () => stream.destroy(), { once: true });
  return stream;
}

async function* readChunks(disk: Disk, path: string): AsyncGenerator<Buffer> {
  const file = await disk.open(path, 'read');
  try {
    for (let at = 0; ;) {
      // Records are views of a chunk until they are sent.
      const chunk = Buffer.allocUnsafeSlow(chunkBytes);
      const length = await file.read(chunk, at);
      if (length === 0) return;
      yield chunk.subarray(0, length);
      at += length;
    }
  } finally {
    await file.close();
  }
}
