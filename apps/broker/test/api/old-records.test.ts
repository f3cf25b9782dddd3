import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createCa } from '@streambus/certificates';
import {
  apis,
  batchLastOffset,
  type ProtocolClient as CallingClient,
  createProtocolClient,
  encodeRecordBatch,
  nextBatch,
  stampBatch,
} from '@streambus/kafka';
import { createNodeNetwork, createNodeTls, freePort, nodeClock } from '@streambus/runtime/node';
import { connectClient, createTopic, produceBytes, useDirectory } from '@streambus-testing/broker';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';

const partitions = 3;
const batches = 40;
const validity = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 86_400_000) };
const ca = createCa({ name: 'Orders', validity });
const roles = ['client', 'server'] as const;
const issue = () => ca.issue({ subject: 'test', names: ['localhost'], roles, validity });
const topic = 'old';
const directory = useDirectory();
let broker: RunningBroker;
let securePort: number;
/** The batches of each partition, as they were produced. */
const produced: Buffer[] = [];

beforeAll(async () => {
  const { privateKey, certificate } = issue();
  await writeFile(join(directory, 'broker.pem'), privateKey + certificate, { mode: 0o600 });
  securePort = await freePort();
  broker = await startBroker({
    storage: { dir: join(directory, 'data') },
    config: {
      listeners: [
        { name: 'PLAINTEXT', host: '127.0.0.1', port: 0 },
        { name: 'SSL', host: '127.0.0.1', port: securePort },
      ],
      sslKeystoreLocation: join(directory, 'broker.pem'),
      adminListen: { host: '127.0.0.1', port: 0 },
      numPartitions: partitions,
      // Everything is old at once.
      tailCacheBytes: 0,
      flushPolicy: 'os',
    },
  });
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, topic, partitions);
  for (let partition = 0; partition < partitions; partition++) {
    const sent = Array.from({ length: batches }, (_, index) =>
      encodeRecordBatch([{ value: randomBytes(1 + ((index * 7919) % 60_000)) }], { timestamp: Date.now() }),
    );
    await Promise.all(sent.map((batch) => produceBytes(client, { topic, partition }, batch)));
    for (const [offset, batch] of sent.entries()) stampBatch(batch, 0, offset, 0);
    produced[partition] = Buffer.concat(sent);
  }
});

afterAll(async () => {
  await broker.close();
});

async function connect(isSecure: boolean): Promise<CallingClient> {
  const address = isSecure ? { host: '127.0.0.1', port: securePort } : broker.kafkaAddress;
  const plain = await createNodeNetwork().connect(address, { timeoutMs: 10_000 });
  const secure = () => createNodeTls().secure(plain, { role: 'client', credentials: issue(), timeoutMs: 10_000 });
  return createProtocolClient(isSecure ? (await secure()).connection : plain, { clock: nodeClock, clientId: 'test' });
}

/** Reads all partitions from their beginning, as a consumer does. */
async function readAll(client: CallingClient, version: number, isolationLevel: number): Promise<readonly Buffer[]> {
  const found = produced.map(() => Buffer.alloc(0));
  const next = produced.map(() => 0);
  while (next.some((offset) => offset < batches)) {
    const wanted = next.map((fetchOffset, partition) => ({ partition, fetchOffset, partitionMaxBytes: 300_000 }));
    const { responses } = await client.call(apis.fetch, version, {
      maxWaitMs: 100,
      minBytes: 1,
      maxBytes: 10_000_000,
      isolationLevel,
      forgottenTopicsData: [],
      topics: [{ topic, partitions: wanted }],
    });
    for (const { partitionIndex, errorCode, records } of responses[0]?.partitions ?? []) {
      expect(errorCode).toBe(0);
      const bytes = records ?? new Uint8Array(0);
      found[partitionIndex] = Buffer.concat([found[partitionIndex] ?? bytes, bytes]);
      for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
        next[partitionIndex] = batchLastOffset(bytes, at) + 1;
      }
    }
  }
  return found;
}

/** Bytes that were sent without being read. */
async function sentFileBytes(): Promise<number> {
  const { host, port } = broker.adminAddress ?? expect.unreachable();
  const text = await (await fetch(`http://${host}:${port}/metrics`)).text();
  return Number(/^streambus_sent_file_bytes_total (\d+)$/m.exec(text)?.[1] ?? Number.NaN);
}

it.each([
  { name: 'without TLS, which are sent from their files on Linux', isSecure: false },
  { name: 'with TLS, which are read', isSecure: true },
])('consumers get old records as they were produced: $name', async ({ isSecure }) => {
  const before = await sentFileBytes();
  const client = await connect(isSecure);
  // The first reader loads what sends files.
  for (const [version, isolationLevel] of [
    [4, 0],
    [12, 1],
  ] as const) {
    const found = await readAll(client, version, isolationLevel);
    expect(found.map((bytes, partition) => produced[partition]?.equals(bytes))).toEqual(produced.map(() => true));
  }
  client.close();
  const isSent = !isSecure && process.platform === 'linux';
  const bytes = produced.reduce((sum, { length }) => sum + length, 0);
  expect((await sentFileBytes()) - before).toBeGreaterThanOrEqual(isSent ? bytes : 0);
  if (!isSent) expect(await sentFileBytes()).toBe(before);
});
