const newline = 0x0a;
const carriageReturn = 0x0d;
const ctrlZ = 0x1a;

/** A line without its terminator. The caller owns the view. */
export type Line = Buffer;

export interface LineOptions {
  /** A longer line is an error. */
  readonly maxLineBytes: number;
  /** Whether a `\r` before the `\n` is part of the line. Default false: it is part of the terminator, as on Windows. */
  readonly keepsCarriageReturn?: boolean;
}

/**
 * Cuts a stream of bytes into lines, and decodes nothing. A last line without an end counts.
 *
 * @throws RangeError that names the line
 */
export async function* readLines(
  chunks: AsyncIterable<Buffer>,
  { maxLineBytes, keepsCarriageReturn = false }: LineOptions,
): AsyncGenerator<readonly Line[]> {
  let parts: Buffer[] = [];
  let partBytes = 0;
  let count = 0;
  const toLine = (last: Buffer): Line => {
    const line = Buffer.concat([...parts, last]);
    parts = [];
    partBytes = 0;
    return !keepsCarriageReturn && line.at(-1) === carriageReturn ? line.subarray(0, -1) : line;
  };
  for await (const chunk of chunks) {
    const lines: Line[] = [];
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      lines.push(toLine(chunk.subarray(start, end)));
      start = end + 1;
    }
    count += lines.length;
    if (start < chunk.length) {
      parts.push(chunk.subarray(start));
      partBytes += chunk.length - start;
    }
    if (partBytes > maxLineBytes) throw new RangeError(`line ${count + 1} is longer than ${maxLineBytes} bytes`);
    if (lines.length > 0) yield lines;
  }
  if (parts.length > 0) yield [toLine(Buffer.alloc(0))];
}

/** Passes chunks on, and tells where those so far end. */
export class WatchedChunks implements AsyncIterable<Buffer> {
  isWithinLine = false;
  hasEnded = false;
  readonly #chunks: AsyncIterable<Buffer>;
  readonly #onChunk: (() => void) | undefined;

  constructor(chunks: AsyncIterable<Buffer>, onChunk?: () => void) {
    this.#chunks = chunks;
    this.#onChunk = onChunk;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    for await (const chunk of this.#chunks) {
      if (chunk.length === 0) continue;
      this.isWithinLine = chunk.at(-1) !== newline;
      this.#onChunk?.();
      yield chunk;
    }
    this.hasEnded = true;
  }
}

/** A text with a CR but no LF in this many bytes has the line ends of old Macs, which spreadsheets still write. */
const lineEndProbeBytes = 64 * 1024;

/** Replaces CR by LF in a text whose lines end in CR alone. */
export async function* withLineFeeds(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let head: Buffer | undefined = Buffer.alloc(0);
  let convert = (chunk: Buffer): Buffer => chunk;
  const decide = (start: Buffer): Buffer => {
    // A CR at the very end may be the first half of a CRLF.
    if (!start.includes(newline) && start.subarray(0, -1).includes(carriageReturn))
      convert = (chunk) => Buffer.from(chunk.toString('latin1').replaceAll('\r', '\n'), 'latin1');
    return convert(start);
  };
  for await (const chunk of chunks) {
    if (head === undefined) yield convert(chunk);
    else {
      head = Buffer.concat([head, chunk]);
      if (!chunk.includes(newline) && head.length < lineEndProbeBytes) continue;
      yield decide(head);
      head = undefined;
    }
  }
  if (head !== undefined) yield decide(head);
}

/** Removes the Ctrl-Z with which the `copy` of Windows ends a file. */
export async function* withoutEndMark(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let isHeld = false;
  for await (const chunk of chunks) {
    if (chunk.length === 0) continue;
    if (isHeld) yield Buffer.of(ctrlZ);
    isHeld = chunk.at(-1) === ctrlZ;
    yield isHeld ? chunk.subarray(0, -1) : chunk;
  }
}
