import type * as net from 'node:net';
import { formatAddress, type SocketAddress } from '../ports/network.ts';
import { networkError } from './node-errors.ts';

/** Makes a server listen. @returns the bound address @throws NetworkError */
export function startListening(server: net.Server, address: SocketAddress): Promise<SocketAddress> {
  return new Promise((resolve, reject) => {
    server.once('error', (error) => reject(networkError(`listen on ${formatAddress(address)}`, error)));
    server.listen({ host: address.host, port: address.port, backlog: 1024 }, () => {
      server.removeAllListeners('error');
      // Accepting a connection may fail later, for example without free file descriptors. The listener stays open,
      // because the next one may succeed.
      server.on('error', () => {});
      const bound = server.address() as net.AddressInfo;
      resolve({ host: bound.address, port: bound.port });
    });
  });
}
