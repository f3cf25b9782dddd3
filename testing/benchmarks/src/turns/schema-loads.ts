import { apis, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { callBroker } from '../broker/kafka-call.ts';
import type { Load } from './loads.ts';

const subjectCount = 10_000;
const versionCount = 10;
/** Records of one request. */
const batchLength = 400;
const timeoutMs = 60_000;
const topic = '_schemas';

/** An Avro record of about 1.5 KB. Each version has one more field, with a default. */
function schemaOf(subject: number, version: number, fieldCount = 8 + version): string {
  const fields = Array.from({ length: fieldCount }, (_, index) => ({
    name: `field_${index}`,
    type: ['null', 'string'],
    default: null,
    doc: `What field ${index} of subject ${subject} means.`,
  }));
  return JSON.stringify({ type: 'record', name: `Record${subject}`, namespace: 'com.acme', fields });
}

/** A version as Confluent's registry stores it. */
function recordOf(subject: number, version: number): RecordInput {
  const name = `topic-${subject}-value`;
  const id = subject * versionCount + version;
  const content = { subject: name, version, id, schema: schemaOf(subject, version), deleted: false };
  return {
    key: Buffer.from(JSON.stringify({ keytype: 'SCHEMA', subject: name, version, magic: 1 })),
    value: Buffer.from(JSON.stringify(content)),
  };
}

async function ask(port: number, method: string, path: string, body?: object): Promise<string> {
  const response = await globalThis.fetch(`http://127.0.0.1:${port}${path}`, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${text}`);
  return text;
}

/** Run in this order on one broker. */
export const schemaLoads: Readonly<Record<string, Load>> = {
  'schemas: write those of 10,000 subjects with 10 versions each to their topic': async ({ port }) => {
    const configs = [{ name: 'cleanup.policy', value: 'compact' }];
    const wanted = { name: topic, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
    await callBroker(port, apis.createTopics, 7, { topics: [wanted], timeoutMs });
    const all = Array.from({ length: subjectCount * versionCount }, (_, index) => index);
    for (let from = 0; from < all.length; from += batchLength) {
      const part = all.slice(from, from + batchLength);
      const batch = part.map((index) => recordOf(Math.floor(index / versionCount), (index % versionCount) + 1));
      const records = encodeRecordBatch(batch, { timestamp: Date.now() });
      const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
      await callBroker(port, apis.produce, 9, { acks: -1, timeoutMs, topicData });
    }
  },
  'schemas: load them with the first request': ({ port }) => ask(port, 'GET', '/subjects/topic-1-value/versions'),
  'schemas: register 100 new versions of them': async ({ port }) => {
    for (let subject = 0; subject < 100; subject++)
      await ask(port, 'POST', `/subjects/topic-${subject}-value/versions`, { schema: schemaOf(subject, 11) });
  },
  'schemas: register 100 schemas of new subjects at once': ({ port }) =>
    Promise.all(
      Array.from({ length: 100 }, (_, index) =>
        ask(port, 'POST', `/subjects/new-${index}/versions`, { schema: schemaOf(subjectCount + index, 1) }),
      ),
    ),
  'schemas: list the subjects': ({ port }) => ask(port, 'GET', '/subjects'),
  'schemas: list the latest schemas of all subjects': ({ port }) => ask(port, 'GET', '/schemas?latestOnly=true'),
  'schemas: find a schema by its GUID': async ({ port }) => {
    const { guid } = JSON.parse(await ask(port, 'GET', '/schemas/ids/77777')) as { guid: string };
    await ask(port, 'GET', `/schemas/guids/${guid}`);
  },
  'schemas: register two versions of almost 1 MiB': async ({ port }) => {
    for (const fieldCount of [8400, 8500])
      await ask(port, 'POST', '/subjects/large/versions', { schema: schemaOf(1, 1, fieldCount) });
  },
  'schemas: register one with 1,000 references': ({ port }) => {
    const numbers = Array.from({ length: 1000 }, (_, index) => 1000 + index);
    const references = numbers.map((subject) => ({
      name: `com.acme.Record${subject}`,
      subject: `topic-${subject}-value`,
      version: 1,
    }));
    const schema = JSON.stringify(references.map(({ name }) => name));
    return ask(port, 'POST', '/subjects/referring/versions', { schema, references });
  },
  'schemas: compare a pattern that backtracks with long texts': async ({ port }) => {
    const texts = { enum: ['a'.repeat(100_000), `${'a'.repeat(100_000)}!`] };
    for (const schema of [texts, { type: 'string', pattern: '^(a+)+$' }]) {
      const body = { schemaType: 'JSON', schema: JSON.stringify(schema) };
      await ask(port, 'POST', '/compatibility/subjects/patterns/versions/latest', body);
      await ask(port, 'POST', `/subjects/patterns/versions`, body).catch(() => {});
    }
  },
  'schemas: register short ones that are expensive to parse and compare': async ({ port }) => {
    const next = (level: number) => ({ $ref: `#/definitions/d${level + 1}` });
    const levels = Array.from({ length: 30 }, (_, level) => [`d${level}`, { anyOf: [next(level), next(level)] }]);
    const patterns = Array.from({ length: 60 }, (_, at) => [`p${at}`, { pattern: `^([\\p{L}\\p{N}]|${at}){1,255}$` }]);
    const properties = Object.fromEntries(patterns);
    for (const schema of [{ ...next(-1), definitions: { ...Object.fromEntries(levels), d30: { properties } } }, {}])
      await ask(port, 'POST', '/subjects/costly/versions', { schemaType: 'JSON', schema: JSON.stringify(schema) });
  },
  'schemas: delete 100 subjects': async ({ port }) => {
    for (let subject = 0; subject < 100; subject++) await ask(port, 'DELETE', `/subjects/topic-${subject}-value`);
  },
};
