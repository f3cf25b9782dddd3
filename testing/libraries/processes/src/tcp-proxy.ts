import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** Sees a chunk before it is forwarded. It may change the bytes in place, or drop them by ending the receiver. */
type Interceptor = (chunk: Buffer, receiver: Socket) => void;

export interface TcpProxyOptions {
  /** Added in each direction. */
  readonly delayMs?: number;
  readonly onRequest?: Interceptor;
  readonly onResponse?: Interceptor;
}

export interface TcpProxy extends Disposable {
  readonly port: number;
  readonly address: { readonly host: string; readonly port: number };
  /** The number of connections so far. */
  readonly connections: number;
  /** Resets the open connections. */
  cut(): void;
  /** Resets the open connections, and forwards new ones to this port. */
  moveTo(targetPort: number | undefined): void;
}

const host = '127.0.0.1';

/** Forwards connections to a port on loopback. Without a port, it closes them. */
export async function startTcpProxy(targetPort: number | undefined, options: TcpProxyOptions = {}): Promise<TcpProxy> {
  const { delayMs = 0, onRequest, onResponse } = options;
  const sockets = new Set<Socket>();
  let target = targetPort;
  let connections = 0;
  // Timers with the same delay fire in the order in which they were set.
  const later = (action: () => void): unknown => (delayMs > 0 ? setTimeout(action, delayMs) : action());
  const forward = (from: Socket, to: Socket, intercept: Interceptor | undefined): void => {
    sockets.add(from);
    from.on('data', (chunk: Buffer) => {
      intercept?.(chunk, to);
      later(() => to.writable && to.write(chunk));
    });
    from.on('error', () => {});
    from.on('close', () => {
      sockets.delete(from);
      later(() => to.destroySoon());
    });
  };
  const cut = (): void => {
    for (const socket of sockets) {
      if (socket.readyState === 'open') socket.resetAndDestroy();
      else socket.destroy();
    }
  };
  const server = createServer({ noDelay: true }, (near) => {
    connections++;
    if (target === undefined) return void near.destroy();
    const far = connect({ host, port: target, noDelay: true });
    forward(near, far, onRequest);
    forward(far, near, onResponse);
  });
  await once(server.listen(0, host), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    port,
    address: { host, port },
    get connections() {
      return connections;
    },
    cut,
    moveTo(next) {
      target = next;
      cut();
    },
    [Symbol.dispose]() {
      server.close();
      cut();
    },
  };
}
