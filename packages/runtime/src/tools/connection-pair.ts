import { joinBytes } from '../base/values.ts';
import type { Connection, ConnectionHandlers, NetworkError, SocketAddress } from '../ports/network.ts';

/**
 * Creates two connected ends within this process. What one writes is copied, and arrives at the other in a later
 * microtask.
 */
export function createConnectionPair(
  client: SocketAddress,
  server: SocketAddress,
): { readonly client: Connection; readonly server: Connection } {
  const one = new PairedConnection(client, server);
  const other = new PairedConnection(server, client);
  one.other = other;
  other.other = one;
  return { client: one, server: other };
}

class PairedConnection implements Connection {
  readonly localAddress: SocketAddress;
  readonly remoteAddress: SocketAddress;
  other: PairedConnection | undefined;
  /** Data that has arrived and was not delivered yet. */
  #arrived: Uint8Array[] = [];
  #handlers: ConnectionHandlers | undefined;
  #isPaused = false;
  #isClosed = false;
  #otherEnded = false;

  constructor(localAddress: SocketAddress, remoteAddress: SocketAddress) {
    this.localAddress = localAddress;
    this.remoteAddress = remoteAddress;
  }

  get queuedBytes(): number {
    return 0;
  }

  start(handlers: ConnectionHandlers): void {
    this.#handlers = handlers;
    this.#deliver();
  }

  write(chunks: readonly Uint8Array[], onSent?: () => void): boolean {
    if (this.#isClosed) return false;
    const copy = joinBytes(chunks);
    queueMicrotask(() => {
      if (this.#isClosed) return;
      onSent?.();
      this.other?.receive(copy);
    });
    return true;
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    queueMicrotask(() => this.#deliver());
  }

  end(): void {
    queueMicrotask(() => this.#close(undefined));
  }

  destroy(): void {
    this.#close(undefined);
  }

  receive(chunk: Uint8Array): void {
    this.#arrived.push(chunk);
    this.#deliver();
  }

  #deliver(): void {
    while (this.#handlers !== undefined && !this.#isPaused && !this.#isClosed) {
      const chunk = this.#arrived.shift();
      if (chunk === undefined) break;
      this.#handlers.onData(chunk);
    }
    if (this.#otherEnded && this.#arrived.length === 0) this.#close(undefined);
  }

  #close(error: NetworkError | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#arrived = [];
    const { other } = this;
    queueMicrotask(() => {
      this.#handlers?.onClose(error);
      other?.closedByOther();
    });
  }

  /** The data that has arrived is still delivered. */
  closedByOther(): void {
    this.#otherEnded = true;
    this.#deliver();
  }
}
