import type * as net from 'node:net';
import { checkArgument, checkFields, checkResult } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import {
  type Connection,
  type ConnectOptions,
  formatAddress,
  type Listener,
  type Network,
  NetworkError,
  type SocketAddress,
} from '../ports/network.ts';
import { loadNet } from './load-net.ts';
import { type FoundAddresses, NameLookups } from './name-lookups.ts';
import { nodeClock } from './node-clock.ts';
import { NodeConnection } from './node-connection.ts';
import { networkError } from './node-errors.ts';
import { createNameResolver, type ResolveName } from './resolve-name.ts';
import { startListening } from './start-listening.ts';

export interface NodeNetworkOptions {
  /** Default: the resolver of the machine. */
  readonly resolve?: ResolveName;
  /** The idle time after which outgoing connections send TCP keepalive probes, in milliseconds. Default 0: never. */
  readonly keepAliveMs?: number;
}

interface DialOptions extends ConnectOptions {
  readonly keepAliveMs: number;
}

/** Creates a {@link Network} over TCP. */
export function createNodeNetwork(options: NodeNetworkOptions = {}): Network {
  checkFields('createNodeNetwork', options, {
    resolve: is.optional(is.function),
    keepAliveMs: is.optional(is.number()),
  });
  const { resolve: given, keepAliveMs = 0 } = options;
  const resolve: ResolveName | undefined =
    given && (async (...args) => checkResult('resolve', await given(...args), is.arrayOf(is.string)));
  const names = new NameLookups(resolve ?? createNameResolver());
  return {
    async listen(address, onConnection) {
      checkArgument('address', address, is.address);
      checkArgument('onConnection', onConnection, is.function);
      if (resolve === undefined || loadNet().isIP(address.host) !== 0) return listen(address, onConnection);
      const what = `listen on ${formatAddress(address)}`;
      const [host = address.host] = await resolve(address.host).catch((thrown) =>
        Promise.reject(networkError(what, thrown)),
      );
      return listen({ host, port: address.port }, onConnection);
    },
    async connect(address, own) {
      checkArgument('address', address, is.address);
      checkFields('connect', own, { timeoutMs: is.number(), signal: is.optional(is.signal) });
      return await connect(names, address, { ...own, keepAliveMs });
    },
  };
}

async function listen(address: SocketAddress, onConnection: (connection: Connection) => void): Promise<Listener> {
  const server = loadNet().createServer({
    noDelay: true,
    allowHalfOpen: true,
    pauseOnConnect: true,
  });
  server.on('connection', (socket) => onConnection(new NodeConnection(socket)));
  const bound = await startListening(server, address);
  return { address: bound, close: () => new Promise((closed) => closeServer(server, closed)) };
}

function closeServer(server: net.Server, closed: () => void): void {
  if (!server.listening) {
    closed();
    return;
  }
  // The port is free immediately; the `close` event would also wait for every accepted connection.
  server.close();
  closed();
}

/**
 * The lookup and the connection have `timeoutMs` each, so that a slow resolver does not shorten the time to connect.
 */
async function connect(names: NameLookups, address: SocketAddress, options: DialOptions): Promise<Connection> {
  const what = `connect to ${formatAddress(address)}`;
  const { addresses, problem } = await find(names, address, what, options);
  try {
    return await connectToOne(addresses, address, what, options);
  } catch (thrown) {
    if (problem === undefined || !(thrown instanceof NetworkError)) throw thrown;
    const { code, message, cause, outcome, retriable } = thrown;
    const why = `${message} (at ${addresses.join(', ')}, the last known address; the lookup failed: ${problem.message})`;
    throw new NetworkError(code, why, { cause, outcome, retriable });
  }
}

async function find(
  names: NameLookups,
  { host }: SocketAddress,
  what: string,
  { timeoutMs, signal }: ConnectOptions,
): Promise<FoundAddresses> {
  const deadline = Promise.withResolvers<never>();
  deadline.promise.catch(() => {});
  const onAbort = (): void => deadline.reject(aborted(what));
  const timer = nodeClock.setTimer(timeoutMs, () => {
    const message = `${what}: the name ${host} has not been resolved within ${timeoutMs} ms`;
    deadline.reject(new NetworkError('NETWORK_TIMEOUT', message, { retriable: true }));
  });
  signal?.addEventListener('abort', onAbort, { once: true });
  if (signal?.aborted) onAbort();
  try {
    return await names.find(host, deadline.promise);
  } catch (thrown) {
    throw thrown instanceof NetworkError ? thrown : networkError(what, thrown);
  } finally {
    timer.cancel();
    signal?.removeEventListener('abort', onAbort);
  }
}

function connectToOne(
  addresses: readonly string[],
  address: SocketAddress,
  what: string,
  { timeoutMs, signal, keepAliveMs }: DialOptions,
): Promise<Connection> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(aborted(what));
      return;
    }
    const socket = loadNet().connect({
      host: address.host,
      port: address.port,
      noDelay: true,
      allowHalfOpen: true,
      lookup: (_host, { all }, callback) => {
        const found = addresses.map((one) => ({ address: one, family: loadNet().isIP(one) }));
        // Without family autoselection, Node asks for a single address.
        if (all === true || found[0] === undefined) callback(null, found);
        else callback(null, found[0].address, found[0].family);
      },
    });
    const settle = (): void => {
      timer.cancel();
      signal?.removeEventListener('abort', onAbort);
      socket.off('error', onError);
    };
    const fail = (error: NetworkError): void => {
      settle();
      socket.on('error', () => {});
      socket.destroy();
      reject(error);
    };
    const onError = (error: Error): void => fail(networkError(what, error));
    const onAbort = (): void => fail(aborted(what));
    const timer = nodeClock.setTimer(timeoutMs, () => {
      fail(new NetworkError('NETWORK_TIMEOUT', `${what}: no response within ${timeoutMs} ms`, { retriable: true }));
    });
    signal?.addEventListener('abort', onAbort, { once: true });
    socket.once('error', onError);
    socket.once('connect', () => {
      settle();
      socket.pause();
      if (keepAliveMs > 0) socket.setKeepAlive(true, keepAliveMs);
      resolve(new NodeConnection(socket));
    });
  });
}

function aborted(what: string): NetworkError {
  return new NetworkError('NETWORK_CLOSED', `${what}: aborted`);
}
