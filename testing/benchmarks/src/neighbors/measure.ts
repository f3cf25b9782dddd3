import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { createSeededRandom } from '@streambus/runtime/testing';
import { type LineProcess, startLineProcess } from '@streambus-testing/harness';
import { createLoad } from '../cluster/load.ts';
import { partitions, type TlsBroker } from './brokers.ts';

export const neighbors = ['none', 'replay', 'bulk', 'bulk-lz4'] as const;

export type Neighbor = (typeof neighbors)[number];

export interface Plan {
  /** The compiled `librdkafka-bench`. */
  readonly program: string;
  /** The file that {@link writeValues} has written. */
  readonly valuesFile: string;
  readonly windowMs: number;
}

export interface Figures {
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** On the loopback interface, so after compression. */
  readonly megabytesPerSecond: number;
}

export const quietRecordsPerSecond = 200;
const quietRecordBytes = 200;
const quietProperties = 'linger.ms=0\nenable.idempotence=false\nsocket.nagle.disable=true';
const recordBytes = 4000;
const oldRecords = 125_000;
const readers = 4;
/** The neighbor is at full speed before the quiet client starts. */
const headStartMs = 1000;
const untilStoppedMs = 86_400_000;

/** Writes the neighbor's values: words from a small vocabulary, which compress as text does. */
export async function writeValues(path: string): Promise<void> {
  const random = createSeededRandom(1);
  const words = Array.from({ length: 300 }, () => [0, 1].map(() => random.below(2 ** 31).toString(16)).join(''));
  await writeFile(path, JSON.stringify(Array.from({ length: 200_000 }, () => words[random.below(words.length)])));
}

/** Writes what the neighbor `replay` reads. */
export async function fillOldRecords(contender: TlsBroker, { program }: Plan): Promise<void> {
  await createLoad(program).fill({ contender, topic: 'old', partitions }, recordBytes, oldRecords * recordBytes);
}

/** Measures the quiet client for one window. `owner` stops the neighbor if the run is interrupted. */
export async function measureBeside(
  neighbor: Neighbor,
  broker: TlsBroker,
  plan: Plan,
  owner: AsyncDisposableStack,
): Promise<Figures> {
  await using stack = owner.use(new AsyncDisposableStack());
  const failed = Promise.withResolvers<never>();
  for (const start of processesOf(neighbor, broker, plan)) repeat(start, stack).catch(failed.reject);
  const measure = async (): Promise<Figures> => {
    if (neighbor !== 'none') await setTimeout(headStartMs);
    const clients = { ...broker.clients, properties: `${broker.clients.properties}\n${quietProperties}` };
    const task = { contender: { ...broker, clients }, topic: 'quiet', partitions: 1, durationMs: plan.windowMs };
    const before = { bytes: await loopbackBytes(), ms: performance.now() };
    const { p50Ms, p99Ms } = await createLoad(plan.program).paced(task, quietRecordBytes, quietRecordsPerSecond);
    const megabytesPerSecond = ((await loopbackBytes()) - before.bytes) / (performance.now() - before.ms) / 1000;
    return { p50Ms, p99Ms, megabytesPerSecond };
  };
  return await Promise.race([measure(), failed.promise]);
}

function processesOf(neighbor: Neighbor, { clients }: TlsBroker, plan: Plan): (() => LineProcess)[] {
  const starter = (mode: string, topic: string, number: number, compression: string) => () => {
    const parameters = [plan.program, mode, clients.bootstrap, topic, number, untilStoppedMs, partitions];
    const properties = `${clients.properties}\n${compression}`;
    // With the lowest priority, the neighbor delays the quiet client in the broker, and hardly on their common core.
    const command = ['-n', 19, ...parameters].map(String);
    return startLineProcess('nice', command, { CLIENT_PROPERTIES: properties, RECORD_VALUES: plan.valuesFile });
  };
  if (neighbor === 'none') return [];
  if (neighbor === 'replay') return Array.from({ length: readers }, () => starter('consume', 'old', oldRecords, ''));
  return [starter('produce', 'bulk', recordBytes, neighbor === 'bulk-lz4' ? 'compression.type=lz4' : '')];
}

/** Starts a process again whenever it has finished, until `stack` ends it. */
async function repeat(start: () => LineProcess, stack: AsyncDisposableStack): Promise<void> {
  while (!stack.disposed) {
    const child = stack.use(start());
    const code = await child.ended;
    if (code !== 0 && !stack.disposed) throw new Error(`the neighbor failed: ${child.stderr.slice(-500)}`);
  }
}

async function loopbackBytes(): Promise<number> {
  return Number(await readFile('/sys/class/net/lo/statistics/tx_bytes', 'utf8'));
}
