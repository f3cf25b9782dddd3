import type * as net from 'node:net';
import { toError } from '../base/errors.ts';
import { reportIfProgrammingError } from '../base/programming-errors.ts';
import { type FileRange, isFileRange, type SendablePiece } from '../ports/file-range.ts';
import { returnMemory, takeMemory } from '../tools/reused-memory.ts';
import { realTimers } from './real-timers.ts';
import { loadedSystemCalls } from './system-calls.ts';

/**
 * Node signals that a full socket has drained only after a normal write. So this many bytes of the file are copied and
 * written normally, to get that signal.
 */
const probeBytes = 16 * 1024;

/** Read size for the fallback when sendfile is not available. */
const readBytes = 256 * 1024;

/** Maximum bytes per sendfile call. */
const maxPartBytes = 1024 * 1024;

/** Maximum bytes per event-loop turn, which take about a millisecond to send. */
const maxTurnBytes = 4 * maxPartBytes;

const nothing = new Uint8Array(0);

interface Written {
  readonly piece: SendablePiece;
  /** Called when the kernel has accepted the piece. */
  readonly onSent: (() => void) | undefined;
}

/** Writes bytes and parts of files to a socket in their order. */
export class FileSender {
  readonly #socket: net.Socket;
  readonly #descriptor: number;
  readonly #onIdle: () => void;
  readonly #waiting: Written[] = [];
  /** Bytes of the first piece that were already passed to the socket. */
  #sentBytes = 0;
  #isReading = false;

  /** @param onIdle - called when everything was handed to the system */
  constructor(socket: net.Socket, descriptor: number, onIdle: () => void) {
    this.#socket = socket;
    this.#descriptor = descriptor;
    this.#onIdle = onIdle;
  }

  /** Whether pieces are queued. Writing directly to the socket would then overtake them. */
  get isBusy(): boolean {
    return this.#waiting.length > 0;
  }

  /** Waiting bytes in memory. */
  get queuedBytes(): number {
    return this.#waiting.reduce((sum, { piece }) => (isFileRange(piece) ? sum : sum + piece.length), 0);
  }

  /** All waiting bytes, with those in files. */
  get waitingBytes(): number {
    return this.#waiting.reduce((sum, { piece }) => sum + piece.length, -this.#sentBytes);
  }

  write(pieces: readonly SendablePiece[], onSent: (() => void) | undefined): void {
    // The callback of an empty write signals that the socket has accepted everything written to it directly.
    if (!this.isBusy && this.#socket.writableLength > 0) this.#waiting.push({ piece: nothing, onSent: undefined });
    const last = pieces.length - 1;
    for (const [index, piece] of pieces.entries()) {
      this.#waiting.push({ piece, onSent: index === last ? onSent : undefined });
    }
    this.#continue();
  }

  /** Forgets what is waiting, because the socket is closed. */
  clear(): void {
    this.#waiting.length = 0;
    this.#sentBytes = 0;
  }

  #continue(): void {
    let turnBytes = 0;
    for (let [next] = this.#waiting; next !== undefined; [next] = this.#waiting) {
      const { piece, onSent } = next;
      if (this.#isReading || this.#socket.destroyed) return;
      if (!isFileRange(piece)) {
        this.#waiting.shift();
        this.#socket.write(piece, (error) => {
          if (error) return;
          onSent?.();
          this.#continue();
        });
        continue;
      }
      if (this.#sentBytes === piece.length) {
        this.#waiting.shift();
        this.#sentBytes = 0;
        if (onSent !== undefined) queueMicrotask(onSent);
        continue;
      }
      // Wait until Node's stream buffer is empty, or the file would overtake its bytes.
      if (this.#socket.writableLength > 0) return;
      if (turnBytes >= maxTurnBytes) {
        realTimers().setImmediate(() => this.#continue());
        return;
      }
      turnBytes += this.#send(piece);
    }
    if (this.#socket.writableLength === 0) this.#onIdle();
  }

  /** Sends the next part of a file, or begins to read it. @returns how many bytes the system has taken at once */
  #send(range: FileRange): number {
    const { file, length } = range;
    const position = range.position + this.#sentBytes;
    const offeredBytes = Math.min(length - this.#sentBytes, maxPartBytes);
    const calls = loadedSystemCalls();
    const { descriptor } = file;
    const isInMemory = descriptor !== undefined && file.isSendable?.(position, offeredBytes) === true;
    if (calls === undefined || !isInMemory) {
      void this.#read(range, takeMemory(Math.min(offeredBytes, readBytes)));
      return 0;
    }
    const taken = calls.sendFile(this.#descriptor, descriptor, position, offeredBytes);
    this.#sentBytes += taken;
    if (taken === offeredBytes) return taken;
    const probe = takeMemory(Math.min(offeredBytes - taken, probeBytes));
    if (file.readNow?.(probe, position + taken) === probe.length) this.#write(probe);
    else void this.#read(range, probe);
    return taken;
  }

  async #read({ file, position }: FileRange, target: Uint8Array): Promise<void> {
    this.#isReading = true;
    try {
      const missingBytes = target.length - (await file.read(target, position + this.#sentBytes));
      // A short file is fatal, because the peer was already told the length.
      if (missingBytes > 0) throw new Error(`${file.path} has lost its last ${missingBytes} bytes while it is sent`);
      this.#write(target);
    } catch (thrown) {
      // The response is incomplete, so the connection ends after a programming error too.
      reportIfProgrammingError(thrown);
      this.#socket.destroy(toError(thrown));
    } finally {
      this.#isReading = false;
    }
    this.#continue();
  }

  #write(part: Uint8Array): void {
    this.#sentBytes += part.length;
    this.#socket.write(part, (error) => {
      if (error) return;
      returnMemory([part]);
      this.#continue();
    });
  }
}
