import type { FileRange } from '../../ports/file-range.ts';
import type { Connection, Listener, Network } from '../../ports/network.ts';
import { createMemoryDisk } from '../memory-disk.ts';
import { bytesOf, type ComplianceCase, refusalOf, requireEqual, requireThat } from './compliance-case.ts';
import { ConnectionRecorder } from './connection-recorder.ts';

/** A network, and a host name at which a case may listen. */
export interface NetworkSubject {
  readonly network: Network;
  readonly host: string;
}

interface NetworkBench extends NetworkSubject {
  listen(onConnection: (connection: Connection) => void, port?: number): Promise<Listener>;
  connect(port: number): Promise<Connection>;
  /** Both ends of a new connection. */
  pair(): Promise<{ readonly client: Connection; readonly server: Connection }>;
}

/** Makes a case that closes what it has opened. */
function networkCase(name: string, body: (bench: NetworkBench) => Promise<void>): ComplianceCase<NetworkSubject> {
  return {
    name,
    async run({ network, host }) {
      const listeners: Listener[] = [];
      const connections: Connection[] = [];
      const listen = async (onConnection: (connection: Connection) => void, port = 0): Promise<Listener> => {
        const listener = await network.listen({ host, port }, (connection) => {
          connections.push(connection);
          onConnection(connection);
        });
        listeners.push(listener);
        return listener;
      };
      const connect = async (port: number): Promise<Connection> => {
        const connection = await network.connect({ host, port }, { timeoutMs: 5000 });
        connections.push(connection);
        return connection;
      };
      const pair = async () => {
        const accepted = Promise.withResolvers<Connection>();
        const listener = await listen((connection) => accepted.resolve(connection));
        const client = await connect(listener.address.port);
        return { client, server: await accepted.promise };
      };
      try {
        await body({ network, host, listen, connect, pair });
      } finally {
        for (const connection of connections) connection.destroy();
        for (const listener of listeners) await listener.close();
      }
    },
  };
}

/** A connection whose far side echoes what it receives. */
class Echo {
  readonly #own: ConnectionRecorder;
  #passes = 0;

  constructor({ client, server }: { readonly client: Connection; readonly server: Connection }) {
    this.#own = new ConnectionRecorder(client);
    server.start({ onData: (chunk) => server.write([chunk]), onClose() {} });
  }

  /** Waits for one round trip on the network. */
  async pass(): Promise<void> {
    this.#passes++;
    this.#own.connection.write([new Uint8Array(1)]);
    await this.#own.until(() => this.#own.received.length === this.#passes);
  }
}

function numbered(length: number, step: number): Uint8Array {
  return Uint8Array.from({ length }, (_, index) => (index * step + (index >> 8)) & 0xff);
}

/** The compliance suite for `Network`. */
export const networkCompliance: readonly ComplianceCase<NetworkSubject>[] = [
  networkCase('Listen: port 0 becomes a real one, another for each listener', async ({ listen }) => {
    const first = await listen(() => {});
    const second = await listen(() => {});
    requireThat(first.address.port > 0, 'the listener has a port');
    requireThat(second.address.port !== first.address.port, 'two listeners have different ports');
  }),

  networkCase('Listen: a port that is taken is NETWORK_ADDRESS_IN_USE, naming it', async ({ listen }) => {
    const { port } = (await listen(() => {})).address;
    const refusal = await refusalOf(listen(() => {}, port));
    requireEqual(refusal.code, 'NETWORK_ADDRESS_IN_USE');
    requireThat(refusal.message.includes(String(port)), 'the message names the port');
  }),

  networkCase(
    'Listen: close: harmless twice, frees the port, leaves accepted connections alone',
    async ({ listen, connect }) => {
      const accepted = Promise.withResolvers<Connection>();
      const listener = await listen((connection) => accepted.resolve(connection));
      const client = new ConnectionRecorder(await connect(listener.address.port));
      const server = await accepted.promise;
      await listener.close();
      await listener.close();
      requireEqual((await refusalOf(connect(listener.address.port))).code, 'NETWORK_REFUSED');
      await listen(() => {}, listener.address.port);
      server.start({ onData() {}, onClose() {} });
      server.write([bytesOf('still here')]);
      await client.until(() => client.received.length === 10);
    },
  ),

  networkCase(
    'Connect: nobody listens: NETWORK_REFUSED, retriable, naming the address',
    async ({ host, listen, connect }) => {
      const listener = await listen(() => {});
      await listener.close();
      const refusal = await refusalOf(connect(listener.address.port));
      requireEqual([refusal.code, 'retriable' in refusal && refusal.retriable], ['NETWORK_REFUSED', true]);
      requireThat(refusal.message.includes(`${host}:${listener.address.port}`), 'the message names the address');
    },
  ),

  networkCase(
    'Connect: a signal ends an attempt, before it begins and while it is under way: NETWORK_CLOSED',
    async ({ network, host, listen }) => {
      const listener = await listen(() => {});
      const address = { host, port: listener.address.port };
      const early = network.connect(address, { timeoutMs: 5000, signal: AbortSignal.abort() });
      requireEqual((await refusalOf(early)).code, 'NETWORK_CLOSED');
      const abort = new AbortController();
      const late = network.connect(address, { timeoutMs: 5000, signal: abort.signal });
      abort.abort();
      requireEqual((await refusalOf(late)).code, 'NETWORK_CLOSED');
    },
  ),

  networkCase('Connect: both ends agree on their addresses', async ({ pair }) => {
    const { client, server } = await pair();
    requireEqual(client.remoteAddress, server.localAddress);
    requireEqual(server.remoteAddress, client.localAddress);
  }),

  networkCase('Bytes: arrive whole and in order, both ways at once', async ({ pair }) => {
    const { client, server } = await pair();
    const clientRecord = new ConnectionRecorder(client);
    const serverRecord = new ConnectionRecorder(server);
    const up = numbered(200_000, 3);
    const down = numbered(150_000, 5);
    for (let at = 0; at < up.length; at += 997)
      client.write([up.subarray(at, at + 500), up.subarray(at + 500, at + 997)]);
    for (let at = 0; at < down.length; at += 4096) server.write([down.subarray(at, at + 4096)]);
    await serverRecord.until(() => serverRecord.received.length === up.length);
    await clientRecord.until(() => clientRecord.received.length === down.length);
    requireEqual(Buffer.compare(serverRecord.received, up), 0);
    requireEqual(Buffer.compare(clientRecord.received, down), 0);
  }),

  networkCase('Bytes: written before the reader starts wait for it', async ({ pair }) => {
    const { client, server } = await pair();
    new ConnectionRecorder(client);
    client.write([bytesOf('early')]);
    const ear = new ConnectionRecorder(server);
    await ear.until(() => ear.received.length === 5);
    requireEqual(Buffer.from(ear.received).toString(), 'early');
  }),

  networkCase('Bytes: parts of files arrive in their place, where they can be sent', async ({ pair }) => {
    const { client, server } = await pair();
    new ConnectionRecorder(server);
    const ear = new ConnectionRecorder(client);
    if (server.sendsFiles !== true) return;
    const disk = createMemoryDisk();
    const file = await disk.open('/file', 'write');
    const content = numbered(300_000, 7);
    await file.write([content], 0);
    const part = (from: number, length: number): FileRange => ({ file, position: from, length });
    const sent = new Promise<void>((resolve) => {
      server.write([bytesOf('head'), part(100, 200_000), bytesOf('middle'), part(5, 10)], resolve);
    });
    server.write([part(0, 300_000)]);
    server.end();
    await sent;
    await ear.untilHeard('end');
    const expected = [bytesOf('head'), content.subarray(100, 200_100), bytesOf('middle'), content.subarray(5, 15)];
    requireEqual(Buffer.compare(ear.received, Buffer.concat([...expected, content])), 0);
  }),

  networkCase('Bytes: of empty chunks are none', async ({ pair }) => {
    const { client, server } = await pair();
    new ConnectionRecorder(client);
    const ear = new ConnectionRecorder(server);
    requireEqual(client.write([]), true);
    requireEqual(client.write([new Uint8Array(0)]), true);
    client.write([bytesOf('x')]);
    await ear.until(() => ear.received.length === 1);
  }),

  networkCase('Bytes: belong to the receiver: changing them there or here later disturbs nobody', async ({ pair }) => {
    const { client, server } = await pair();
    const clientRecord = new ConnectionRecorder(client);
    const echo = new ConnectionRecorder(server);
    client.write([bytesOf('ping')]);
    await echo.until(() => echo.received.length === 4);
    echo.received.fill(0);
    server.write([bytesOf('pong')]);
    await clientRecord.until(() => clientRecord.received.length === 4);
    requireEqual(Buffer.from(clientRecord.received).toString(), 'pong');
  }),

  networkCase(
    'Holding back: a reader that pauses fills the writer’s queue; write says so, and onDrain tells when it is empty',
    async ({ pair }) => {
      const { client, server } = await pair();
      const reader = new ConnectionRecorder(server);
      reader.connection.pause();
      const writer = new ConnectionRecorder(client);
      const time = new Echo(await pair());
      const chunk = new Uint8Array(256 * 1024);
      let written = 0;
      // The kernel's socket buffers absorb a few megabytes first.
      while (client.write([chunk])) {
        written += chunk.length;
        await time.pass();
      }
      written += chunk.length;
      requireThat(client.queuedBytes > 0, 'queuedBytes counts what waits');
      requireThat(!writer.heard.includes('drain'), 'onDrain is not called while the queue is full');
      reader.connection.resume();
      await writer.untilHeard('drain');
      requireEqual(client.queuedBytes, 0);
      await reader.until(() => reader.received.length === written);
    },
  ),

  networkCase('Holding back: onSent tells when the memory of the chunks can be used again', async ({ pair }) => {
    const { client, server } = await pair();
    const reader = new ConnectionRecorder(server);
    new ConnectionRecorder(client);
    const chunk = new Uint8Array(512 * 1024);
    for (let round = 1; round <= 20; round++) {
      chunk.fill(round);
      await new Promise<void>((resolve) => void client.write([chunk.subarray(0, 10), chunk.subarray(10)], resolve));
    }
    await reader.until(() => reader.received.length === 20 * chunk.length);
    for (let round = 1; round <= 20; round++) {
      const bytes = reader.received.subarray((round - 1) * chunk.length, round * chunk.length);
      requireThat(Buffer.compare(bytes, chunk.fill(round)) === 0, `round ${round} arrives as it was written`);
    }
  }),

  networkCase('Holding back: a paused reader hears nothing until it resumes', async ({ pair }) => {
    const { client, server } = await pair();
    new ConnectionRecorder(client);
    const reader = new ConnectionRecorder(server);
    client.write([bytesOf('a')]);
    await reader.until(() => reader.received.length === 1);
    server.pause();
    client.write([bytesOf('b')]);
    // A round trip on a second connection shows that enough time has passed.
    const other = await pair();
    const otherRecord = new ConnectionRecorder(other.server);
    new ConnectionRecorder(other.client);
    other.client.write([bytesOf('x')]);
    await otherRecord.until(() => otherRecord.received.length === 1);
    requireEqual(reader.received.length, 1);
    server.resume();
    await reader.until(() => reader.received.length === 2);
  }),

  networkCase('The end: end: what is queued arrives first; the other half stays open', async ({ pair }) => {
    const { client, server } = await pair();
    const clientRecord = new ConnectionRecorder(client);
    const serverRecord = new ConnectionRecorder(server);
    client.write([new Uint8Array(300_000)]);
    client.end();
    await serverRecord.untilHeard('end');
    requireEqual(serverRecord.received.length, 300_000);
    server.write([bytesOf('response')]);
    await clientRecord.until(() => clientRecord.received.length === 'response'.length);
    requireThat(!clientRecord.heard.includes('close'), 'the connection stays open until both have ended');
    server.end();
    await clientRecord.untilHeard('close');
    await serverRecord.untilHeard('close');
    requireEqual([clientRecord.closedWith, serverRecord.closedWith], [undefined, undefined]);
    requireEqual(clientRecord.heard.filter((event) => event === 'close').length, 1);
  }),

  networkCase('The end: without onEnd the connection is ended in turn', async ({ pair }) => {
    const { client, server } = await pair();
    const clientRecord = new ConnectionRecorder(client);
    const serverRecord = new ConnectionRecorder(server, { hearsEnd: false });
    client.end();
    await clientRecord.untilHeard('end');
    await clientRecord.untilHeard('close');
    await serverRecord.untilHeard('close');
  }),

  networkCase('The end: after end, write returns false and sends nothing', async ({ pair }) => {
    const { client, server } = await pair();
    new ConnectionRecorder(client);
    const serverRecord = new ConnectionRecorder(server);
    client.end();
    requireEqual(client.write([bytesOf('too late')]), false);
    await serverRecord.untilHeard('end');
    requireEqual(serverRecord.received.length, 0);
  }),

  networkCase(
    'The end: destroy: closes without error here, is noticed there; harmless twice; nothing is heard after close',
    async ({ pair }) => {
      const { client, server } = await pair();
      const clientRecord = new ConnectionRecorder(client);
      const serverRecord = new ConnectionRecorder(server, { hearsEnd: false });
      client.destroy();
      client.destroy();
      requireEqual(client.write([bytesOf('x')]), false);
      await clientRecord.untilHeard('close');
      await serverRecord.untilHeard('close');
      requireEqual(clientRecord.closedWith, undefined);
      requireEqual(clientRecord.heard.at(-1), 'close');
      requireEqual(serverRecord.heard.at(-1), 'close');
    },
  ),

  networkCase('The end: destroyed before it was started: its owner still hears the close', async ({ pair }) => {
    const { client } = await pair();
    client.destroy();
    const ear = new ConnectionRecorder(client);
    await ear.untilHeard('close');
  }),

  networkCase(
    'The end: a hundred connections opened and dropped leave the listener serving',
    async ({ listen, connect }) => {
      let accepted = 0;
      const listener = await listen((connection) => {
        accepted++;
        connection.start({
          onData: (chunk) => connection.write([chunk]),
          onClose() {},
        });
      });
      for (let round = 0; round < 100; round++) (await connect(listener.address.port)).destroy();
      const client = await connect(listener.address.port);
      const ear = new ConnectionRecorder(client);
      client.write([bytesOf('echo')]);
      await ear.until(() => ear.received.length === 4);
      requireEqual(accepted, 101);
    },
  ),
];
