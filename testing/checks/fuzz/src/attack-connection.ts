import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { withDeadline } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';

/** One connection of the attack. It counts the responses that come, and looks into none. */
export class AttackConnection {
  readonly #socket: Socket;
  #responses = 0;
  #headerBytes = 0;
  #length = 0;
  #skip = 0;
  #isClosed = false;
  #wake: (() => void) | undefined;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      this.#count(chunk);
      this.#wake?.();
    });
    socket.on('close', () => {
      this.#isClosed = true;
      this.#wake?.();
    });
  }

  /** @param localAddress - of the client, so that ports do not run out */
  static async open(port: number, localAddress?: string): Promise<AttackConnection> {
    const socket = connect({ host: '127.0.0.1', port, noDelay: true, ...(localAddress && { localAddress }) });
    await once(socket, 'connect');
    return new AttackConnection(socket);
  }

  get responses(): number {
    return this.#responses;
  }

  /** Whether the other side has ended it. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  send(bytes: Uint8Array): void {
    if (!this.#isClosed) this.#socket.write(bytes);
  }

  /** Resolves when so many responses have come in all, when the connection is over, or when the time is. */
  settle(responses: number, timeoutMs: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#wake = () => {
      if (this.#responses >= responses || this.#isClosed) resolve();
    };
    this.#wake();
    return withDeadline(promise, { clock: nodeClock, timeoutMs });
  }

  /** Ends it: in order, by a reset, or without a word for what was asked. */
  end(how: 'end' | 'reset' | 'destroy'): void {
    if (how === 'end') this.#socket.end(() => this.#socket.destroy());
    else if (how === 'reset') this.#socket.resetAndDestroy();
    else this.#socket.destroy();
  }

  #count(chunk: Buffer): void {
    for (let at = 0; at < chunk.length;) {
      if (this.#skip > 0) {
        const taken = Math.min(this.#skip, chunk.length - at);
        this.#skip -= taken;
        at += taken;
        continue;
      }
      this.#length = this.#length * 256 + (chunk[at++] ?? 0);
      if (++this.#headerBytes < 4) continue;
      this.#responses++;
      this.#skip = this.#length;
      this.#length = 0;
      this.#headerBytes = 0;
    }
  }
}
