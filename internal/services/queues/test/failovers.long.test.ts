import { delay, rethrowProgrammingError } from '@streambus/runtime';
import { seedRange } from '@streambus/runtime/seeds';
import { expect, it, vi } from 'vitest';
import { WritePacer } from '../src/log/write-pacer.ts';
import { accept, createWorld, gzip, type HeldJob, lockMs, reject, release, type World } from './world.ts';

const seeds = seedRange(2);

/** What the clients know of a job. */
interface Known {
  readonly id: string | undefined;
  dueMs: number;
  /** Undefined if the producer got no response. */
  isAdded?: boolean | undefined;
  failures: number;
  /** A request may have removed it. */
  mayBeGone?: true;
  /** A response has said that it is removed. */
  isGone?: true;
}

/** Producers, workers and operators whose requests overlap, and are cut off by failovers. */
class Clients {
  readonly #world: World;
  readonly known = new Map<string, Known>();
  readonly violations: string[] = [];
  #held: HeldJob[] = [];
  /** The ids for which a replacement or a cancellation is in progress, once for each. */
  readonly #threatened: string[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  act(): Promise<unknown> {
    const { random, request, lose } = this.#world;
    const steps = [
      ...[1, 2, 3].flatMap(() => [() => this.#add(), () => this.#acknowledge(), () => this.#acknowledge()]),
      () => this.fetch(),
      () => this.#world.waitForJobs(20).then(() => this.fetch()),
      () => this.#cancel(),
      () => request('retry', { id: this.#anyId() }),
      () => lose('worker', 'left'),
    ];
    return steps[random.below(steps.length)]?.() ?? Promise.resolve();
  }

  async fetch(): Promise<HeldJob[]> {
    const { fetch, random, clock } = this.#world;
    const goneBefore = new Set([...this.known].filter(([, job]) => job.isGone).map(([value]) => value));
    const jobs = await fetch('worker', 1 + random.below(4));
    for (const { value, attempt } of jobs) {
      const job = this.#jobOf(value);
      if (goneBefore.has(value) || job.isAdded === false) this.violations.push(`${value} runs although it is gone`);
      if (clock.wallTimeMs() < job.dueMs) this.violations.push(`${value} runs early`);
      if (attempt > job.failures + 1) this.violations.push(`${value} has lost an attempt`);
    }
    this.#held.push(...jobs);
    return jobs;
  }

  /** Awaits one add after the other, beside a worker. Changes of jobs then wait for the next add. */
  async addInTurn(count: number): Promise<void> {
    const working: Promise<unknown>[] = [];
    for (let index = 0; index < count; index++) {
      await delay(this.#world.clock, 0.2);
      const adding = this.#add();
      working.push(
        this.fetch()
          .then(() => this.#acknowledge())
          .catch(rethrowProgrammingError),
      );
      await adding.catch(rethrowProgrammingError);
    }
    await Promise.all(working);
  }

  /** Ends the backlog, behind which no job is moved. */
  async drain(): Promise<void> {
    await this.#world.lose('worker', 'left');
    this.#held = [];
    while ((await this.fetch()).length > 0) while (this.#held.length > 0) await this.#acknowledge();
  }

  async #add(): Promise<void> {
    const { add, random, clock } = this.#world;
    const jobs = Array.from({ length: 1 + random.below(4) }, () => {
      const value = `job ${this.known.size}`;
      const id = random.below(3) === 0 ? undefined : this.#anyId();
      const delayMs = [0, 0, 0, 50, 3_600_000][random.below(5)] ?? 0;
      const isThreatened = id !== undefined && this.#threatened.includes(id);
      this.known.set(value, {
        id,
        dueMs: clock.wallTimeMs() + delayMs,
        failures: 0,
        ...(isThreatened && { mayBeGone: true }),
      });
      return { value, id, delayMs, replace: id !== undefined && random.below(5) === 0 };
    });
    const replaced = jobs.flatMap(({ id, replace }) => (replace && id ? id : []));
    const added = await this.#threaten(replaced, () => add(jobs, random.below(4) === 0 ? { codec: gzip } : {}));
    for (const [index, { value }] of jobs.entries()) this.#jobOf(value).isAdded = added[index];
  }

  async #acknowledge(): Promise<void> {
    const { random } = this.#world;
    const [held] = this.#held.splice(random.below(Math.max(1, this.#held.length)), 1);
    if (held === undefined) return;
    const job = this.#jobOf(held.value);
    const type = [accept, accept, accept, release, reject][random.below(5)] ?? accept;
    if (type === accept) job.mayBeGone = true;
    else job.failures++;
    const error = await held.acknowledge(type, {
      releaseDelayMs: random.below(2) * 30,
      failure: `${held.value} failed`,
    });
    if (type === accept && error === undefined) job.isGone = true;
  }

  async #cancel(): Promise<void> {
    const { request } = this.#world;
    const id = this.#anyId();
    const [job] = (await request('get', { id })).jobs ?? [];
    if (job === undefined) return;
    const { changed } = await this.#threaten([id], () => request('cancel', { id: `@0-${job.origin}` }));
    if (changed === 1) this.#jobOf(Buffer.from(job.value ?? []).toString()).isGone = true;
  }

  async #threaten<Result>(ids: readonly string[], request: () => Promise<Result>): Promise<Result> {
    for (const job of this.known.values()) if (job.id !== undefined && ids.includes(job.id)) job.mayBeGone = true;
    this.#threatened.push(...ids);
    try {
      return await request();
    } finally {
      for (const id of ids) this.#threatened.splice(this.#threatened.indexOf(id), 1);
    }
  }

  #anyId(): string {
    return `id ${this.#world.random.below(12)}`;
  }

  #jobOf(value: string): Known {
    const job = this.known.get(value);
    if (job === undefined) throw new RangeError(`no producer has sent ${value}`);
    return job;
  }
}

/** Compares the jobs, once all leases have ended, with what the clients were told. */
async function expectKnownJobs(world: World, clients: Clients, seed: number) {
  await world.clock.advance(2 * lockMs);
  const jobs = await world.clock.until(world.list());
  const present = new Set(jobs.map(({ value }) => value));
  const wrong = [...clients.known].filter(([value, { isAdded, mayBeGone, isGone }]) =>
    present.has(value) ? isGone || isAdded === false : isAdded && !mayBeGone,
  );
  expect([...wrong, ...clients.violations], `TEST_SEED=${seed}`).toEqual([]);
  expect(present.size).toBe(jobs.length);
  for (const { value, state, error } of jobs)
    if (state === 'failed') expect(error).toMatch(new RegExp(`^${value} failed$|lease ended`));
  expect(world.logger.lines).toEqual([]);
  return jobs;
}

it('a new leader has the jobs of the old one, and none is lost, resurrected or early', async () => {
  let runsWithMoves = 0;
  for (const seed of seeds) {
    await using world = await createWorld(seed);
    const { clock, random } = world;
    const clients = new Clients(world);
    for (let round = 0; round < 25; round++) {
      const running: Promise<unknown>[] = [];
      for (let step = 0; step < 20; step++) {
        running.push(clients.act().catch(rethrowProgrammingError));
        if (random.below(2) === 0) await clock.advance(random.below(4));
        if (random.below(40) === 0) world.failOver();
      }
      await clock.until(Promise.all(running));
      if (round % 4 === 3) await clock.until(clients.drain());
      // The next round may begin while jobs are being moved.
      await clock.advance([100, 1000, 2500][random.below(3)] ?? 0);
      await clock.until(world.applyRetention());
      const active = (await clock.until(world.list())).filter(({ state }) => state === 'active');
      const ids = active.flatMap(({ value }) => clients.known.get(value)?.id ?? []);
      expect(ids, `active jobs, TEST_SEED=${seed}`).toEqual([...new Set(ids)]);
      if (random.below(2) === 0) continue;
      await clock.advance(200);
      const before = await clock.until(world.list());
      world.failOver();
      expect(await clock.until(world.list()), `TEST_SEED=${seed}, round ${round}`).toEqual(before);
    }
    const jobs = await expectKnownJobs(world, clients, seed);
    if (world.partition.logStartOffset > (jobs[0]?.origin ?? 0)) runsWithMoves++;
  }
  if (seeds.length > 1) expect(runsWithMoves).toBeGreaterThan(seeds.length / 2);
});

it('a new leader has the jobs of the old one, also if changes were waiting for an add', async () => {
  const { hold } = WritePacer.prototype;
  using spy = vi.spyOn(WritePacer.prototype, 'hold');
  for (const seed of seeds) {
    await using world = await createWorld(seed, {}, { diskDelayMs: 2, segmentBytes: 64 * 1024 });
    const { clock, random } = world;
    const clients = new Clients(world);
    let failovers = 0;
    spy.mockImplementation(function (this: WritePacer) {
      const held = hold.call(this);
      if (held === undefined || random.below(4) > 0) return held;
      failovers++;
      clock.setTimer(random.below(10) / 10, world.failOver);
      return held;
    });
    for (let round = 0; round < 12; round++) {
      const running: Promise<unknown>[] = [clients.addInTurn(40)];
      for (let step = 0; step < 4; step++) {
        await clock.advance(random.below(300) / 10);
        running.push(clients.act().catch(rethrowProgrammingError));
      }
      await clock.until(Promise.all(running));
      await clock.advance(10);
      await clock.until(clients.drain());
    }
    await expectKnownJobs(world, clients, seed);
    expect(failovers, `failovers, TEST_SEED=${seed}`).toBeGreaterThan(0);
  }
});
