import { assert } from '@streambus/runtime';
import type { BrokerConfig } from 'streambus/internal';
import { describe, expect, it } from 'vitest';
import { createLoadedCluster } from './support/loaded-cluster.ts';

const secondUs = 1_000_000;
/** An event after such a gap finds the caches cold, and costs several times as much. */
const sleepUs = 10_000;
const probeHealthKey = 1048;
/** The messenger's kind (0 for a request) and id, and the length of the Kafka request. */
const requestPrefixBytes = 9;

/** Three brokers after their warm-up, with default timeouts. */
async function startCluster(brokerDemotionMode: BrokerConfig['brokerDemotionMode'], isLoaded: boolean) {
  const { world, cluster, load } = createLoadedCluster(3, { brokerDemotionMode, brokerSessionTimeoutMs: 3000 });
  const links = cluster.members.flatMap((from) =>
    cluster.members.filter((to) => to !== from).map((to) => cluster.network.link(from.machine, to.machine)),
  );
  for (const link of links) Object.assign(link, { delayUs: 200, jitterUs: 0 });
  cluster.boot();
  if (isLoaded) load.start();
  await world.run(15 * secondUs);
  let counts = { timer: 0, input: 0, turn: 0, wakeUps: 0, probes: 0, probers: new Set<number>() };
  for (const { process, transport } of cluster.lives) {
    const [wake, trySend] = [process.wake.bind(process), transport.trySend?.bind(transport)];
    assert(trySend !== undefined, 'brokers send their requests with trySend');
    let activeUs = 0;
    process.wake = (kind, callback) => {
      if (world.nowUs - activeUs > sleepUs) counts.wakeUps++;
      activeUs = world.nowUs;
      counts[kind]++;
      return wake(kind, callback);
    };
    transport.trySend = (to, channel, chunks) => {
      const bytes = Buffer.concat(chunks);
      if (
        channel.name === 'broker.requests' &&
        bytes[0] === 0 &&
        bytes.readInt16BE(requestPrefixBytes) === probeHealthKey
      ) {
        counts.probes++;
        counts.probers.add(transport.nodeId);
      }
      return trySend(to, channel, chunks);
    };
  }
  /** Counts how often the brokers are woken, and their probes. */
  async function count(seconds: number): Promise<typeof counts> {
    counts = { timer: 0, input: 0, turn: 0, wakeUps: 0, probes: 0, probers: new Set() };
    await world.run(seconds * secondUs);
    return { ...counts };
  }
  return { cluster, count };
}

describe('the detection of slow brokers', () => {
  it('adds no timer and no message to an idle cluster', async () => {
    const [act, off] = [
      await (await startCluster('act', false)).count(20),
      await (await startCluster('off', false)).count(20),
    ];
    expect(act.probes).toBe(0);
    expect(act.timer).toBeLessThanOrEqual(off.timer);
    expect(act.input).toBeLessThanOrEqual(off.input);
    // Per broker and second (decision 406). These brokers' clocks are not synchronized, which is the worst case.
    expect((act.timer + act.input) / 3 / 20).toBeLessThan(46);
    expect(act.wakeUps / 3 / 20).toBeLessThan(14);
  });

  it('sends no probes under load', async () => {
    const { count } = await startCluster('act', true);
    expect((await count(10)).probes).toBe(0);
  });

  it('makes all brokers probe after a delay between two followers, and then rests again', async () => {
    const { cluster, count } = await startCluster('act', false);
    const [one, other] = cluster.members.filter((member) => member !== cluster.leader);
    assert(one !== undefined && other !== undefined, 'two brokers follow');
    const link = cluster.network.link(one.machine, other.machine);
    link.delayUs = 100_000;
    expect((await count(1.3)).probers.size).toBe(3);
    link.delayUs = 200;
    await count(10);
    expect((await count(10)).probes).toBe(0);
  });
});
