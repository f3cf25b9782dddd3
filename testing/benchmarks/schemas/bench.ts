import { parseArgs } from 'node:util';
import { connect } from '@streambus/client';
import { encodeFramed, parseSchema } from '@streambus/schemas';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { printMachine } from '../src/machine.ts';
import { readNumber, readParts } from '../src/options.ts';
import { orderWith, samples } from '../src/schemas/samples.ts';
import { median, medianRatio } from '../src/statistics.ts';
import { printTable } from '../src/table.ts';

/** The cost of checking records against schemas: in the library, and in a broker. */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '2' },
  },
});
const parts = readParts('only', values.only, ['library', 'broker']);
const rounds = readNumber('rounds', values.rounds);
const seconds = readNumber('seconds', values.seconds, 0);

/** Runs two measurements in turns, after one round to warm up. @returns both medians, and that of their ratios */
async function compare(one: () => Promise<number> | number, other: () => Promise<number> | number): Promise<number[]> {
  const [first, second]: [number[], number[]] = [[], []];
  for (let round = 0; round <= rounds; round++) {
    first.push(await one());
    second.push(await other());
  }
  return [median(first.slice(1)), median(second.slice(1)), medianRatio(first.slice(1), second.slice(1))];
}

function cpuMicroseconds(check: (record: Buffer) => unknown, record: Buffer): number {
  const count = Math.ceil(1e7 / record.length);
  const before = process.cpuUsage();
  for (let done = 0; done < count; done++) check(record);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / count;
}

async function measureLibrary(): Promise<void> {
  const rows: (string | number)[][] = [];
  for (const { type, text, peer, compilePeer } of samples) {
    const [schema, peerCheck] = [parseSchema(type, text), compilePeer()];
    for (const lines of [3, 100]) {
      const record = Buffer.from(schema.encode(orderWith(lines)));
      const own = () => cpuMicroseconds((bytes) => schema.validate(bytes), record);
      rows.push([type, peer, record.length, ...(await compare(own, () => cpuMicroseconds(peerCheck, record)))]);
    }
  }
  printTable('CPU time to check one record', ['format', 'peer', 'bytes', 'own, µs', 'peer, µs', 'ratio'], rows);
}

async function measureBroker(): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path });
  await using cluster = connect(broker.bootstrap);
  const recordsPerSecond = async (topic: string, value: Uint8Array): Promise<number> => {
    const records = Array.from({ length: 1000 }, () => ({ value }));
    const startMs = performance.now();
    let count = 0;
    const send = async (): Promise<void> => {
      for (; performance.now() - startMs < seconds * 1000; count += records.length)
        await cluster.sendAll(topic, records);
    };
    await Promise.all(Array.from({ length: 8 }, send));
    return (1000 * count) / (performance.now() - startMs);
  };
  const config = { 'confluent.value.schema.validation': true, 'streambus.schema.validation.content': true };
  const rows: (string | number)[][] = [];
  for (const { type, text } of samples) {
    await cluster.admin.createTopic(type, { partitions: 1, config });
    await cluster.admin.createTopic(`${type}-plain`, { partitions: 1 });
    const response = await fetch(`http://${broker.bootstrap}/subjects/${type}-value/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schemaType: type, schema: text }),
    });
    const { id } = (await response.json()) as { readonly id: number };
    const value = encodeFramed(parseSchema(type, text), id, orderWith(3));
    const figures = await compare(
      () => recordsPerSecond(type, value),
      () => recordsPerSecond(`${type}-plain`, value),
    );
    rows.push([type, value.length, ...figures]);
  }
  printTable('Records per second that a topic accepts', ['format', 'bytes', 'with checks', 'without', 'ratio'], rows);
}

printMachine();
if (parts.includes('library')) await measureLibrary();
if (parts.includes('broker')) await measureBroker();
printMachine();
