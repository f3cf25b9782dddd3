import { type Network, type Tls, TlsError, type TlsErrorCode, type TlsPeer } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryNetwork,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { createTransport, defineChannel, type Peer, type TransportOptions } from '@streambus/transport';
import { expect, onTestFinished } from 'vitest';
import type { Hello } from '../../src/wire/hello.ts';
import { counterFrame } from './frame-bytes.ts';
import { dialRaw, helloOf, listenRaw, type RawConnection } from './raw-node.ts';
import { textCodec } from './scripted-messenger.ts';
import { addressOf } from './simulated-world.ts';

export const kept = defineChannel({ name: 'c', codec: textCodec, maxQueuedMessages: 2, backpressure: true });
export const dropped = defineChannel({ name: 'd', codec: textCodec, whilePeerIsDown: 'drop' });
export const credentials = { certificate: 'first', privateKey: '', authorities: '' };
export const untrusted: TlsPeer = { verified: false, problem: 'not trusted' };
export const ping = counterFrame('ping', 1);

export const peerOf = (id: number): Peer => ({ id, address: addressOf(id) });

export function certified(...names: string[]) {
  return {
    verified: true,
    names,
    fingerprint: '',
    validFromMs: 0,
    validUntilMs: 2 ** 50,
    roles: ['client', 'server'],
  } as const;
}

/** TLS without a handshake, whose result the test decides. */
class ScriptedTls implements Tls {
  result: TlsPeer | TlsErrorCode = untrusted;
  clientUsesTls = true;
  /** The role and the own certificate of each handshake. */
  readonly handshakes: string[] = [];
  readonly checkCredentials = () => certified('node-5');
  readonly isRequested = async () => this.clientUsesTls;
  readonly secure: Tls['secure'] = async (connection, { role, credentials }) => {
    this.handshakes.push(`${role} ${credentials.certificate}`);
    if (typeof this.result !== 'string') return { connection, peer: this.result, protocol: 'TLSv1.3' };
    connection.destroy();
    throw new TlsError(this.result, 'TLS failed');
  };
}

/**
 * Starts node 5 in virtual time, without peers. The test plays the other nodes: lower ids dial it, and higher ids
 * listen. It retries after 500 to 1,000 ms, and must leave no timer or connection when it stops after the test.
 */
export async function startScriptedNode(options: Partial<TransportOptions> = {}) {
  const [clock, logger, tls] = [
    createManualClock({ monotonicMs: 1_000_000 }),
    createRecordingLogger(),
    new ScriptedTls(),
  ];
  const network = createMemoryNetwork({ clock });
  /** The ids at whose addresses it has tried to connect. */
  const dialled: number[] = [];
  const client = { host: '127.0.0.1' };
  const observed: Network = {
    listen: (address, accept) =>
      network.listen(address, (connection) =>
        accept(Object.defineProperty(connection, 'remoteAddress', { value: { ...client, port: 1 } })),
      ),
    connect(address, connectOptions) {
      dialled.push(address.port - addressOf(0).port);
      return network.connect(address, connectOptions);
    },
  };
  const backoff = { minBackoffMs: 1000, maxBackoffMs: 1000, backoffResetAfterMs: 100 };
  const transport = createTransport(
    { clusterId: 'simulated', nodeId: 5, listen: addressOf(5), channels: [kept, dropped], ...backoff, ...options },
    { clock, network: observed, tls, logger, random: createSeededRandom(1) },
  );
  const events: string[] = [];
  const failures: string[] = [];
  transport.subscribe({
    onPeerUp: ({ id }) => events.push(`up ${id}`),
    onPeerDown: (id, reason) => events.push(`down ${id} ${reason}`),
    onPeerGone: (id) => events.push(`gone ${id}`),
    onPeerRemoved: (id) => events.push(`removed ${id}`),
    onPeerAddress: ({ id, address }) => events.push(`address ${id} ${address.port}`),
    onUnreachable: (id, cause) => events.push(`unreachable ${id} ${cause}`),
    onRoom: (id, channel) => events.push(`room ${id} ${channel}`),
    onGuestUp: (id) => events.push(`guest up ${id}`),
    onGuestDown: (id) => events.push(`guest down ${id}`),
    onConnectFailed: (id, { failure }) => failures.push(`${id} ${failure}`),
  });
  await transport.start();
  onTestFinished(async () => {
    await clock.until(transport.stop());
    await clock.settle();
    expect({ timers: clock.pendingTimers, ends: network.openEnds }).toEqual({ timers: 0, ends: 0 });
  });

  async function say(raw: RawConnection | undefined, ...bytes: Uint8Array[]): Promise<void> {
    if (bytes.length > 0) raw?.say(...bytes);
    await clock.settle();
  }
  async function dial(...bytes: Uint8Array[]): Promise<RawConnection> {
    const raw = await clock.until(dialRaw(network, 5));
    await say(raw, ...bytes);
    return raw;
  }
  /** Dials with a hello, but sends no first frame. */
  async function greet(id: number, more: Partial<Hello> = {}): Promise<RawConnection> {
    const raw = await dial();
    raw.sayHello(helloOf(id, 5, more));
    await clock.settle();
    return raw;
  }
  return {
    clock,
    network,
    tls,
    logger,
    transport,
    client,
    dialled,
    failures,
    say,
    dial,
    greet,
    async connect(id: number, more: Partial<Hello> = {}): Promise<RawConnection> {
      const raw = await greet(id, more);
      await say(raw, ping);
      return raw;
    },
    /** Responds to each connection with these bytes. @returns the connections so far */
    async listen(id: number, ...bytes: Uint8Array[]): Promise<RawConnection[]> {
      const accepted: RawConnection[] = [];
      await listenRaw(network, id, (raw) => {
        accepted.push(raw);
        if (bytes.length > 0) raw.say(...bytes);
      });
      return accepted;
    },
    async setPeers(...ids: number[]): Promise<void> {
      transport.setPeers(ids.map(peerOf));
      await clock.settle();
    },
    /** The events since the last call. */
    async take(): Promise<string[]> {
      await clock.settle();
      return events.splice(0);
    },
    firstPeer: () => transport.metrics().peers[0],
    refusals: () =>
      Object.fromEntries(Object.entries(transport.metrics().refusedHandshakes).filter(([, count]) => count !== 0)),
  };
}

export type ScriptedNode = Awaited<ReturnType<typeof startScriptedNode>>;
