import { type Logger, onAbort, silentLogger } from '@streambus/runtime';
import { createNodeNetwork, nodeClock, nodeRandom, processName } from '@streambus/runtime/node';
import { ClientError } from '../support/errors/client-error.ts';
import { guardLogger } from '../support/options/callbacks.ts';
import type { TlsOptions } from '../support/options/connect-options.ts';
import type { ClientPorts } from './ports.ts';

/**
 * The clock, random numbers and connections of this machine.
 *
 * @throws ClientError `CLIENT_UNSUPPORTED` on a version of Node that is too old
 */
export function nodePorts(
  tls: TlsOptions | undefined,
  logger?: Omit<Logger, 'child'>,
  keepAliveMs = 60_000,
): ClientPorts {
  if (Number.parseInt(process.versions.node, 10) < 22 && !('bun' in process.versions || 'deno' in process.versions))
    throw new ClientError(
      'CLIENT_UNSUPPORTED',
      `this client needs Node 22 or later; this is ${process.versions.node}. Install one from nodejs.org, or put "npx -p node@26" before your command`,
    );
  const network = createNodeNetwork({ keepAliveMs });
  return {
    clock: nodeClock,
    random: nodeRandom,
    logger: logger ? guardLogger(logger) : silentLogger,
    processName,
    async dial(address, timeoutMs, signal) {
      const connection = await network.connect(address, { timeoutMs, ...(signal && { signal }) });
      if (tls === undefined) return connection;
      // Loaded lazily, so that programs without TLS do not pay for it.
      const { secure } = await import('./secure.ts');
      const secured = secure(connection, address.host, tls, timeoutMs);
      if (signal?.aborted) connection.destroy();
      return secured.finally(signal && onAbort(signal, () => connection.destroy()));
    },
  };
}
