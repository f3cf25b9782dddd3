import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type DamageKind, damages } from '../src/damage.ts';
import { createSeededRandom, seedOfThisRun } from '../src/seeded-random.ts';
import { createTopic, encodeSequenced, produce, readPartition } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const seed = seedOfThisRun();
const random = createSeededRandom(seed);
const casesPerKind = 4;
const topics = ['first', 'second', 'third'];

let directory: Awaited<ReturnType<typeof makeTemporaryDirectory>>;
/** The data of a broker that was killed. */
let template = '';
/** Where the log of the metadata ended before the last topic was created. */
let settledBytes = 0;
let copies = 0;

/** In this process, as there are many and none is killed. */
const start = (dataDir: string): Promise<TestBroker> =>
  startBroker({ storage: { dir: dataDir }, config: { offsetsTopicNumPartitions: 1 } });

async function metadataLog(dataDir: string): Promise<string> {
  const log = join(dataDir, 'raft', 'log');
  const name = (await readdir(log))
    .filter((file) => file.endsWith('.log'))
    .toSorted()
    .at(-1);
  return join(log, name ?? 'none');
}

beforeAll(async () => {
  directory = await makeTemporaryDirectory();
  template = join(directory.path, 'template');
  await using broker = await startBrokerProcess({ dataDir: template, settings: ['offsets.topic.num.partitions=1'] });
  for (const topic of topics) {
    await createTopic(broker.port, topic, 1);
    await withWireConnection(broker.port, (connection) =>
      produce(connection, topic, 0, encodeSequenced(-1, -1, [`in ${topic}`])),
    );
  }
  settledBytes = (await stat(await metadataLog(template))).size;
  await createTopic(broker.port, 'last', 1);
  await broker.kill();
});

afterAll(() => directory[Symbol.asyncDispose]());

/** A copy of the data whose metadata log is damaged, within its last record or within what comes before that. */
async function damagedCopy(
  kind: DamageKind,
  place: 'last record' | 'before',
): Promise<{ dataDir: string; log: string }> {
  const dataDir = join(directory.path, `copy-${copies++}`);
  await cp(template, dataDir, { recursive: true, filter: (path) => !path.endsWith('lock') });
  const log = await metadataLog(dataDir);
  const bytes = await readFile(log);
  const settled = bytes.subarray(0, settledBytes);
  const last = bytes.subarray(settledBytes);
  const damaged = place === 'before' ? [damages[kind](settled, random), last] : [settled, damages[kind](last, random)];
  await writeFile(log, Buffer.concat(damaged));
  return { dataDir, log };
}

describe(`the log of the metadata, of a killed broker (TEST_SEED=${seed})`, () => {
  it.each(['zeros', 'garbage'] as const)('what follows its end is cut off: %s', async (kind) => {
    for (let count = 0; count < casesPerKind; count++) {
      const { dataDir } = await damagedCopy(kind, 'last record');
      await using broker = await start(dataDir);
      for (const topic of topics) {
        const { records } = await readPartition(broker.kafkaAddress.port, topic, 0);
        expect(records).toMatchObject([{ offset: 0, value: `in ${topic}` }]);
      }
      expect((await readPartition(broker.kafkaAddress.port, 'last', 0)).records).toEqual([]);
      await createTopic(broker.kafkaAddress.port, 'another', 1);
    }
  });

  it.each(['cut', 'zeroed'] as const)(
    'the broker refuses to start without a record that it has acknowledged: %s',
    async (kind) => {
      for (let count = 0; count < casesPerKind; count++) {
        const { dataDir } = await damagedCopy(kind, 'last record');
        await expect(start(dataDir)).rejects.toThrow(/had \d+ records, and the newest one is missing/);
      }
    },
  );

  it('a flipped bit before the end: the broker refuses to start, with file and byte, and changes nothing', async () => {
    for (let count = 0; count < casesPerKind; count++) {
      const { dataDir, log } = await damagedCopy('flipped', 'before');
      const before = await readFile(log);
      await expect(start(dataDir)).rejects.toThrow(`${log} is damaged at byte`);
      expect((await readFile(log)).equals(before)).toBe(true);
    }
  });
});
