import { apis, encodeRecordBatch } from '@streambus/kafka';
import { type BrokerProcess, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import {
  type Client,
  hasKcat,
  kafkajsClient,
  kcatClient,
  makeRecords,
  platformaticClient,
  runScript,
} from '../src/index.ts';
import { createTopic, produce } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const groupMember = new URL('../src/group-member.ts', import.meta.url);

/** Clients may use what their quota allows in one second at once, and are throttled then. */
const shortBurst = ['quota.window.num=2'];

async function limit(broker: BrokerProcess, quotas: Readonly<Record<string, number>>): Promise<void> {
  const ops = Object.entries(quotas).map(([key, value]) => ({ key, value, remove: false }));
  const entity = [{ entityType: 'client-id', entityName: null }];
  const request = { entries: [{ entity, ops }], validateOnly: false };
  const { entries } = await withWireConnection(broker.port, (client) =>
    client.call(apis.alterClientQuotas, 1, request),
  );
  expect(entries).toMatchObject([{ errorCode: 0 }]);
}

/** The time that clients were told to wait because of a quota. */
async function throttledSeconds(broker: BrokerProcess, quota: string): Promise<number> {
  const text = await (await fetch(`${broker.adminUrl}/metrics`)).text();
  const line = new RegExp(`^streambus_quota_throttled_seconds_total\\{quota="${quota}".*\\} (\\S+)$`, 'm');
  return Number(line.exec(text)?.[1] ?? 0);
}

const clients: readonly Client[] = [kafkajsClient, platformaticClient, ...(hasKcat ? [kcatClient] : [])];

it.each(clients)('$name writes and reads everything, more slowly', async (client) => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path, settings: shortBurst });
  // All records fit one request and one response, which have more than this: however slow the machine is, both are throttled.
  await limit(broker, { producer_byte_rate: 200_000, consumer_byte_rate: 200_000, request_percentage: 5 });
  const records = makeRecords(5000, 1);
  await createTopic(broker.port, 'orders', 1);
  await client.write(broker.bootstrap, 'orders', 'none', records);
  const found = await client.read(broker.bootstrap, 'orders', records.length);
  expect(found.map(({ value }) => value)).toEqual(records.map(({ value }) => value));
  expect(await throttledSeconds(broker, 'producer_byte_rate')).toBeGreaterThan(0);
  expect(await throttledSeconds(broker, 'consumer_byte_rate')).toBeGreaterThan(0);
});

it('a member of a group keeps its session while it waits for longer than that lasts', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path, settings: shortBurst });
  await createTopic(broker.port, 'orders', 1);
  const values = ['first', 'second', 'third'];
  await withWireConnection(broker.port, async (client) => {
    for (const value of values) {
      await produce(client, 'orders', 0, encodeRecordBatch([{ value: `${value}:${'x'.repeat(800_000)}` }]));
    }
  });
  await limit(broker, { consumer_byte_rate: 100_000 });
  await using member = runScript(groupMember, [broker.bootstrap, 'orders', 'kitchen', '6000']);
  const handled = (): string[] => member.lines.filter((line) => line.startsWith('handled '));
  await member.until('all records', () => handled().length === values.length);
  expect(handled().map((line) => line.split(/[ :]/)[3])).toEqual(values);
  expect(member.lines.filter((line) => line.startsWith('assigned '))).toHaveLength(1);
});
