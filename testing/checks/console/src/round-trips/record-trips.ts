import { writeFile } from 'node:fs/promises';
import { apis } from '@streambus/kafka';
import { expect } from 'vitest';
import { awkwardRecord, awkwardTopic, dayMs, oddBytes, oddName, utf8 } from './awkward-state.ts';
import type { Trip, Trips } from './installation.ts';
import { append, createTopic, readTopic, type TopicContent } from './protocol.ts';
import { fillWithSchema } from './schema-records.ts';

async function fill({ source, target, name, random }: Trip, content = awkwardTopic(random)): Promise<TopicContent> {
  await Promise.all([createTopic(source, name), createTopic(target, name)]);
  await append(source, name, content);
  expect(await readTopic(source, name)).toEqual(content);
  return content;
}

async function consume({ source, name }: Trip, ...options: readonly string[]): Promise<Buffer> {
  return (await source.run(['consume', name, '--from-beginning', '--exit-on-end', ...options])).stdout;
}

async function download({ source, name }: Trip): Promise<Buffer> {
  return Buffer.from(await (await source.request('GET', `/topics/${name}/records`)).arrayBuffer());
}

/** Exports many pages, and deletes most records when the first bytes have arrived. */
async function downloadWhileDeleted({ source, name, random }: Trip, query: string): Promise<unknown> {
  const count = 60;
  await createTopic(source, name);
  for (let offset = 0; offset < count; offset++)
    await append(source, name, [[{ ...awkwardRecord(random), value: 'x'.repeat(1_000_000) }]]);
  const response = await source.request('GET', `/topics/${name}/records?${query}`);
  const topics = [{ name, partitions: [{ partitionIndex: 0, offset: count - 1 }] }];
  await source.client.call(apis.deleteRecords, 2, { topics, timeoutMs: 30_000 });
  return response.text().then(
    (text) => `${text.split('\n').length - 1} of ${count} records`,
    () => 'failed',
  );
}

/** The import refuses these when `--json-values` has embedded them. */
function isRefusedJson(value: string | null): boolean {
  return /^(?:[\d.]+|true|false|\[\s*\]|\{\s*\})$/.test(value?.trim() ?? '') && !/^0\d/.test(value ?? '');
}

/** Each returns the lines of JSON that `produce --from-json` reads. */
const exporters: Readonly<Record<string, (trip: Trip) => Promise<Buffer>>> = {
  'consume --json': (trip) => consume(trip, '--json'),
  'GET /topics/:topic/records': download,
};

const importers: Readonly<Record<string, (trip: Trip, lines: Buffer) => Promise<unknown>>> = {
  'produce --from-json FILE': async ({ target, name, file }, lines) => {
    await writeFile(file, lines);
    await target.run(['produce', name, file, '--from-json']);
  },
  'produce --from-json': ({ target, name }, lines) => target.run(['produce', name, '--from-json'], lines),
};

const jsonTrips = Object.entries(exporters).flatMap(([exporter, save]) =>
  Object.entries(importers).map(([importer, load]): [string, Trips[string]] => [
    `${exporter} → ${importer}`,
    async (trip) => {
      const content = await fill(trip);
      await load(trip, await save(trip));
      expect(await readTopic(trip.target, trip.name)).toEqual(content);
    },
  ]),
);

/** Records leave one cluster and enter another. */
export const recordTrips: Trips = {
  ...Object.fromEntries(jsonTrips),

  async 'consume --json-values → produce --from-json'(trip) {
    const { target, name, random } = trip;
    const lookalikes = ['"on"', 'null', '{"base64":"aGk="}'].map((value) => ({ ...awkwardRecord(random), value }));
    const content = awkwardTopic(random).map((records) => [
      ...records.filter(({ value }) => !isRefusedJson(value)),
      ...lookalikes,
    ]);
    await fill(trip, content);
    await target.run(['produce', name, '--from-json', '--strict'], await consume(trip, '--json-values'));
    expect(await readTopic(target, name)).toEqual(content);
  },

  async 'GET /topics/:topic/records → no file, if a deletion leaves a gap in it'(trip) {
    expect(await downloadWhileDeleted(trip, 'from=oldest')).toBe('failed');
  },

  async 'GET /topics/:topic/records → no file, if it is strict and its oldest records are deleted'(trip) {
    expect(await downloadWhileDeleted(trip, 'strict=true')).toBe('failed');
  },

  async 'GET /topics/:topic/records → a shorter file, if only its oldest records are deleted'(trip) {
    expect(await downloadWhileDeleted(trip, 'from=newest')).toMatch(/^[1-5]?\d of 60 records$/);
  },

  async 'button Save as JSON → produce --from-json FILE'(trip) {
    const { target, name, file } = trip;
    const content = await fill(trip);
    const page = await trip.open(`topics/${name}`);
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: 'JSON' }).click(),
    ]);
    await saved.saveAs(file);
    const { stderr } = await target.run(['produce', name, file, '--from-json']);
    expect(await readTopic(target, name)).toEqual(content);
    // Other programs read the file too, so it must not depend on `produce` to reverse it.
    expect(stderr).toBe('');
  },

  async 'consume --json → produce --from-json, which says that retention will delete the records'(trip) {
    const { source, target, name, random } = trip;
    await Promise.all([createTopic(source, name), createTopic(target, name, {})]);
    await append(source, name, [[{ ...awkwardRecord(random), timestamp: Date.now() - 8 * dayMs }]]);
    const { stderr } = await target.run(['produce', name, '--from-json'], await consume(trip, '--json'));
    expect(stderr).toContain('retention.ms');
  },

  async 'consume --decode → produce --schema, which says if the option is missing'(trip) {
    const { source, name, random } = trip;
    const { framed } = await fillWithSchema(source, name, random);
    const lines = await consume(trip, '--decode', '--json');
    const [copy, plain] = [`${name}-copy`, `${name}-plain`];
    await Promise.all([createTopic(source, copy), createTopic(source, plain)]);
    await source.run(['produce', copy, '--from-json', '--schema', `${name}-value`], lines);
    expect(await readTopic(source, copy)).toEqual(framed);
    expect((await source.run(['produce', plain, '--from-json'], lines)).stderr).toContain('--schema');
  },

  // Lines of text have no headers, partitions or timestamps, and cannot contain their separators.
  async 'consume --key-separator --null → produce --key-separator --null'(trip) {
    const { target, name, random } = trip;
    const text = (): string | null => (random.below(5) === 0 ? null : utf8(oddName(random)));
    const records = Array.from({ length: 30 }, () => ({ ...awkwardRecord(random), key: text(), value: text() }));
    await fill(trip, [records, [], []]);
    const notation = ['--key-separator', '\t', '--null', '-'];
    await target.run(['produce', name, '--partition', '0', ...notation], await consume(trip, ...notation));
    expect(await readTopic(target, name)).toMatchObject([records.map(({ key, value }) => ({ key, value })), [], []]);
  },

  async 'consume --format %v → produce --whole'(trip) {
    const { target, name, random, file } = trip;
    const value = `\x89PNG\r\n${Array.from({ length: 50 }, () => oddBytes(random)).join('')}\n`;
    await fill(trip, [[{ ...awkwardRecord(random), value }], [], []]);
    await writeFile(file, await consume(trip, '--format', '%v'));
    await target.run(['produce', name, file, '--whole', '--partition', '0']);
    expect(await readTopic(target, name)).toMatchObject([[{ value }], [], []]);
  },

  async 'dead-letters replay → the records in the partitions in which they failed'({ source, name, random }) {
    // A dead letter without a value may have lost it, and is not replayed as a tombstone.
    const failed = awkwardTopic(random).map((records) => records.filter(({ value }) => value !== null));
    const letters = failed.flatMap((records, partition) =>
      records.map((record, offset) => {
        const origin = Object.entries({ topic: name, partition, offset });
        const added = origin.map(([field, value]) => [`__dlq.errors.${field}`, `${value}`] as const);
        return { ...record, headers: [...record.headers, ...added] };
      }),
    );
    await Promise.all([createTopic(source, name), createTopic(source, `${name}-dlq`)]);
    await append(source, `${name}-dlq`, [letters]);
    await source.run(['dead-letters', 'replay', `${name}-dlq`, '--source', name]);
    const comparable = (content: TopicContent) =>
      content.map((records) => records.map(({ timestamp: _, ...record }) => record));
    expect(comparable(await readTopic(source, name))).toEqual(comparable(failed));
  },

  async 'POST /topics/:topic/records/search → POST /topics/:topic/records'(trip) {
    type Content = { readonly text?: string; readonly base64?: string } | null;
    type Found = { partition: number; key: Content; value: Content; headers: { name: string; value: Content }[] };
    const { source, target, name } = trip;
    const content = await fill(trip);
    const plain = (found: Content) => found && (found.text ?? { base64: found.base64 });
    for (let from: unknown = 'oldest', isAtEnd = false; !isAtEnd;) {
      const response = await source.request('POST', `/topics/${name}/records/search`, { from });
      const page: { records: Found[]; next: unknown; isAtEnd: boolean } = await response.json();
      for (const { partition, key, value, headers } of page.records) {
        const named = headers.map((header) => ({ name: header.name, value: plain(header.value) }));
        const record = { partition, key: plain(key), value: plain(value), headers: named };
        await target.request('POST', `/topics/${name}/records`, record);
      }
      ({ next: from, isAtEnd } = page);
    }
    const untimed = content.map((records) => records.map((record) => ({ ...record, timestamp: expect.any(Number) })));
    expect(await readTopic(target, name)).toEqual(untimed);
  },
};
