/** The rules that hold for every owner of partitions and for every delay, in virtual time. */
import { delay } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { Cluster, GroupReadOptions, ReceivedRecord } from '../src/index.ts';
import { SimulatedBrokers } from './support/simulated-brokers.ts';
import { sessionMs } from './support/simulated-group.ts';
import { SimulatedProcess } from './support/simulated-process.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['CLIENT_FAULT_SEEDS'] ?? 15) }, (_, index) => firstSeed + index);

type Handle = (records: readonly ReceivedRecord[]) => Promise<void>;

const ways: Record<string, (cluster: Cluster, options: GroupReadOptions, handle: Handle) => Promise<void>> = {
  run: (cluster, options, handle) =>
    cluster.run('orders', { ...options, concurrency: 2 }, (record) => handle([record])),
  runBatches: (cluster, options, handle) => cluster.runBatches('orders', { ...options, maxRecords: 2 }, handle),
  async read(cluster, options, handle) {
    for await (const record of cluster.read('orders', options)) await handle([record]);
  },
};

async function start(seed: number) {
  const [random, clock] = [createSeededRandom(seed), createManualClock()];
  const network = createMemoryNetwork({ clock });
  const brokers = new SimulatedBrokers({ clock, random, network }, 2);
  await clock.until(Promise.all([brokers.start(), brokers.trouble(0)]));
  const spawn = () => new SimulatedProcess(clock, random, network, brokers.addresses);
  return { random, clock, brokers, spawn };
}

const cases = seeds.flatMap((seed) => Object.keys(ways).map((way) => [way, seed] as const));
const workMs = 1000;
const backlog = 160;

it.each(cases.flatMap(([way, seed]) => ['cut off', 'frozen', 'restarted'].map((fault) => [way, fault, seed] as const)))(
  '%s has one owner, starves no partition and catches up when a member is %s (TEST_SEED=%i)',
  async (way, fault, seed) => {
    const { random, clock, brokers, spawn } = await start(seed);
    const [sender, first, second] = [spawn(), spawn(), spawn()];
    const keys = 1 + random.below(4);
    const records = Array.from({ length: backlog }, (_, at) => ({ partition: 0, key: `${at % keys}`, value: '' }));
    await clock.until(sender.cluster.sendAll('orders', records));
    const started: string[] = [];
    const trespasses: string[] = [];
    const consume = (rack: string, { cluster, clock: own }: SimulatedProcess) =>
      ways[way]?.(cluster, { group: 'bakery', rack }, (taken) => {
        if ((brokers.group.owner ?? rack) !== rack) trespasses.push(`${rack} at ${clock.monotonicMs()} ms`);
        started.push(...taken.map(({ partition, offset }) => `${partition} ${offset}`));
        return delay(own, workMs);
      });
    const running = [consume('first', first)];
    await clock.advance(3000 + random.below(5000));
    running.push(consume('second', second));

    await clock.until(sender.cluster.send('orders', { partition: 1, value: 'urgent' }));
    await clock.advance(5 * workMs);
    expect(started).toContain('1 0');

    // At least one fault must outlast the session.
    const faultMs = seed === firstSeed ? 100_000 : 1000 + random.below(119_000);
    if (fault === 'restarted') await clock.until(first.cluster.close());
    else {
      const heal = fault === 'frozen' ? first.freeze() : first.cutOff();
      await clock.advance(faultMs);
      if (fault === 'cut off' && faultMs > 60_000)
        expect(first.logger.lines.map(({ level }) => level)).toContain('warn');
      heal();
      await clock.advance(10_000);
    }
    const left = backlog + 1 - new Set(started).size;
    const endMs = clock.monotonicMs() + 2 * left * workMs + sessionMs;
    while (new Set(started).size <= backlog && clock.monotonicMs() < endMs) await clock.advance(5000);
    expect(new Set(started).size).toBe(backlog + 1);
    expect(trespasses).toEqual([]);
    if (fault === 'restarted') expect(started).toHaveLength(backlog + 1);
    await clock.until(Promise.all([...running, ...[sender, first, second].map(({ cluster }) => cluster.close())]));
  },
);

it.each(seeds.flatMap((seed) => ['slow', 'cut off'].map((fault) => [fault, seed] as const)))(
  'a producer that is %s needs two round trips for its backlog (TEST_SEED=%i)',
  async (fault, seed) => {
    const { random, clock, spawn } = await start(seed);
    const sender = spawn();
    const send = () => sender.cluster.send('orders', { partition: 0, value: 'coffee' });
    await clock.until(send());
    // A handshake that takes longer than `connectTimeoutMs` fails.
    const roundTripMs = 1500 + random.below(3400);
    const heal = fault === 'cut off' ? sender.cutOff() : undefined;
    sender.latencyMs = roundTripMs;
    const written: Promise<number>[] = [];
    for (let left = 100 + random.below(500); left > 0; left--) {
      written.push(send().then(() => clock.monotonicMs()));
      await clock.advance(200);
    }
    heal?.();
    const healedMs = clock.monotonicMs();
    const times = await clock.until(Promise.all(written));
    // After a cut, the first round trip begins with a connection, and ends with the first record.
    const fromMs = fault === 'slow' ? healedMs : (times[0] ?? 0) - roundTripMs;
    expect(Math.max(...times) - fromMs).toBeLessThan(2 * roundTripMs + 100);
    await clock.until(sender.cluster.close());
  },
);
