import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { firstSeed as seed, seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { build } from 'rolldown';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { useRealCluster } from '../support/real-cluster.ts';

const moments = seedCount(5);
const partitions = [0, 1, 2];
/** For each partition. The handlers must keep up on average, or the last run has too much left. */
const recordsPerMoment = 8;
const kinds = ['loop', 'run', 'batches'];

const real = useRealCluster();
const random = createSeededRandom(seed);
/** `KIND PARTITION OFFSET` for each record that a handler has finished. */
const processed = new Set<string>();
let [input, output, end] = ['', '', 0];

let service = '';

// Starting from the sources would take longer than everything else.
beforeAll(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'streambus-service-'));
  service = join(directory, 'service.mjs');
  await build({
    input: fileURLToPath(new URL('../support/service.ts', import.meta.url)),
    platform: 'node',
    external: ['koffi', 'lz4-napi', 'snappy'],
    resolve: { conditionNames: ['@streambus/source', 'node', 'import', 'default'] },
    output: { file: service, codeSplitting: false },
  });
  return () => rm(directory, { recursive: true });
});

beforeAll(async () => {
  [input, output] = [await real.topic(partitions.length), await real.topic()];
});

/** Runs the service, and sends it SIGTERM when `moment` resolves. */
async function runService(moment: (firstRecord: Promise<void>) => Promise<unknown>): Promise<void> {
  const parameters = [real.bootstrap, input, output, String(random.below(1e9))];
  const child = spawn(process.execPath, [service, ...parameters]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const closed = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (text) => (errors += text));
  const [started, firstRecord] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  createInterface(child.stdout).on('line', (line) => {
    if (line === 'started') return started.resolve();
    processed.add(line);
    firstRecord.resolve();
  });
  await Promise.race([started.promise.then(() => moment(firstRecord.promise)), closed]);
  child.kill('SIGTERM');
  expect([await closed, errors]).toEqual([[0, null], '']);
  const { admin } = real.connect();
  for (const { id } of await admin.groups())
    if (id.startsWith(input)) expect((await admin.group(id)).members).toEqual([]);
}

/** The records below a group's committed offsets, as `PARTITION OFFSET`. */
async function committedBy(kind: string): Promise<string[]> {
  const offsets = Object.entries(await real.committed(`${input}-${kind}`, input));
  return offsets.flatMap(([partition, next]) => Array.from({ length: next }, (_, offset) => `${partition} ${offset}`));
}

async function checkCommits(): Promise<void> {
  for (const kind of kinds) {
    const committed = await committedBy(kind);
    expect(committed.filter((record) => !processed.has(`${kind} ${record}`))).toEqual([]);
    // `run` may have finished records behind one that waited for a retry; the others finish in order.
    if (kind !== 'run') expect([...processed].filter((line) => line.startsWith(kind))).toHaveLength(committed.length);
  }
  // The markers of a transaction are written after its commit was confirmed.
  const difference = async (): Promise<string[]> => {
    const [results, inputs] = [await real.values(output), await committedBy('transactions')];
    return results.length === inputs.length
      ? [...new Set(inputs).difference(new Set(results))]
      : [`${results.length} results of ${inputs.length} records`];
  };
  await expect.poll(difference).toEqual([]);
}

it.each(Array.from({ length: moments }, (_, index) => index + 1))(
  `exits and commits only what it processed at moment %i (TEST_SEED=${seed})`,
  async () => {
    const records = partitions.flatMap((partition) =>
      Array.from({ length: recordsPerMoment }, (_, index) => ({
        partition,
        key: `${index % 4}`,
        value: `${partition} ${end + index}`,
      })),
    );
    end += recordsPerMoment;
    await real.connect().sendAll(input, records);
    // A quarter of the moments fall into connecting and joining.
    const [isEarly, waitMs] = [random.below(4) === 0, random.below(250)];
    await runService((firstRecord) => (isEarly ? sleep(waitMs / 2) : firstRecord.then(() => sleep(waitMs))));
    await checkCommits();
  },
);

it('has lost nothing in the end', async () => {
  const total = partitions.length * end;
  const counts = () => Promise.all([...kinds, 'transactions'].map(async (kind) => (await committedBy(kind)).length));
  await runService(() => expect.poll(counts, { interval: 250 }).toEqual(Array(4).fill(total)));
  await checkCommits();
  expect(processed.size).toBe(kinds.length * total);
});
