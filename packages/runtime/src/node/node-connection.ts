import type * as net from 'node:net';
import { assert } from '../base/assert.ts';
import { isFileRange, type SendablePiece } from '../ports/file-range.ts';
import {
  type Connection,
  type ConnectionHandlers,
  formatAddress,
  type NetworkError,
  type SocketAddress,
} from '../ports/network.ts';
import { newlyAllocatedBytes } from '../tools/reused-memory.ts';
import { FileSender } from './file-sender.ts';
import { networkError } from './node-errors.ts';
import { readIntoSharedBuffer } from './shared-read-buffer.ts';
import { noteBuffers } from './young-buffers.ts';

/**
 * {@link Connection.write} applies backpressure above this many queued bytes. Node's default of 64 KiB is too small
 * to keep a socket busy.
 */
const highWaterMarkBytes = 1024 * 1024;

/** Below this size, copying a chunk is cheaper than another element of a vectored write. */
const smallChunkBytes = 1024;

/** A connection over a TCP or TLS socket of Node. */
export class NodeConnection implements Connection {
  readonly localAddress: SocketAddress;
  readonly remoteAddress: SocketAddress;
  readonly #socket: net.Socket;
  readonly #tcp: net.Socket;
  #givenAway = false;
  #wantsDrain = false;
  #error: NetworkError | undefined;
  #handlers: ConnectionHandlers | undefined;
  #ended = false;
  #closed = false;
  /** Absent until a part of a file is sent. */
  #files: FileSender | undefined;
  /** {@link end} was called while parts of files were waiting. */
  #endsWhenSent = false;

  /** @param tcp - the socket below a TLS socket */
  constructor(socket: net.Socket, tcp: net.Socket = socket) {
    this.#socket = socket;
    this.#tcp = tcp;
    this.localAddress = { host: socket.localAddress ?? '', port: socket.localPort ?? 0 };
    this.remoteAddress = { host: socket.remoteAddress ?? '', port: socket.remotePort ?? 0 };
    socket.on('error', (error) => {
      this.#error ??= networkError(`connection with ${formatAddress(this.remoteAddress)}`, error);
      // After an invalid record a TLS socket reports an error but stays open.
      socket.destroy();
    });
    socket.on('end', () => {
      this.#ended = true;
      if (this.#handlers) this.#hearEnd(this.#handlers);
    });
    socket.on('close', () => {
      this.#closed = true;
      this.#files?.clear();
      this.#handlers?.onClose(this.#error);
    });
  }

  get queuedBytes(): number {
    return this.#socket.writableLength + (this.#files?.queuedBytes ?? 0);
  }

  /** False with TLS, because the bytes of a file must be read to be encrypted. */
  get sendsFiles(): boolean {
    return !('encrypted' in this.#socket) && descriptorOf(this.#socket) !== undefined;
  }

  /** Returns the socket to the TLS layer; afterwards this connection can only be destroyed. */
  giveAway(): net.Socket {
    assert(this.#handlers === undefined, 'a connection must be secured before it is started');
    const socket = this.#own();
    this.#givenAway = true;
    return socket;
  }

  /** Waits for the first byte, which stays unread. Undefined when the connection ends without one. */
  firstByte(): Promise<number | undefined> {
    assert(this.#handlers === undefined, 'the first byte is read before the connection is started');
    const socket = this.#own();
    return new Promise((resolve) => {
      const settle = (byte: number | undefined): void => {
        socket.off('readable', look).off('end', onGone).off('close', onGone);
        resolve(byte);
      };
      const onGone = (): void => settle(undefined);
      const look = (): void => {
        const chunk: Buffer | null = socket.read();
        if (chunk === null) return;
        socket.unshift(chunk);
        settle(chunk[0]);
      };
      socket.on('readable', look).on('end', onGone).on('close', onGone);
      if (this.#closed) onGone();
    });
  }

  start(handlers: ConnectionHandlers): void {
    assert(this.#handlers === undefined, 'a connection can be started only once');
    const socket = this.#own();
    this.#handlers = handlers;
    if (this.#closed) {
      // The connection closed before it was started.
      queueMicrotask(() => handlers.onClose(this.#error));
      return;
    }
    const onBorrowed = (chunk: Uint8Array): void => {
      handlers.onData(chunk);
      noteBuffers(newlyAllocatedBytes());
    };
    const nextMemory = handlers.nextMemory?.bind(handlers);
    const borrows = (): boolean =>
      handlers.borrowsData === true && readIntoSharedBuffer(socket, onBorrowed, nextMemory);
    let isBorrowing = borrows();
    if (!isBorrowing) {
      socket.on('data', (chunk: Buffer) => {
        noteBuffers(chunk.length);
        handlers.onData(chunk);
        // A TLS socket reads before it is started, so its first data arrives in separate buffers.
        isBorrowing ||= borrows();
      });
    }
    // A TLS socket reads before it is started, so the peer may already have ended the stream without sending anything.
    if (this.#ended) queueMicrotask(() => this.#closed || this.#hearEnd(handlers));
    socket.on('drain', () => this.#onDrain());
    socket.resume();
  }

  write(chunks: readonly SendablePiece[], onSent?: () => void): boolean {
    const socket = this.#own();
    if (!socket.writable || this.#endsWhenSent) return false;
    if (this.#files?.isBusy === true || chunks.some(isFileRange)) this.#sender(socket).write(chunks, onSent);
    // None of the chunks is a file range.
    else this.#writeBytes(socket, chunks as readonly Uint8Array[], onSent);
    const waitingBytes = this.#files?.waitingBytes ?? 0;
    const isBehind = waitingBytes > 0 || socket.writableNeedDrain;
    this.#wantsDrain ||= isBehind && socket.writableLength + waitingBytes >= highWaterMarkBytes;
    return !this.#wantsDrain;
  }

  #writeBytes(socket: net.Socket, chunks: readonly Uint8Array[], onSent: (() => void) | undefined): void {
    const pieces = joinSmall(chunks);
    const onWritten = onSent && ((error?: Error | null): void => void (error ?? onSent()));
    const last = pieces.length - 1;
    if (last > 0) socket.cork();
    for (let index = 0; index < last; index++) socket.write(pieces[index] as Uint8Array);
    if (last >= 0) socket.write(pieces[last] as Uint8Array, onWritten);
    if (last > 0) socket.uncork();
  }

  #sender(socket: net.Socket): FileSender {
    const descriptor = descriptorOf(socket);
    assert(this.sendsFiles && descriptor !== undefined, 'this connection sends no files: see sendsFiles');
    this.#files ??= new FileSender(socket, descriptor, () => {
      if (this.#endsWhenSent) socket.end();
      this.#onDrain();
    });
    return this.#files;
  }

  #onDrain(): void {
    if (!this.#wantsDrain || this.#files?.isBusy === true) return;
    this.#wantsDrain = false;
    this.#handlers?.onDrain?.();
  }

  pause(): void {
    this.#own().pause();
  }

  resume(): void {
    this.#own().resume();
  }

  end(): void {
    const socket = this.#own();
    if (this.#files?.isBusy === true) this.#endsWhenSent = true;
    else socket.end();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  resetAndDestroy(): void {
    // Node cannot reset a TLS socket, or one that is being shut down.
    if (this.#socket.writable && !('encrypted' in this.#tcp)) this.#tcp.resetAndDestroy();
    this.destroy();
  }

  #hearEnd(handlers: ConnectionHandlers): void {
    if (handlers.onEnd) handlers.onEnd();
    else this.end();
  }

  /**
   * After the handover to the TLS layer, reading or writing here would bypass encryption and corrupt the TLS stream.
   */
  #own(): net.Socket {
    assert(!this.#givenAway, 'this connection was given to Tls.secure: use the secured one');
    return this.#socket;
  }
}

/** The socket's file descriptor, an undocumented property of Node on Linux and macOS. */
function descriptorOf(socket: net.Socket): number | undefined {
  const { _handle: handle } = socket as unknown as { readonly _handle?: { readonly fd?: number } | null };
  return handle?.fd !== undefined && handle.fd >= 0 ? handle.fd : undefined;
}

/** Merges adjacent small chunks. */
function joinSmall(chunks: readonly Uint8Array[]): readonly Uint8Array[] {
  const pieces: Uint8Array[] = [];
  for (let index = 0; index < chunks.length;) {
    let end = index;
    while (end < chunks.length && (chunks[end] as Uint8Array).length <= smallChunkBytes) end++;
    if (end > index + 1) pieces.push(Buffer.concat(chunks.slice(index, end)));
    else pieces.push(chunks[index] as Uint8Array);
    index = Math.max(end, index + 1);
  }
  return pieces;
}
