import { isFull } from '@streambus/runtime/seeds';
import {
  createManualClock,
  createMemoryNetwork,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { createCluster } from '../src/index.ts';
import { SimulatedBrokers } from './support/simulated-brokers.ts';

const value = new Uint8Array(100_000);

async function start(partitions: number, uploadBytesPerMs: number, options: Parameters<typeof createCluster>[1] = {}) {
  const [clock, random, logger] = [createManualClock(), createSeededRandom(1), createRecordingLogger()];
  const network = createMemoryNetwork({ clock });
  const brokers = new SimulatedBrokers({ clock, random, network, uploadBytesPerMs }, partitions);
  await clock.until(Promise.all([brokers.start(), brokers.trouble(0)]));
  let connections = 0;
  const dial: Parameters<typeof createCluster>[2]['dial'] = (address, timeoutMs) => {
    connections++;
    return network.connect(address, { timeoutMs });
  };
  const cluster = createCluster(brokers.addresses, options, { clock, random, logger, dial });
  return { clock, brokers, cluster, connections: () => connections };
}

it('sendAll succeeds on a link that needs longer for all records than their timeout', async () => {
  const { clock, brokers, cluster } = await start(1, 100);
  const records = Array.from({ length: 200 }, () => ({ value }));
  await expect(clock.until(cluster.sendAll(brokers.topic, records))).resolves.toBe(200);
  expect(clock.monotonicMs()).toBeGreaterThan(200_000);
  expect(brokers.partitions[0]?.end).toBe(200);
  await clock.until(cluster.close());
});

if (isFull()) {
  it('sendAll reads further ahead as a link shows that it is fast', async () => {
    const { clock, brokers, cluster } = await start(1, 100_000);
    let mostAhead = 0;
    function* records() {
      for (let taken = 0; taken < 400; taken++) {
        mostAhead = Math.max(mostAhead, taken - (brokers.partitions[0]?.end ?? 0));
        yield { value };
      }
    }
    await clock.until(cluster.sendAll(brokers.topic, records()));
    expect(mostAhead).toBeGreaterThan(150);
    await clock.until(cluster.close());
  });
}

it('a request does not time out while it waits for the upload of earlier ones', async () => {
  // Each request takes 10 s, and a broker has five in flight.
  const { clock, brokers, cluster, connections } = await start(15, 10, { maxRequestBytes: 150_000 });
  const sendToAll = (record: { value: Uint8Array | string }) =>
    clock.until(
      Promise.all(brokers.partitions.map((_, partition) => cluster.send(brokers.topic, { ...record, partition }))),
    );
  await sendToAll({ value: 'first' });
  const before = connections();
  await sendToAll({ value });
  expect(connections()).toBe(before);
  await clock.until(cluster.close());
});
