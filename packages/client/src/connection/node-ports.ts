import { type Logger, silentLogger } from '@streambus/runtime';
import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import type { TlsOptions } from '../options/connect-options.ts';
import type { ClientPorts } from './ports.ts';

/** The clock, random numbers and connections of this machine. */
export function nodePorts(tls: TlsOptions | undefined, logger?: Logger): ClientPorts {
  const network = createNodeNetwork();
  return {
    clock: nodeClock,
    random: nodeRandom,
    logger: logger ?? silentLogger,
    async dial(address, timeoutMs) {
      const connection = await network.connect(address, { timeoutMs });
      if (tls === undefined) return connection;
      // Loaded lazily, so that programs without TLS do not pay for it.
      const { secure } = await import('./secure.ts');
      return secure(connection, address.host, tls, timeoutMs);
    },
  };
}
