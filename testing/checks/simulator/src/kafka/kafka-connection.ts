import {
  type Api,
  createProtocolClient,
  type ProtocolClient,
  type RequestInputOf,
  type ResponseOf,
} from '@streambus/kafka';
import { type Clock, type Network, NetworkError, type SocketAddress } from '@streambus/runtime';

/** A request that may or may not have taken effect, or that was never sent. */
export class NoResponse extends Error {
  override readonly name = 'NoResponse';
}

/** One connection of a Kafka client. */
export class KafkaConnection {
  readonly #client: ProtocolClient;

  private constructor(client: ProtocolClient) {
    this.#client = client;
  }

  /** @throws NetworkError */
  static async open(
    address: SocketAddress,
    { network, clock, timeoutMs }: { readonly network: Network; readonly clock: Clock; readonly timeoutMs: number },
  ): Promise<KafkaConnection> {
    const connection = await network.connect(address, { timeoutMs });
    return new KafkaConnection(createProtocolClient(connection, { clock, clientId: 'simulated' }));
  }

  get isOver(): boolean {
    return this.#client.isClosed;
  }

  /** @throws NoResponse; after a timeout the connection is closed, as clients do it */
  async call<A extends Api>(
    api: A,
    version: number,
    request: RequestInputOf<A>,
    timeoutMs: number,
  ): Promise<ResponseOf<A>> {
    try {
      return await this.#client.call(api, version, request, timeoutMs);
    } catch (thrown) {
      throw thrown instanceof NetworkError ? new NoResponse(thrown.message) : thrown;
    }
  }

  close(): void {
    this.#client.close();
  }
}
