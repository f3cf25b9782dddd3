import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { hasKcat } from '../src/index.ts';
import { kcat } from '../src/kcat-client.ts';
import { createTopic, leaderOf } from '../src/wire-calls.ts';

const topic = 'orders';
const count = 1000;

it.skipIf(!hasKcat)(
  `librdkafka reads from the copy in its own rack (KIP-392)${hasKcat ? '' : ' (skipped: kcat is not on this machine)'}`,
  async () => {
    await using directory = await makeTemporaryDirectory();
    await using brokers = await startBrokerProcesses({
      dataDir: directory.path,
      settings: ['replica.selector.class=RackAwareReplicaSelector'],
      ownSettings: (id) => [`broker.rack=rack-${id}`],
    });
    const { port } = brokers.of(1);
    await createTopic(port, topic, 1, { replicationFactor: 3 });
    const values = Array.from({ length: count }, (_, index) => `value ${index}`);
    await kcat(['-b', brokers.bootstrap, '-P', '-t', topic, '-X', 'acks=all'], `${values.join('\n')}\n`);

    /** Records that each broker has given to consumers, by id. */
    const given = (): Promise<number[]> =>
      Promise.all(
        brokers.ids.map(async (id) => {
          const text = await (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text();
          return Number(/^streambus_fetched_records_total\{topic="orders"\} (\d+)$/m.exec(text)?.[1] ?? 0);
        }),
      );
    const leader = await leaderOf(port, topic, 0);
    const expected = [0, 0, 0];
    for (const id of [...brokers.ids, 0]) {
      // No broker is in rack-0: a client from there reads from the leader.
      const rack = ['-X', `client.rack=rack-${id}`];
      const output = await kcat(['-b', brokers.bootstrap, '-C', '-t', topic, '-o', 'beginning', '-e', '-q', ...rack]);
      expect(output.toString().trimEnd().split('\n')).toEqual(values);
      expected[(id === 0 ? leader : id) - 1] = (expected[(id === 0 ? leader : id) - 1] ?? 0) + count;
      expect(await given()).toEqual(expected);
    }
  },
);
