import { toError } from '@streambus/runtime';
import { cpuTimeMs } from '../broker/process-usage.ts';
import {
  type BrokerUsage,
  type Contender,
  createMeasuredTopic,
  deleteMeasuredTopic,
  whileOthersPause,
  withUsage,
} from './contender.ts';
import type { Consumed, Load, Produced, Task } from './load.ts';
import type { Flush, Plan, Shape } from './plan.ts';

/** What one cluster reached with one shape in one round. */
export interface ClusterFigures extends Shape {
  readonly contender: string;
  readonly flush: Flush;
  /** At full speed: nearly all of a record's time is its wait in the client. */
  readonly recordsPerSecond: number;
  /** With a tenth of what the slowest cluster takes at full speed; undefined if latency is not measured. */
  readonly paced: Produced | undefined;
  /** What a consumer gets that reads along while records are produced at full speed; NaN if it is not measured. */
  readonly tailRecordsPerSecond: number;
  /** What one gets that reads old records; NaN if it is not measured. */
  readonly readRecordsPerSecond: number;
  /** CPU time for 1 GB of old records; undefined if they are not measured. */
  readonly readCost: { readonly readerMs: number; readonly brokersMs: number } | undefined;
  /** Each broker's, while records are produced at full speed. */
  readonly usage: readonly BrokerUsage[];
}

/** What is measured at full speed. */
type FullSpeed = Omit<ClusterFigures, 'paced'>;

const perSecond = ({ records, elapsedMs }: { readonly records: number; readonly elapsedMs: number }): number =>
  (records / elapsedMs) * 1000;

/** What is heard while clusters are measured. */
export interface MeasurementEvents {
  onFigures(figures: ClusterFigures): void;
  /** A cluster failed with a shape, which has no figures in this round. */
  onFailed(shape: Shape, flush: Flush, error: Error): void;
}

/** Measures clusters in turns, so that what disturbs the machine disturbs all. */
export async function measureClusters(
  contenders: readonly Contender[],
  load: Load,
  plan: Plan,
  { onFigures, onFailed }: MeasurementEvents,
): Promise<void> {
  const inTurns = async <Result>(run: (contender: Contender) => Promise<Result>): Promise<Result[]> => {
    const results: Result[] = [];
    for (const contender of contenders)
      results.push(await whileOthersPause(contenders, contender, () => run(contender)));
    return results;
  };
  await inTurns((contender) => warmUp(contender, load, plan));
  for (let round = 0; round < plan.rounds; round++) {
    for (const flush of plan.flushes) {
      for (const shape of plan.shapes) {
        const { recordBytes, partitions } = shape;
        // A name of its own: a client may still hear that the topic of the round before is gone.
        const topic = `bench-${flush}-${recordBytes}-${partitions}-${round}`;
        const taskOf = (contender: Contender): Task => ({ contender, topic, partitions, durationMs: plan.windowMs });
        try {
          const full = await inTurns((contender) => measureFullSpeed(taskOf(contender), load, plan, shape, flush));
          const recordsPerSecond = Math.min(...full.map((figures) => figures.recordsPerSecond)) / 10;
          const paced = await inTurns((contender) =>
            measureAtRate(taskOf(contender), load, plan, shape, recordsPerSecond),
          );
          for (const [index, figures] of full.entries()) onFigures({ ...figures, paced: paced[index] });
        } catch (thrown) {
          onFailed(shape, flush, toError(thrown));
        }
      }
    }
  }
}

/** What has just been started runs uncompiled code. */
async function warmUp(contender: Contender, load: Load, { firstWarmUpMs }: Plan): Promise<void> {
  const task = { contender, topic: 'warm-up', partitions: 12, durationMs: firstWarmUpMs / 3 };
  await createMeasuredTopic(contender, task.topic, task.partitions, 'os');
  const { records } = await load.produce(task, 1024);
  await load.consume('consume', task, records);
  await load.produce(task, 100);
  await deleteMeasuredTopic(contender, task.topic);
}

/** Leaves the topic for {@link measureAtRate}. */
async function measureFullSpeed(task: Task, load: Load, plan: Plan, shape: Shape, flush: Flush): Promise<FullSpeed> {
  const { warmUpMs, windowMs } = plan;
  const { recordBytes, partitions } = shape;
  const { contender } = task;
  await createMeasuredTopic(contender, task.topic, partitions, flush);
  await load.produce({ ...task, durationMs: warmUpMs }, recordBytes);
  const { result: produced, usage } = await withUsage(contender, () => load.produce(task, recordBytes));
  const read = plan.measures.includes('old') ? await readOld(task, load, recordBytes) : undefined;
  const tail = plan.measures.includes('tail')
    ? await readAlong({ ...task, durationMs: warmUpMs + windowMs }, task, load, recordBytes)
    : undefined;
  return {
    contender: contender.name,
    flush,
    ...shape,
    usage,
    recordsPerSecond: perSecond(produced),
    tailRecordsPerSecond: tail === undefined ? Number.NaN : perSecond(tail),
    readRecordsPerSecond: read === undefined ? Number.NaN : perSecond(read),
    readCost: read?.cost,
  };
}

/** The reader ends later than the producer: what counts is from its first record to its last. */
async function readAlong(reading: Task, producing: Task, load: Load, recordBytes: number): Promise<Consumed> {
  const tailing = load.consume('tail', reading, Number.MAX_SAFE_INTEGER);
  const [tail] = await Promise.all([tailing, load.produce(producing, recordBytes)]);
  return tail;
}

const oldBytes = 400_000_000;
/** The slowest reader of as many bytes takes 10 s. */
const readWithinMs = 60_000;

/**
 * Reads a topic that has the same batches in every cluster. Those of a cluster that acknowledges faster are smaller, and the time to read a record depends
 * more on that than on the broker.
 */
async function readOld(
  { contender, partitions }: Task,
  load: Load,
  recordBytes: number,
): Promise<Consumed & { readonly cost: ClusterFigures['readCost'] }> {
  const task = { contender, topic: 'bench-old', partitions, durationMs: readWithinMs };
  await createMeasuredTopic(contender, task.topic, partitions, 'os');
  const records = await load.fill(task, recordBytes, oldBytes);
  const brokersMs = (): number => contender.pids.reduce((sum, pid) => sum + cpuTimeMs(pid), 0);
  const beforeMs = brokersMs();
  const read = await load.consume('consume', task, records);
  const gigabytes = read.bytes / 1e9;
  const cost = { readerMs: read.processorMs / gigabytes, brokersMs: (brokersMs() - beforeMs) / gigabytes };
  await deleteMeasuredTopic(contender, task.topic);
  return { ...read, cost };
}

async function measureAtRate(
  task: Task,
  load: Load,
  { measures }: Plan,
  shape: Shape,
  recordsPerSecond: number,
): Promise<Produced | undefined> {
  const paced = measures.includes('latency') ? await load.paced(task, shape.recordBytes, recordsPerSecond) : undefined;
  await deleteMeasuredTopic(task.contender, task.topic);
  return paced;
}
