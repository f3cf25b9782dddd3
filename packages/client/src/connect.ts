import { type Logger, silentLogger } from '@streambus/runtime';
import { type Cluster, createCluster } from './cluster.ts';
import { nodePorts } from './connection/node-ports.ts';
import type { ConnectOptions } from './support/options/connect-options.ts';

/** An outage must be visible also in a program that has no logger. */
const warningLogger: Logger = {
  ...silentLogger,
  warn: ({ code }, message) =>
    process.emitWarning(message, 'StreamBusWarning', typeof code === 'string' ? code : undefined),
};

/**
 * Connects to a cluster. Returns at once: the first call opens a connection.
 *
 * @param brokers - `HOST:PORT` of one or more brokers. The others are found through them
 * @throws ClientError `CLIENT_INVALID` that names each invalid option
 */
export function connect(brokers: string | readonly string[], options: ConnectOptions = {}): Cluster {
  const tls = options?.tls === true ? {} : options?.tls || undefined;
  return createCluster(brokers, options, nodePorts(tls, options?.logger ?? warningLogger, options?.keepAliveMs));
}
