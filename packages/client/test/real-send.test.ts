import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { numbered, unique, useRealCluster } from './support/real-cluster.ts';

const real = useRealCluster();

it.each(['none', 'gzip', 'zstd', 'snappy', 'lz4'] as const)(
  'sends and reads with compression %s',
  async (compression) => {
    const topic = await real.topic();
    const records = numbered(5000);
    expect(await real.connect({ compression }).sendAll(topic, records)).toBe(records.length);
    expect(await real.values(topic)).toEqual(records.map(({ value }) => value));
  },
);

it('keeps repeated headers, null and the timestamp', async () => {
  const [cluster, topic] = [real.connect(), await real.topic()];
  const timestamp = Date.now() - 1000;
  await cluster.send(topic, { key: 'a', value: null, timestamp, headers: new Map([['tag', ['x', null]]]) });
  expect(await Array.fromAsync(cluster.read(topic, { until: 'end' }))).toMatchObject([
    { value: null, timestamp, headers: { tag: [Buffer.from('x'), null] } },
  ]);
});

it('leaves no gap in the sequence for a record that was withdrawn', async () => {
  const [cluster, topic] = [real.connect(), await real.topic()];
  await cluster.send(topic, { value: 'a' });
  const abort = new AbortController();
  const withdrawn = cluster.send(topic, { value: 'b' }, { signal: abort.signal });
  const kept = cluster.send(topic, { value: 'c' });
  abort.abort();
  await expect(withdrawn).rejects.toMatchObject({ outcome: 'rejected' });
  await kept;
  await cluster.send(topic, { value: 'd' });
  expect(await real.values(topic)).toEqual(['a', 'c', 'd']);
});

it('shows the records of committed transactions only', async () => {
  const [cluster, topic, id] = [real.connect(), await real.topic(), unique('shop')];
  const aborted = cluster.transaction(id, async (transaction) => {
    await transaction.send(topic, { value: 'aborted' });
    throw new Error('no');
  });
  await expect(aborted).rejects.toThrow('no');
  await cluster.transaction(id, (transaction) => transaction.send(topic, { value: 'committed' }));
  await expect.poll(() => real.values(topic)).toEqual(['committed']);
});

it('refuses a delay that the topic would ignore', async () => {
  const topic = await real.topic();
  await expect(real.connect().send(topic, { value: 'a', delayMs: 1000 })).rejects.toThrow('would ignore delayMs');
  expect(await real.values(topic)).toEqual([]);
});

it('responds to ping, and creates no topic without autoCreateTopics', async () => {
  const cluster = real.connect({ autoCreateTopics: false });
  await cluster.ping();
  await expect(cluster.send(unique('typo'), { value: 'a' })).rejects.toMatchObject({ code: 'CLIENT_TOPIC_MISSING' });
});

it('rejects views whose elements are not bytes, and sends the records around them', async () => {
  const [cluster, topic] = [real.connect(), await real.topic()];
  const first = cluster.send(topic, { value: 'a' });
  for (const view of [new Float32Array([0.5]), new DataView(new ArrayBuffer(2))] as never[]) {
    for (const record of [{ value: view }, { key: view, value: '' }, { headers: { tag: view }, value: '' }]) {
      await expect(cluster.send(topic, record)).rejects.toMatchObject({
        code: 'CLIENT_INVALID',
        message: expect.stringContaining('it must be a string, a Uint8Array or null'),
      });
    }
  }
  await Promise.all([first, cluster.send(topic, { value: new Int8Array([98]) as never })]);
  expect(await real.values(topic)).toEqual(['a', 'b']);
});

it('copies the bytes of another realm, as under Jest, while it waits for metadata', async () => {
  const [cluster, topic] = [real.connect(), await real.topic()];
  const value: Uint8Array = runInNewContext('new Uint8Array([97])');
  const sent = cluster.send(topic, { value });
  value.fill(98);
  await sent;
  expect(await real.values(topic)).toEqual(['a']);
});

it('rejects a promise of headers', async () => {
  const sent = real.connect().send(await real.topic(), { value: 'a', headers: Promise.resolve({ tag: 'x' }) as never });
  await expect(sent).rejects.toThrow('headers is a promise');
});
