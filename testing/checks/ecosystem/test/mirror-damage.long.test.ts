import { open } from 'node:fs/promises';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, skipMissing, startBrokerProcesses, streambusOutput } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { expect, it } from 'vitest';
import { startApacheKafka } from '../src/index.ts';

const waitOptions = { timeout: 90_000, interval: 300 };
const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

/** What a failing disk changes in the second batch of a partition, and what the status says of it. */
const damages: readonly { readonly change: (batch: Buffer) => void; readonly says: RegExp }[] = [
  { change: (batch) => batch.writeUInt8((batch.at(-1) ?? 0) ^ 1, batch.length - 1), says: /at offset 1: .*CRC/ },
  { change: (batch) => batch.writeInt32BE(-12, 8), says: /offset 1/ },
  { change: (batch) => batch.writeInt32BE(1_000_000, 8), says: /offset 1/ },
  { change: (batch) => batch.writeBigInt64BE(2n ** 32n, 0), says: /offset 1/ },
];

/** Changes the second batch in the file of a partition. Apache Kafka sends batches unchecked. @returns what repairs it */
async function damage(path: string, change: (batch: Buffer) => void): Promise<() => Promise<void>> {
  await using file = await open(path, 'r+');
  const content = await file.readFile();
  const at = 12 + content.readInt32BE(8);
  const batch = content.subarray(at, at + 12 + content.readInt32BE(at + 8));
  const whole = Buffer.from(batch);
  change(batch);
  await file.write(batch, 0, batch.length, at);
  return async () => {
    await using again = await open(path, 'r+');
    await again.write(whole, 0, whole.length, at);
  };
}

it('a damaged batch of Apache Kafka stops one partition of a mirror, which is named and goes on after the repair', async (context) => {
  await using directory = await makeTemporaryDirectory();
  await using kafka = await startApacheKafka({ directory: directory.path, count: 1 }).catch((thrown) =>
    skipMissing(context, thrown),
  );
  await using target = await startBrokerProcesses({
    dataDir: directory.path,
    settings: ['default.replication.factor=3'],
  });
  const admin = new kafkajs.Kafka({ brokers: [kafka.bootstrap], logLevel: kafkajs.logLevel.NOTHING }).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'orders', numPartitions: codecs.length + damages.length }] });
  await admin.disconnect();
  for (const [partition, compression] of [...codecs, ...damages.map(() => 'none' as const)].entries()) {
    const client = connect(kafka.bootstrap, { compression });
    for (const value of ['a', 'b', 'c']) await client.send('orders', { partition, value: value.repeat(1000) });
    await client.close();
  }
  const repairs = await Promise.all(
    damages.map(({ change }, index) =>
      damage(`${directory.path}/kafka-1/orders-${codecs.length + index}/00000000000000000000.log`, change),
    ),
  );

  await streambusOutput(target.bootstrap, 'mirror', 'create', 'old', '--from', kafka.bootstrap, '--topics', '*');
  const problems = async (): Promise<string[]> =>
    (await streambusOutput(target.bootstrap, 'mirror', 'status')).match(/^ {2}- orders-\d.*$/gm) ?? [];
  const expected = damages.flatMap(({ says }, index) => [
    expect.stringMatching(new RegExp(`^  - orders-${codecs.length + index}: .*${says.source}`)),
    `  - orders-${codecs.length + index}: offsets 1 to 2 are not copied`,
  ]);
  await expect.poll(problems, waitOptions).toEqual(expected);
  await target.of(1).kill();
  await expect.poll(problems, waitOptions).toEqual(expected);
  const consumed = (bootstrap: string, partition: number): Promise<string> =>
    streambusOutput(
      bootstrap,
      'consume',
      'orders',
      '--partition',
      `${partition}`,
      '--from-beginning',
      '--exit-on-end',
      '--json',
    );
  for (const partition of codecs.keys())
    expect(await consumed(target.bootstrap, partition)).toBe(await consumed(kafka.bootstrap, partition));
  await target.start(1);

  for (const repair of repairs) await repair();
  await expect
    .poll(() => streambusOutput(target.bootstrap, 'mirror', 'status'), waitOptions)
    .toContain(' is complete until ');
  for (const index of damages.keys()) {
    const partition = codecs.length + index;
    expect(await consumed(target.bootstrap, partition)).toBe(await consumed(kafka.bootstrap, partition));
  }
}, 900_000);
