import type { Clock, Connection, Logger, Random, SocketAddress } from '@streambus/runtime';

/** The client's access to its environment. A simulation injects its own implementation. */
export interface ClientPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /**
   * Opens a connection, secured if the client uses TLS.
   *
   * @throws NetworkError or TlsError
   */
  dial(address: SocketAddress, timeoutMs: number): Promise<Connection>;
}
