/** The rules that hold for every lease and every delay, with the real client and share handlers, in virtual time. */
import { errorCodes } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { firstSeed, seedRange } from '@streambus/runtime/seeds';
import { beforeAll, expect, it, vi } from 'vitest';
import { createWorld, lockMs, type World } from '../world.ts';
import { Brokers } from './brokers.ts';
import { type Way, WorkerProcess, ways } from './worker-process.ts';

const seeds = seedRange(60);

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));

/** Segments are large, so that no job is moved to another offset. */
const open = (seed: number) => createWorld(seed, {}, { segmentBytes: 2 ** 26 });

/** Workers, and what their handlers have done. */
class Run {
  readonly brokers: Brokers;
  readonly processes: WorkerProcess[] = [];
  readonly done = new Set<number>();
  readonly violations: string[] = [];
  starts = 0;
  /** Whether handlers stop when their signal is aborted. */
  obeysSignal = false;
  latencyMs = 1;
  maxCrashes: number | undefined;
  durationOf = (_offset: number, _process: WorkerProcess): number => 1000;
  /** May throw, to fail the attempt. */
  onEnd = (_offset: number, _attempt: number | undefined): void => {};
  readonly #running = new Map<
    number,
    { readonly process: WorkerProcess; readonly signal: AbortSignal; readonly epoch: number }
  >();
  readonly world: World;
  readonly #way: Way;
  readonly #concurrency: number;

  constructor(world: World, way: Way, concurrency: number) {
    this.world = world;
    this.#way = way;
    this.#concurrency = concurrency;
    this.brokers = new Brokers(world);
  }

  /** The value of each job is its offset. */
  async add(count: number): Promise<void> {
    await this.world.clock.until(this.world.add(Array.from({ length: count }, (_, at) => ({ value: `${at}` }))));
  }

  spawn() {
    const process = new WorkerProcess(`worker ${this.processes.length}`, this.world, this.brokers);
    process.latencyMs = this.latencyMs;
    process.maxCrashes = this.maxCrashes;
    this.processes.push(process);
    const close = process.work(this.#way, this.#concurrency, async (offset, context) => {
      if (process.isFrozen) return await new Promise(() => {});
      const signal = this.obeysSignal ? context.signal : undefined;
      this.#checkStart(offset, process, signal);
      await delay(process.clock, this.durationOf(offset, process), signal).catch(() => {});
      this.onEnd(offset, context.attempt);
      if (this.#running.get(offset)?.signal === signal) this.#running.delete(offset);
      if (!signal?.aborted) this.done.add(offset);
    });
    return { process, close };
  }

  async advanceUntil(isOver: () => boolean, limitMs: number): Promise<void> {
    for (let ms = 0; ms < limitMs && !isOver(); ms += 500) await this.world.clock.advance(500);
  }

  #checkStart(offset: number, process: WorkerProcess, signal: AbortSignal | undefined): void {
    this.starts++;
    // On an ordinary topic a lease ends with its leader, which a worker learns only from its next response.
    const epoch = this.#way === 'queue.work' ? 0 : this.world.partition.leaderEpoch;
    if (this.#way !== 'queue.work' && (this.brokers.epochs.get(`${process.name} ${offset}`) ?? epoch) < epoch) return;
    const at = `${process.name} starts ${offset} at ${this.world.clock.monotonicMs()} ms`;
    if (this.brokers.owners.get(offset) !== process.name) this.violations.push(`${at} without its lease`);
    const other = this.#running.get(offset);
    if (other?.signal.aborted === false && !other.process.isFrozen && other.epoch === epoch)
      this.violations.push(`${at}, and the signal of ${other.process.name} is not aborted`);
    if (signal !== undefined) this.#running.set(offset, { process, signal, epoch });
  }
}

type Fault = (run: Run, victim: ReturnType<Run['spawn']>, durationMs: number) => unknown;

/** These repeat no job of a queue. */
const planned: Record<string, Fault> = {
  async 'a worker restarts'(run, { close }) {
    run.spawn();
    await run.world.clock.until(close());
  },
  'the connections are reset': ({ brokers }) => brokers.resetConnections(),
  'the leader moves': ({ brokers, world }) => brokers.elect(1 + world.random.below(2)),
  async 'the brokers restart'({ brokers, world: { clock, random } }) {
    for (const id of [1, 2]) {
      const movesFirst = random.below(2) === 0;
      if (movesFirst) brokers.elect(3 - id);
      await clock.advance(random.below(20));
      brokers.stop(id);
      await clock.advance(random.below(12_000));
      brokers.start(id);
      if (brokers.leader === id) brokers.elect(id);
      await clock.advance(3000 + random.below(3000));
    }
  },
};

const unplanned: Record<string, Fault> = {
  async 'a worker freezes'({ world }, { process }, durationMs) {
    process.freeze();
    await world.clock.advance(durationMs);
    process.thaw();
  },
  async 'a worker is cut off'({ world }, { process }, durationMs) {
    process.isCutOff = true;
    await world.clock.advance(durationMs);
    process.isCutOff = false;
    process.resetConnections();
  },
  'a worker is killed'(run, { process }) {
    process.kill();
    run.spawn();
  },
  async 'a link is slow'({ world, latencyMs }, { process }, durationMs) {
    process.latencyMs = 1000 + world.random.below(Math.min(durationMs, 40_000));
    await world.clock.advance(durationMs);
    const lastMs = process.latencyMs;
    process.latencyMs = latencyMs;
    await world.clock.advance(lastMs);
  },
  async 'the disk hangs'({ world }, _, durationMs) {
    world.hangDisk(durationMs);
    await world.clock.advance(durationMs);
  },
  async 'the leader dies during a write, and the next one loads slowly'({ world, brokers }, _, durationMs) {
    const hangMs = 2000 + (durationMs % 12_000);
    world.hangDisk(hangMs);
    await world.clock.advance(world.random.below(1000));
    brokers.stop(1);
    brokers.elect(2);
    await world.clock.advance(hangMs);
  },
  async 'the broker freezes'({ world }, _, durationMs) {
    world.freeze(durationMs);
    await world.clock.advance(durationMs);
  },
};

const sum = (counts: object): number => Object.values(counts).reduce((total, each) => total + each, 0);

const faults = Object.entries({ ...planned, ...unplanned });
const cases = seeds.map((seed) => {
  const [name, fault] = faults[Math.floor(seed / ways.length) % faults.length] as [string, Fault];
  return [ways[seed % ways.length] as Way, name, seed, fault] as const;
});

it.each(cases)('%s has one owner and catches up when %s (TEST_SEED=%i)', async (way, name, seed, fault) => {
  await using world = await open(seed);
  const { clock, random } = world;
  const pick = (...values: number[]): number => values[random.below(values.length)] as number;
  const [concurrency, workers] = [pick(2, 10, 200), pick(1, 2)];
  const run = new Run(world, way, concurrency);
  run.obeysSignal = random.below(2) === 0;
  // A cost for each record shows only with many records on a slow link.
  run.latencyMs = concurrency === 200 ? pick(1, 200, 200, 200) : pick(1, 20, 200);
  // Quick jobs are prefetched.
  const shortMs = pick(200, 1000);
  const longMs = name in planned ? pick(1000, 45_000) : 1000;
  run.durationOf = (offset) => (offset === 0 ? longMs : (shortMs * (2 + (offset % 3))) / 4);
  const count = 6 * concurrency * workers;
  await run.add(count);
  const victim = run.spawn();
  if (workers === 2) run.spawn();
  await run.advanceUntil(() => run.starts > 0, 10_000);
  await clock.advance(random.below(2 * (shortMs + run.latencyMs)));

  await fault(run, victim, 1000 + random.below(119_000));
  const rounds = Math.ceil((count - run.done.size) / (concurrency * workers));
  const workMs = rounds * (shortMs + 2 * run.latencyMs) + (run.done.has(0) ? 0 : longMs);
  const unfinished = (): number => (way === 'queue.work' ? sum(world.figures()[0]?.counts ?? { loading: 1 }) : 0);
  await run.advanceUntil(() => run.done.size === count && unfinished() === 0, 2 * workMs + lockMs);
  expect([count - run.done.size, unfinished()], 'jobs left after twice their work and a lease').toEqual([0, 0]);
  expect(run.violations.slice(0, 5)).toEqual([]);
  if (name === 'a worker restarts' || (way === 'queue.work' && name in planned))
    expect(run.starts, 'starts').toBe(count);
  for (const process of run.processes) process.kill();
});

it.each(ways)('%s fails a record after three crashes, and none of its neighbors', async (way) => {
  await using world = await open(firstSeed);
  const run = new Run(world, way, 10);
  await run.add(200);
  run.durationOf = (offset, process) => {
    if (offset !== 100) return 5;
    process.kill();
    // As late as the backoff of a supervisor.
    world.clock.setTimer(10_000, () => run.spawn());
    return 0;
  };
  run.spawn();
  const errors = () => run.processes.flatMap((process) => process.errors).map(String);
  await run.advanceUntil(
    () => run.done.size === 199 && (world.figures()[0]?.counts.failed ?? 0) + errors().length > 0,
    600_000,
  );
  expect([run.processes.filter(({ isFrozen }) => isFrozen).length, run.done.size]).toEqual([3, 199]);
  if (way === 'queue.work')
    expect(await world.clock.until(world.list())).toMatchObject([{ value: '100', state: 'failed' }]);
  else expect(errors()).toEqual([expect.stringContaining('in 3 runs')]);
});

/** Kills the process of each poison job after a time, and starts another at once. @returns the number of crashes */
function poison(run: Run, offsets: readonly number[], afterMs: number, harmlessMs: number): () => number {
  const crashed = new Set<WorkerProcess>();
  run.durationOf = (offset, process) => {
    if (!offsets.includes(offset)) return harmlessMs;
    process.clock.setTimer(afterMs, () => {
      crashed.add(process);
      process.kill();
      run.spawn();
    });
    return 2 * afterMs + 1;
  };
  return () => crashed.size;
}

/** The number of failed jobs of a queue, or of records that workers have rejected for their crashes. */
function countFailed(run: Run, way: Way): number {
  if (way === 'queue.work') return run.world.figures()[0]?.counts.failed ?? 0;
  const lost = run.processes.flatMap(({ errors }) => errors).filter((error) => String(error).includes('maxCrashes'));
  // A record is reported again if its rejection is lost.
  return new Set(lost.map((error) => /(?:offset |@)(\d+)/.exec(String(error))?.[1] ?? error)).size;
}

const poisonCases = seeds.slice(0, 30).map((seed) => [ways[seed % ways.length] as Way, seed] as const);

it.each(poisonCases)('%s fails only the jobs that kill their process (TEST_SEED=%i)', async (way, seed) => {
  await using world = await open(seed);
  const { clock, random } = world;
  const pick = (...values: number[]): number => values[random.below(values.length)] as number;
  const run = new Run(world, way, 10);
  run.latencyMs = pick(1, 20, 200);
  const count = 40;
  const poisons = [...new Set(Array.from({ length: pick(1, 3) }, () => random.below(count)))];
  // Quick jobs are prefetched, and slow ones outlast the first isolation.
  poison(run, poisons, pick(0, 400, 25_000), pick(5, 1200, 45_000));
  await run.add(count);
  for (let workers = pick(1, 3); workers > 0; workers--) run.spawn();
  for (let left = pick(0, 3); left > 0; left--) {
    await clock.advance(random.below(20_000));
    // On an ordinary topic, a closed connection is a crash of whatever runs alone.
    if (random.below(2) === 0 || way !== 'queue.work') run.brokers.elect(1 + random.below(2));
    else run.brokers.resetConnections();
  }
  await run.advanceUntil(() => run.done.size + countFailed(run, way) >= count, 7_200_000);
  const undone = Array.from({ length: count }, (_, offset) => offset).filter((offset) => !run.done.has(offset));
  expect([undone, countFailed(run, way)]).toEqual([poisons.toSorted((one, other) => one - other), poisons.length]);
  expect(run.violations.slice(0, 5)).toEqual([]);
  for (const process of run.processes) process.kill();
});

it.each(ways)('%s fails a slow job after three crashes if no other waits', async (way) => {
  await using world = await open(firstSeed);
  const run = new Run(world, way, 10);
  const crashes = poison(run, [0], 100_000, 0);
  await run.add(1);
  run.spawn();
  await run.advanceUntil(() => countFailed(run, way) > 0, 600_000);
  expect([crashes(), countFailed(run, way)]).toEqual([3, 1]);
});

it.each(ways)('%s lets a job crash as often as maxCrashes allows, and finishes the others first', async (way) => {
  await using world = await open(firstSeed);
  const run = new Run(world, way, 10);
  run.maxCrashes = 8;
  const crashes = poison(run, [4], 400, 500);
  await run.add(20);
  run.spawn();
  await run.advanceUntil(() => run.done.size === 19, 600_000);
  expect(countFailed(run, way)).toBe(0);
  await run.advanceUntil(() => countFailed(run, way) > 0, 3_600_000);
  expect([crashes(), countFailed(run, way), run.done.size]).toEqual([8, 1, 19]);
});

it.each(ways)('%s stalls for one timeout, however many slow jobs were in two crashes', async (way) => {
  await using world = await open(firstSeed);
  const run = new Run(world, way, 50);
  run.durationOf = () => 3_600_000;
  await run.add(50);
  for (const starts of [50, 100]) {
    const { process } = run.spawn();
    await run.advanceUntil(() => run.starts === starts, 10_000);
    process.kill();
  }
  run.spawn();
  await run.advanceUntil(() => run.starts > 100, 10_000);
  await world.clock.advance(9000);
  expect(run.starts).toBe(101);
  await world.clock.advance(3000);
  expect(run.starts).toBe(150);
  for (const process of run.processes) process.kill();
});

it('a worker that is killed while it closes causes no crash', async () => {
  await using world = await open(firstSeed);
  const run = new Run(world, 'queue.work', 1);
  await run.add(1);
  run.durationOf = () => 3_600_000;
  for (let deployments = 1; deployments <= 5; deployments++) {
    const { process, close } = run.spawn();
    await run.advanceUntil(() => run.starts === deployments, 7000);
    void close();
    await world.clock.advance(10_000);
    process.kill();
  }
  expect(run.starts).toBe(5);
});

it.each(['GROUP_ID_NOT_FOUND', 'GROUP_MAX_SIZE_REACHED'] as const)(
  'the worker of a queue runs although its group responds with %s',
  async (error) => {
    await using world = await open(firstSeed);
    const run = new Run(world, 'queue.work', 1);
    run.brokers.groupError = errorCodes[error];
    await run.add(10);
    run.spawn();
    await run.advanceUntil(() => run.done.size === 10, 20_000);
    expect(run.done.size).toBe(10);
  },
);

it.each(seeds.slice(0, 12))('handlers start within the rate limit, and reach it (TEST_SEED=%i)', async (seed) => {
  await using world = await open(seed);
  const { clock, random } = world;
  const run = new Run(world, 'queue.work', 1 + random.below(2));
  const starts: number[] = [];
  // Quick jobs make the worker prefetch, and a slow one holds those up.
  run.durationOf = () => {
    starts.push(clock.monotonicMs());
    return random.below(15) === 0 ? 250 : 1;
  };
  const limit = (): void => world.configure('streambus.queue.rate.max', '10');
  if (seed % 2 === 0) limit();
  await run.add(10);
  run.spawn();
  await run.advanceUntil(() => run.done.size === 10, 10_000);
  limit();
  await clock.advance(1000);
  await run.add(100);
  await run.advanceUntil(() => run.starts === 110, 20_000);
  expect(run.starts).toBe(110);
  // The window leaves room for the latency between the broker's count and a start.
  expect(Math.max(...starts.map((from) => starts.filter((ms) => ms >= from && ms < from + 950).length))).toBe(10);
});

it.each(ways)('%s keeps a lease for exactly its duration if renewals are off, also while it closes', async (way) => {
  await using world = await open(firstSeed);
  const run = new Run(world, way, 1);
  run.brokers.groupSettings.renewAcknowledgeEnable = false;
  run.obeysSignal = true;
  run.durationOf = (offset) => (offset === 0 ? 0.8 : 3) * lockMs;
  await run.add(2);
  const { close } = run.spawn();
  await run.advanceUntil(() => run.starts === 2, lockMs);
  expect([...run.done]).toEqual([0]);
  close().catch(() => {});
  run.spawn();
  await run.advanceUntil(() => run.starts === 3, 1.5 * lockMs);
  expect([run.starts, run.violations]).toEqual([3, []]);
});

const queueCases = seeds.map((seed) => {
  const [name, fault] = faults[seed % faults.length] as [string, Fault];
  return [name, seed, fault] as const;
});

it.each(queueCases)('every attempt of a failing job runs when %s (TEST_SEED=%i)', async (_, seed, fault) => {
  await using world = await open(seed);
  const { clock, random } = world;
  const run = new Run(world, 'queue.work', 20);
  run.latencyMs = [1, 200, 1000][random.below(3)] as number;
  run.durationOf = () => random.below(1000);
  const attempts = new Set<string>();
  run.onEnd = (offset, attempt) => {
    attempts.add(`${offset} ${attempt}`);
    throw new Error('down');
  };
  await run.add(10);
  const victim = run.spawn();
  await run.advanceUntil(() => attempts.size > 0, 30_000);
  await clock.advance(random.below(1000));
  await fault(run, victim, 1000 + random.below(40_000));
  await run.advanceUntil(() => world.figures()[0]?.counts.failed === 10, 300_000);
  expect([attempts.size, run.violations]).toEqual([10 * 5, []]);
  for (const process of run.processes) process.kill();
});
