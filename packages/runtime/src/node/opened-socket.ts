import type * as net from 'node:net';
import { type Connection, formatAddress, NetworkError, type SocketAddress } from '../ports/network.ts';
import { TlsError } from '../ports/tls.ts';
import { nodeClock } from './node-clock.ts';
import { NodeConnection } from './node-connection.ts';
import { networkError, reasonOf } from './node-errors.ts';

/**
 * Connects with a socket that an application opens itself, for example through a proxy.
 *
 * @param open - returns a TCP or TLS socket, and calls its argument when that can be used
 * @throws NetworkError or TlsError
 */
export function connectWithSocket(
  address: SocketAddress,
  timeoutMs: number,
  open: (onConnect: () => void) => net.Socket,
): Promise<Connection> {
  return new Promise((resolve, reject) => {
    const what = `connect to ${formatAddress(address)}`;
    const settle = (): void => {
      timer.cancel();
      socket.off('error', onError).off('close', onClose);
    };
    const fail = (error: Error): void => {
      settle();
      socket.on('error', () => {});
      socket.destroy();
      reject(error);
    };
    const onError = (error: Error): void => {
      const isHandshake = 'encrypted' in socket && socket.remoteAddress !== undefined;
      fail(
        isHandshake
          ? new TlsError('TLS_HANDSHAKE', `${what}: ${reasonOf(error)}`, { cause: error })
          : networkError(what, error),
      );
    };
    const onClose = (): void =>
      fail(new NetworkError('NETWORK_CLOSED', `${what}: the socket was closed`, { retriable: true }));
    const socket = open(() => {
      settle();
      socket.setNoDelay(true);
      if (!('encrypted' in socket)) socket.pause();
      resolve(new NodeConnection(socket));
    });
    socket.once('error', onError).once('close', onClose);
    // The timer starts last, because `open` may throw or return no socket, which leaves nothing to destroy.
    const timer = nodeClock.setTimer(timeoutMs, () =>
      fail(new NetworkError('NETWORK_TIMEOUT', `${what}: no response within ${timeoutMs} ms`, { retriable: true })),
    );
  });
}
