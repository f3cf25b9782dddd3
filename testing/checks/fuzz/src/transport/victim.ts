import type { Peer, TransportMetrics } from '@streambus/transport';
import { startRemote, within } from '@streambus-testing/harness';
import { type BrokerLog, createBrokerLog } from '../broker-log.ts';
import type { PeerRecord } from './checked-peer.ts';

export interface VictimCalls {
  /** Resolves with the port. */
  start(): Promise<number>;
  setPeers(peers: readonly Peer[]): void;
  sample(): VictimSample;
  received(): Received;
  status(): VictimStatus;
  collectGarbage(): void;
  stop(): void;
}

/** What came of each peer since it became one, as the transport counts it; the checksum where the victim keeps one. */
export type Received = Record<number, PeerRecord>;

/** What became of the canaries, as the victim saw it. */
export interface VictimStatus {
  /** By canary. */
  readonly canaryMessages: Record<number, number>;
  readonly canaryProblems: string[];
}

/** The victim at one moment. */
export interface VictimSample {
  readonly rss: number;
  readonly heapUsed: number;
  readonly external: number;
  readonly arrayBuffers: number;
  /** Undefined where the system does not tell. */
  readonly descriptors: number | undefined;
  /** What keeps the process alive, by kind. */
  readonly resources: Readonly<Record<string, number>>;
  readonly metrics: TransportMetrics;
}

/** The process that is attacked. */
export interface Victim extends AsyncDisposable {
  readonly pid: number;
  readonly port: number;
  readonly log: BrokerLog;
  readonly isRunning: boolean;
  setPeers(peers: readonly Peer[]): Promise<void>;
  sample(): Promise<VictimSample>;
  received(): Promise<Received>;
  status(): Promise<VictimStatus>;
  collectGarbage(): Promise<void>;
  /** Ends the transport, and then waits for the process to end because nothing is left in it. @returns how it ended */
  stop(timeoutMs: number): Promise<number | string>;
}

const script = new URL('./victim-process.ts', import.meta.url);
const responseTimeoutMs = 30_000;

/** Starts the victim; it has no peers yet. */
export async function startVictim(): Promise<Victim> {
  const log = createBrokerLog();
  const remote = startRemote<VictimCalls>(script, 'the victim', {
    flags: ['--expose-gc'],
    onStderr: (text) => log.take(text),
  });
  const call: typeof remote.call = (name, ...parameters) =>
    within(responseTimeoutMs, `the victim did not respond to '${name}'`, remote.call(name, ...parameters));
  return {
    pid: remote.pid,
    port: await call('start'),
    log,
    get isRunning() {
      return remote.isRunning;
    },
    setPeers: (peers) => call('setPeers', peers),
    sample: () => call('sample'),
    received: () => call('received'),
    status: () => call('status'),
    collectGarbage: () => call('collectGarbage'),
    async stop(timeoutMs) {
      await call('stop');
      const timer = setTimeout(() => remote.signal('SIGKILL'), timeoutMs);
      return remote.ended.finally(() => clearTimeout(timer));
    },
    [Symbol.asyncDispose]: remote.kill,
  };
}
