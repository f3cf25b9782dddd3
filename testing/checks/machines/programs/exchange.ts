// Checks what earlier visits have stored in a broker, adds its own, and prints its architecture and native libraries.
// Arguments: TLS_ADDRESS PLAINTEXT_ADDRESS CLIENT_CERTIFICATE_DIRECTORY VISIT, where the first visit is 0.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type Cluster, connect } from '@streambus/client';

const [bootstrap = '', plaintext = '', certificates, visitArgument] = process.argv.slice(2);
const visit = Number(visitArgument);
const pem = readFileSync(`${certificates}/client.pem`);
const tls = { ca: readFileSync(`${certificates}/authority.pem`), cert: pem, key: pem };
const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
/** The first keeps the compression of the producer. For the others, the broker compresses. */
const topics = ['producer', 'gzip', 'snappy', 'lz4', 'zstd'];

/** A small value, and one of several compression blocks that has both repetitions and noise. */
function valuesOf(visit: number, codec: string): readonly string[] {
  const name = `${visit} ${codec} `;
  const noise = createHash('shake256', { outputLength: 20_000 }).update(name).digest('base64');
  return [name, name.repeat(6000) + noise];
}

const client = connect(bootstrap, { tls, strict: '0.5' });
const jobs = client.queue<number>('jobs');
if (visit === 0)
  for (const topic of topics) await client.admin.createTopic(topic, { config: { 'compression.type': topic } });

for (const compression of codecs) {
  const producer = connect(bootstrap, { tls, compression, strict: '0.5' });
  for (const value of valuesOf(visit, compression))
    await Promise.all(topics.map((topic) => producer.send(topic, { value })));
  await producer.close();
}

const visits = Array.from({ length: visit + 1 }, (_, index) => index);
const expected = visits.flatMap((one) => codecs.flatMap((codec) => valuesOf(one, codec)));
async function check(reader: Cluster, topic: string): Promise<void> {
  const values: string[] = [];
  for await (const record of reader.read(topic, { until: 'end', checkCrcs: true })) values.push(String(record.value));
  assert.equal(values.length, expected.length, `the number of records in ${topic}`);
  for (const [offset, value] of values.entries())
    assert.ok(value === expected[offset], `record ${offset} of ${topic} differs`);
}
for (const topic of topics) await check(client, topic);

// Only without TLS does the broker use sendfile. The first such read loads the library for it.
const withoutTls = connect(plaintext, { strict: '0.5' });
for (let round = 0; round < 3; round++) await check(withoutTls, 'producer');
await withoutTls.close();

// Each visit runs the job that the previous one has left. A job whose completion was lost would come first.
if (visit > 0) {
  const completed = Promise.withResolvers<number>();
  const worker = jobs.work({ onCompleted: ({ data }) => completed.resolve(data) }, () => {});
  assert.equal(await completed.promise, visit - 1);
  await worker.close();
}
await jobs.add(visit);
await client.close();

console.log(JSON.stringify({ architecture: process.arch, memoryMap: readFileSync('/proc/self/maps', 'utf8') }));
