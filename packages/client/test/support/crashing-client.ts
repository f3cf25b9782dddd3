import { nodePorts } from '../../src/connection/node-ports.ts';
import type { ClientPorts } from '../../src/index.ts';

/** Ports of a client that loses its connections at once and for good, as if its process had crashed. */
export function createCrashingPorts(): { readonly ports: Partial<ClientPorts>; crash(): void } {
  const { dial } = nodePorts(undefined);
  const connections: Awaited<ReturnType<ClientPorts['dial']>>[] = [];
  let hasCrashed = false;
  const crash = (): void => {
    hasCrashed = true;
    for (const connection of connections.splice(0)) connection.destroy();
  };
  const ports: Partial<ClientPorts> = {
    async dial(...parameters) {
      const connection = await dial(...parameters);
      connections.push(connection);
      if (hasCrashed) crash();
      return connection;
    },
  };
  return { ports, crash };
}
