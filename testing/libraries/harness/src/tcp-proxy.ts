import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

interface ProxyOptions {
  /** Added in each direction. */
  readonly delayMs?: number;
  /** May change the bytes that the target sends, in place. */
  readonly onResponse?: (chunk: Buffer) => void;
}

export interface TcpProxy extends Disposable {
  readonly port: number;
}

/** Forwards connections to a port of this machine. */
export async function startTcpProxy(targetPort: number, { delayMs = 0, onResponse }: ProxyOptions): Promise<TcpProxy> {
  const sockets = new Set<Socket>();
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from);
    // Timers with the same delay fire in the order in which they were set.
    from.on('data', (chunk) => setTimeout(() => to.write(chunk), delayMs));
    from.on('error', () => from.destroy());
    from.on('close', () => {
      sockets.delete(from);
      setTimeout(() => to.end(), delayMs);
    });
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: '127.0.0.1', port: targetPort, noDelay: true });
    if (onResponse !== undefined) far.on('data', onResponse);
    forward(near, far);
    forward(far, near);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
