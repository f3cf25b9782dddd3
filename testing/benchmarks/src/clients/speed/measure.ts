import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { runProgram } from '@streambus-testing/harness';
import { type Contender, whileOthersPause } from '../../cluster/contender.ts';
import { bulkClients } from '../driven-client.ts';

/** What is measured of a client. */
export const speedMeasures = ['produce', 'consume', 'through'] as const;
export type SpeedMeasure = (typeof speedMeasures)[number];

/** What a client did in one window. */
export interface Window {
  readonly records: number;
  readonly elapsedMs: number;
  /** Of the client's process. */
  readonly processorMs: number;
  /** From sending a record to its acknowledgement, for `through`. */
  readonly p50Ms?: number;
  readonly p99Ms?: number;
  /** From sending a record to reading it. */
  readonly readP50Ms?: number;
  readonly readP99Ms?: number;
}

/** One client with one kind of record on one broker. */
export interface SpeedTask {
  readonly contender: Contender;
  readonly client: string;
  readonly recordBytes: number;
  readonly measure: SpeedMeasure;
}

/** How much is measured. */
export interface SpeedPlan {
  readonly contenders: readonly Contender[];
  /** Those of `javaScriptClients` and `bulkClients`, and `librdkafka`. */
  readonly clients: readonly string[];
  readonly recordSizes: readonly number[];
  readonly measures: readonly SpeedMeasure[];
  /** Directories of packed clients by name. The client `streambus@NAME` uses one instead of the sources. */
  readonly packed: ReadonlyMap<string, string>;
  /** Given to Node for each JavaScript client. */
  readonly nodeFlags: readonly string[];
  readonly rounds: number;
  readonly windowMs: number;
  /** The compiled `librdkafka-bench`. */
  readonly program: string;
}

const partitions = 6;
/** What is read from the beginning: far more than a client prefetches. */
const oldLimits = { records: 2_000_000, bytes: 750_000_000 };
/** The slowest reader may take so many windows. */
const readWindows = 4;

/** Measures all clients in turn, as often as the plan says, and begins each round with another one. */
export async function measureSpeed(
  plan: SpeedPlan,
  onWindow: (task: SpeedTask, window: Window) => void,
): Promise<void> {
  const { contenders, measures, recordSizes, rounds } = plan;
  for (let round = 0; round < rounds; round++) {
    // The first one finds a broker that has just woken up, and memory that the system has not used yet.
    const first = round % plan.clients.length;
    const inTurn = { ...plan, clients: [...plan.clients.slice(first), ...plan.clients.slice(0, first)] };
    for (const recordBytes of recordSizes)
      for (const contender of contenders)
        await whileOthersPause(contenders, contender, async () => {
          for (const measure of measures)
            await measureClients(
              inTurn,
              { contender, recordBytes, measure },
              `speed-${round}-${recordBytes}`,
              onWindow,
            );
        });
  }
}

async function measureClients(
  plan: SpeedPlan,
  shape: Omit<SpeedTask, 'client'>,
  name: string,
  onWindow: (task: SpeedTask, window: Window) => void,
): Promise<void> {
  const { contender, measure, recordBytes } = shape;
  await using cluster = connect(contender.bootstrap);
  const create = (topic: string): Promise<void> =>
    cluster.admin.createTopic(topic, { partitions, config: { 'file.delete.delay.ms': 1000 } });
  const old = `${name}-old`;
  let records = 0;
  if (measure === 'consume') {
    await create(old);
    const filled = await run<Pick<Window, 'records'>>(plan.program, [
      ...['fill', contender.bootstrap, old],
      ...[recordBytes, Math.min(oldLimits.records * recordBytes, oldLimits.bytes), partitions],
    ]);
    records = filled.records;
  }
  for (const client of plan.clients) {
    const [module = client, label = ''] = client.split('@');
    // The latency of a single record is not the purpose of bulk calls.
    if (measure === 'through' && bulkClients.some((name) => name === module)) continue;
    if (measure === 'produce' && module === 'streambus-run') continue;
    const topic = measure === 'consume' ? old : `${name}-${plan.clients.indexOf(client)}-${measure}`;
    if (topic !== old) await create(topic);
    const durationMs = measure === 'consume' ? readWindows * plan.windowMs : plan.windowMs;
    const parameters = [contender.bootstrap, topic, records || recordBytes, durationMs];
    const flags = [...plan.nodeFlags, '--conditions=@streambus/source'];
    const window = await (client === 'librdkafka'
      ? run<Window>(plan.program, [measure === 'consume' ? 'reread' : measure, ...parameters, partitions])
      : run<Window>(process.execPath, [...flags, driver, module, measure, ...parameters], plan.packed.get(label)));
    onWindow({ ...shape, client }, window);
    if (topic !== old) await cluster.admin.deleteTopic(topic);
  }
  if (measure === 'consume') await cluster.admin.deleteTopic(old);
}

const driver = fileURLToPath(new URL('./drive.ts', import.meta.url));

/** Runs a driver, with the packed client in this directory if one is given. @returns the JSON that it prints */
export async function run<Result>(
  program: string,
  parameters: readonly (string | number)[],
  packed?: string,
): Promise<Result> {
  const environment = packed === undefined ? {} : { PACKED_CLIENT: packed };
  const { code, stdout, stderr } = await runProgram(program, parameters.map(String), { environment });
  if (code !== 0) throw new Error(`${parameters.join(' ')} failed: ${stderr.slice(-500)}`);
  return JSON.parse(stdout.toString());
}
