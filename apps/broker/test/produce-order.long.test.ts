import { apis, encodeRecordBatch } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, createTopic, errorName, given } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { runBroker } from '../src/broker/start.ts';
import { waitOptions } from './wait-options.ts';

const topic = 'large';
/** Together more than a log takes before the disk has written any of it. */
const requestCount = 60;
const recordBytes = 1_000_000;
/** So much waits for the disk at most. */
const queuedBytes = 32 * 1024 * 1024;

it('records that come faster than the disk takes them wait, and keep their order', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const config = makeBrokerConfig({
    dataDir: '/data',
    kafkaListen: { host: '127.0.0.1', port: 0 },
    adminListen: { host: '127.0.0.1', port: 0 },
  });
  await using broker = await runBroker(config, { logger: silentLogger, disk });
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, topic);
  const release = disk.hang();
  const responses = Array.from({ length: requestCount }, () => {
    const records = encodeRecordBatch([{ value: new Uint8Array(recordBytes) }], { timestamp: Date.now() });
    const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
    return client.call(apis.produce, 9, { acks: 1, timeoutMs: 30_000, topicData });
  });
  const { host, port } = given(broker.adminAddress);
  await vi.waitFor(async () => {
    const metrics = await (await fetch(`http://${host}:${port}/metrics`)).text();
    const [, bytes] = /^streambus_produced_bytes_total\{topic="large"\} (.+)$/m.exec(metrics) ?? [];
    expect(Number(bytes)).toBeGreaterThan(queuedBytes - 2 * recordBytes);
  }, waitOptions);
  release();
  const parts = (await Promise.all(responses)).map(({ responses }) => given(responses[0]?.partitionResponses[0]));
  expect(parts.map(({ errorCode, baseOffset }) => `${errorName(errorCode)} at ${baseOffset}`)).toEqual(
    Array.from({ length: requestCount }, (_, offset) => `NONE at ${offset}`),
  );
});
