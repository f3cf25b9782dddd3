import { connectKafka, type KafkaClient } from '@streambus-testing/harness';

/** A connection to a broker that is used as the protocol says and no further. */
export type WireConnection = KafkaClient;

/** Connects to a broker on this machine. @throws NetworkError when the port is closed */
export async function openWireConnection(port: number): Promise<WireConnection> {
  return await connectKafka(port, { clientId: 'wire' });
}

/** Connects again and again, as clients do while a broker is away. */
export async function reopenWireConnection(port: number, deadlineMs = 60_000): Promise<WireConnection> {
  const deadline = performance.now() + deadlineMs;
  for (;;) {
    try {
      return await openWireConnection(port);
    } catch (thrown) {
      if (performance.now() > deadline) throw thrown;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}

/** Runs something on a connection of its own. */
export async function withWireConnection<T>(port: number, run: (connection: WireConnection) => Promise<T>): Promise<T> {
  using connection = await openWireConnection(port);
  return await run(connection);
}
