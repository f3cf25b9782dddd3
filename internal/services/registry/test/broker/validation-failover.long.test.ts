import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { encodeFramed, parseSchema, writeFrame } from '@streambus/schemas';
import { connectClient } from '@streambus-testing/broker';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';

const text = '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "int"}]}';
const schema = parseSchema('AVRO', text);

let cluster: RunningCluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
});

afterAll(() => cluster?.close());

async function register(subject: string): Promise<number> {
  const response = await fetch(`http://${cluster.bootstrapOf(1)}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: text }),
  });
  return ((await response.json()) as { id: number }).id;
}

it('a topic has only records that fit, also when its leader and that of the schemas is killed', async () => {
  await using client = connect(cluster.bootstrap);
  await client.admin.createTopic('orders', {
    partitions: 1,
    replicas: 3,
    config: { 'confluent.value.schema.validation': 'true', 'streambus.schema.validation.content': 'true' },
  });
  const id = await register('orders-value');
  const acknowledged: number[] = [];
  const refused: string[] = [];
  let [isOver, next] = [false, 0];
  const writing = (async () => {
    for (; !isOver; next++) {
      await client.send('orders', { value: encodeFramed(schema, id, { id: next }) });
      acknowledged.push(next);
      // Its number has no last byte.
      await client.send('orders', { value: writeFrame(id, Uint8Array.of(0x80)) }).catch((error: Error) => {
        refused.push(error.message);
      });
    }
  })();
  const untilWritten = (more: number) =>
    Promise.race([writing, expect.poll(() => acknowledged.length).toBeGreaterThanOrEqual(acknowledged.length + more)]);
  await untilWritten(10);
  for (const topic of ['orders', '_schemas']) {
    const leader = await leaderOf(topic);
    await cluster.kill(leader);
    await untilWritten(10);
    await cluster.restart(leader);
  }
  isOver = true;
  await writing;
  expect(refused).toHaveLength(next);
  for (const reason of refused) expect(reason).toMatch(/record 0: the value does not match schema \d+: id/);
  const found: unknown[] = [];
  for await (const { value } of client.read('orders', { from: 'beginning', until: 'end' }))
    found.push((schema.decode((value as Buffer).subarray(5)) as { id: number }).id);
  expect(found).toEqual(acknowledged);
});

async function leaderOf(topic: string): Promise<number> {
  await using client = await connectClient(cluster.bootstrapOf(cluster.ids[0] as number));
  const { topics } = await client.call(apis.metadata, 9, { topics: [{ name: topic }] });
  return topics[0]?.partitions[0]?.leaderId ?? -1;
}
