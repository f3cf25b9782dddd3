import { apis } from '@streambus/kafka';
import { withWireConnection } from '../wire-connection.ts';

/** The brokers of a cluster: their ports for clients, by id. */
export type Ports = ReadonlyMap<number, number>;

const deadlineMs = 120_000;
const retryAfterMs = 50;

/** Waits until all replicas are in sync, and every feature is at the highest level that the brokers support. */
export async function untilSettled(ports: Ports): Promise<void> {
  const [port = 0] = ports.values();
  const deadline = performance.now() + deadlineMs;
  for (;;) {
    const missing = await withWireConnection(port, async (connection) => {
      const { topics } = await connection.call(apis.metadata, 9, { topics: null });
      const lagging = topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ isrNodes, leaderId }) => isrNodes.length < ports.size || leaderId < 0)
          .map(({ partitionIndex }) => `${name}-${partitionIndex} lacks replicas in sync`),
      );
      const { supportedFeatures, finalizedFeatures } = await connection.call(apis.apiVersions, 3, {
        clientSoftwareName: 'streambus',
        clientSoftwareVersion: '1',
      });
      const low = supportedFeatures.filter(
        ({ name, maxVersion }) => finalizedFeatures.find((one) => one.name === name)?.maxVersionLevel !== maxVersion,
      );
      return [...lagging, ...low.map(({ name }) => `${name} is not at its highest level`)];
    });
    if (missing.length === 0) return;
    if (performance.now() > deadline) throw new Error(`not within ${deadlineMs} ms: ${missing.join('; ')}`);
    await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
  }
}
