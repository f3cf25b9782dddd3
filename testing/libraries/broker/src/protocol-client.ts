import { type Api, createProtocolClient, type RequestInputOf, type ResponseOf, versionsOf } from '@streambus/kafka';
import { createNodeNetwork, nodeClock } from '@streambus/runtime/node';
import { parseSocketAddress } from '@streambus/settings';

/** A client that knows the protocol and nothing else: what it sends is what it is told to, and it hides no response. */
export interface ProtocolClient extends AsyncDisposable {
  /** Sends a request and resolves with its response; rejects when the broker ends the connection first. */
  call<A extends Api>(api: A, version: number, body: RequestInputOf<A>): Promise<ResponseOf<A>>;
  /** Sends a request that gets no response. */
  tell<A extends Api>(api: A, version: number, body: RequestInputOf<A>): void;
  /** Sends bytes as they are; a frame's length goes before it. */
  write(bytes: Uint8Array): void;
  /** The next frame that is not the response to a {@link call}, without its length. */
  nextFrame(): Promise<Uint8Array>;
  /** Resolves when the connection is over. */
  readonly ended: Promise<void>;
}

/** Connects to where a broker listens. */
export async function connectClient(bootstrap: string): Promise<ProtocolClient> {
  const address = parseSocketAddress(bootstrap) ?? { host: bootstrap, port: 0 };
  const connection = await createNodeNetwork().connect(address, { timeoutMs: 10_000 });
  const frames: Uint8Array[] = [];
  const readers: PromiseWithResolvers<Uint8Array>[] = [];
  const client = createProtocolClient(connection, {
    clock: nodeClock,
    clientId: 'protocol-test',
    onUnexpected(frame) {
      const reader = readers.shift();
      if (reader === undefined) frames.push(frame);
      else reader.resolve(frame);
    },
  });
  void client.closed.then(() => {
    for (const { reject } of readers) reject(new Error('the broker closed the connection'));
  });
  return {
    ended: client.closed,
    call: (api, version, body) => client.call(api, version, body),
    tell: (api, version, body) => client.send(api, version, body),
    write: (bytes) => client.write([bytes]),
    nextFrame() {
      const first = frames.shift();
      if (first !== undefined) return Promise.resolve(first);
      const reader = Promise.withResolvers<Uint8Array>();
      readers.push(reader);
      return reader.promise;
    },
    async [Symbol.asyncDispose]() {
      client.close();
      await client.closed;
    },
  };
}

/** The versions of an API that a broker serves, from the lowest, or from `from`, to the highest, or to `to`. */
export function servedVersions(api: Api, from = 0, to = Number.POSITIVE_INFINITY): number[] {
  const { minServedVersion, maxServedVersion } = versionsOf(api);
  const [first, last] = [Math.max(minServedVersion, from), Math.min(maxServedVersion, to)];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
