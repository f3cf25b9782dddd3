import { apis } from '@streambus/kafka';
import { createNodeNetwork, nodeClock } from '@streambus/runtime/node';
import { startSlowLink } from '@streambus/runtime/testing';
import { type RunningBroker, type StartBrokerOptions, startBroker } from 'streambus';
import { afterAll, beforeAll } from 'vitest';
import { connectClient, type ProtocolClient } from './protocol-client.ts';
import { type RunAgainst, runAgainst } from './run-command.ts';
import { given } from './test-broker.ts';
import { type Variation, varied } from './variations.ts';

/** Brokers of one cluster in this process, and a client of each, shared by the tests of one file. */
export interface TestCluster {
  readonly ids: readonly number[];
  broker(id: number): RunningBroker;
  client(id: number): ProtocolClient;
  readonly run: RunAgainst;
  /** Starts the next of the brokers that were not there from the beginning. */
  startNext(): Promise<void>;
  /** The leader of each partition of a topic, as one broker reports it; -1 for none. */
  leadersOf(topic: string, told: number): Promise<number[]>;
}

let clusters = 0;

/**
 * Starts `count` brokers, with ids from 1 unless they are varied, before the tests of a file and closes them behind them.
 *
 * @param options - `presentCount`: how many of them start; the others are as if they had never been there
 */
export function useCluster(
  count: number,
  config: StartBrokerOptions['config'] = {},
  { presentCount = count, ...variation }: Variation & { readonly presentCount?: number } = {},
): TestCluster {
  // Loopback addresses that no other test has.
  const network = `127.${3 + ((process.pid >>> 8) % 250)}.${process.pid & 0xff}`;
  // Files share a process one after the other: what an earlier one has closed is free again.
  const first = (clusters++ % 15) * 16;
  const { idsFromZero = false, linkDelayMs = 0 } = variation;
  const firstId = idsFromZero ? 0 : 1;
  const ids = Array.from({ length: count }, (_, index) => firstId + index);
  const addressOf = (id: number, port: number) => ({ host: `${network}.${first + 1 + id - firstId}`, port });
  const peers = ids.map((id) => ({ id, address: addressOf(id, 9093) }));
  const links: AsyncDisposable[] = [];
  /** Puts a slow link at the address that the peers know. */
  const listenBehindLink = async (id: number) => {
    const [listen, target] = [addressOf(id, 9093), addressOf(id, 9094)];
    links.push(
      await startSlowLink({ listen, target, delayMs: linkDelayMs }, { network: createNodeNetwork(), clock: nodeClock }),
    );
    return { peerAdvertise: listen, peerListen: target };
  };
  const brokers: RunningBroker[] = [];
  const clients: ProtocolClient[] = [];
  const start = async (nodeIds: readonly number[]): Promise<void> => {
    const defaults = { peers, offsetsTopicNumPartitions: 3 };
    const started = nodeIds.map(async (nodeId) => {
      const link = linkDelayMs > 0 ? await listenBehindLink(nodeId) : {};
      return startBroker(varied({ config: { ...defaults, ...link, ...config, nodeId } }, variation));
    });
    for (const broker of await Promise.all(started)) {
      brokers.push(broker);
      clients.push(await connectClient(broker.bootstrap));
    }
  };
  beforeAll(() => start(ids.slice(0, presentCount)));
  afterAll(async () => {
    for (const each of clients) await each[Symbol.asyncDispose]();
    await Promise.all(brokers.map((broker) => broker.close()));
    for (const link of links) await link[Symbol.asyncDispose]();
  });
  const client = (id: number): ProtocolClient => given(clients[id - firstId]);
  return {
    ids,
    client,
    broker: (id) => given(brokers[id - firstId]),
    run: runAgainst(() => brokers.map(({ bootstrap }) => bootstrap).join()),
    startNext: () => start([firstId + brokers.length]),
    async leadersOf(topic, told) {
      const { topics } = await client(told).call(apis.metadata, 9, { topics: [{ name: topic }] });
      return given(topics[0])
        .partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
        .map(({ leaderId }) => leaderId);
    },
  };
}
