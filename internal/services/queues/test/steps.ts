import { allJobStates, jobHeaders } from '@streambus/kafka';
import type { ShownState } from '../src/table/job-rows.ts';
import { accept, type HeldJob, type NewJob, type World } from './world.ts';

export const day = 86_400_000;

export interface FeatureJob extends NewJob {
  readonly addId?: string;
  readonly keepId?: boolean;
  readonly keepMs?: number;
  readonly key?: string;
  readonly keyConcurrency?: number;
  readonly priority?: string;
}

export interface ShownJob {
  readonly value: string;
  readonly state: ShownState | undefined;
  readonly output: string | undefined;
  readonly error: string | undefined;
  readonly timeMs: number;
  readonly attempts: number;
  readonly crashes: number | undefined;
  readonly worker: string | undefined;
  readonly isSuperseded: boolean | undefined;
  readonly isHeld: boolean | undefined;
  readonly holds: number | undefined;
}

export function withHeaders({ addId, keepId, keepMs, key, keyConcurrency, priority, ...job }: FeatureJob): NewJob {
  const all = [
    [jobHeaders.addId, addId],
    [jobHeaders.keepId, keepId],
    [jobHeaders.keepMs, keepMs],
    [jobHeaders.key, key],
    [jobHeaders.keyConcurrency, keyConcurrency],
    [jobHeaders.priority, priority],
  ] as const;
  const headers = all.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)] as const]));
  return { ...job, headers: { ...job.headers, ...Object.fromEntries(headers) } };
}

/** Jobs whose key is the first letter of their name. */
export function keyed(names: string, options: Partial<FeatureJob> = {}): FeatureJob[] {
  return names.split(' ').map((value) => ({ value, id: value, key: value.slice(0, 1), ...options }));
}

/** The calls of a world, each run to its end in virtual time. */
export function stepsOf(world: World) {
  const { clock } = world;
  const request: World['request'] = (action, target) => clock.until(world.request(action, target));
  const add = (...jobs: readonly FeatureJob[]) => clock.until(world.add(jobs.map(withHeaders)));
  const fetch = (count = 100, memberId = 'worker') => clock.until(world.fetch(memberId, count, { clientId: memberId }));
  const acknowledge = (job: HeldJob, ...rest: Parameters<HeldJob['acknowledge']>) =>
    clock.until(job.acknowledge(...rest));

  async function fetchOne(memberId = 'worker'): Promise<HeldJob> {
    const [job] = await fetch(1, memberId);
    if (job === undefined) throw new Error('no job may start');
    return job;
  }

  async function show(...call: Parameters<World['request']>): Promise<ShownJob[]> {
    const { jobs = [] } = await request(...call);
    return jobs.map(({ value, state, output, failure, timeMs, attempts, crashes, worker, ...flags }) => ({
      value: String(value && Buffer.from(value)),
      state: allJobStates[state],
      output: output ? Buffer.from(output).toString() : undefined,
      error: failure.length === 0 ? undefined : JSON.parse(Buffer.from(failure).toString()).message,
      timeMs,
      attempts,
      crashes,
      worker,
      isSuperseded: flags.isSuperseded,
      isHeld: flags.isHeld,
      holds: flags.holds,
    }));
  }

  return {
    add,
    fetch,
    fetchOne,
    acknowledge,
    request,
    show,
    get: async (id: string): Promise<ShownJob | undefined> => (await show('get', { id }))[0],
    /** Starts all jobs that may start, and leaves them active. */
    startAll: async (): Promise<string> => (await fetch()).map(({ value }) => value).join(' '),
    /** Runs one job at a time until none may start. */
    async runAll(): Promise<string> {
      const values: string[] = [];
      for (let [job] = await fetch(1); job !== undefined; [job] = await fetch(1)) {
        values.push(job.value);
        await acknowledge(job, accept);
      }
      return values.join(' ');
    },
    /** Fills the log with cancelled jobs until all stored ones are moved, and removes what was before them. */
    async moveAll(): Promise<void> {
      const endOffset = world.partition.logEndOffset;
      for (let count = 0; count < 20; count++) {
        await add({ value: 'x'.repeat(1000), id: 'filler', delayMs: day });
        await request('cancel', { id: 'filler' });
      }
      await clock.advance(3000);
      await clock.until(world.applyRetention());
      if (world.partition.earliestOffset < endOffset) throw new Error('the jobs were not moved');
    },
  };
}

/** Ways in which the leader can lose its memory, or the place of its jobs. None may change what a user sees. */
export const disruptions: readonly (readonly [string, (world: World) => Promise<void>])[] = [
  ['nothing', async () => {}],
  ['a failover', async (world) => world.failOver()],
  [
    'a failover behind later checkpoints',
    async (world) => {
      // A change that finds no job still writes a checkpoint.
      for (let count = 0; count < 3; count++) await stepsOf(world).request('cancel', { id: 'none' });
      world.failOver();
    },
  ],
  ['a move', (world) => stepsOf(world).moveAll()],
  [
    'two moves and a failover',
    async (world) => {
      for (let count = 0; count < 2; count++) await stepsOf(world).moveAll();
      world.failOver();
    },
  ],
];
