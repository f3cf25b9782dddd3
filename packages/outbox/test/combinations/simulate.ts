import { removeJobs } from '@streambus/client';
import { Application } from './application.ts';
import { checkReads } from './check-reads.ts';
import type { History } from './history.ts';
import type { Job } from './model.ts';
import { dayMs, pick } from './plan.ts';
import { World } from './world.ts';

type Step = (application: Application) => Promise<void>;

const stepsPerSeed = 50;
/** Well below the timeout of a transaction. */
const maxTransactionMs = 20_000;

/** One of the jobs whose id the application knows. */
function anyOf({ random }: Application, jobs: readonly Job[]) {
  const named = jobs.flatMap((job) => (job.plan.id === undefined ? [] : { job, id: job.plan.id }));
  return named.length === 0 ? undefined : pick(random, named);
}

const steps = {
  add: (application) => application.add(pick(application.random, [1, 1, 1, 8])),
  transaction: (application) =>
    application.transaction === undefined
      ? application.beginTransaction(pick(application.random, [1, 3]))
      : application.endTransaction(),
  insertRows: (application) => application.insertRows(pick(application.random, [1, 1, 5])),
  relay: (application) => application.relay(application.planner.usesJobControl && application.random.below(4) === 0),
  schedule: (application) => application.schedule(),
  async debounce(application) {
    if (application.runningWithId === undefined) return;
    const { id, key } = application.runningWithId.options;
    await application.add(1, { id, key, replace: true });
    await application.workers.checkAtRest();
    await application.add(1, { key });
  },
  async finish({ workers, random, history }) {
    if (workers.handlers.size === 0) return;
    history.note('finish a handler');
    pick(random, [...workers.handlers.values()]).finish();
  },
  async deploy({ workers, random, history }) {
    if (workers.count > random.below(2)) {
      history.note('stop a worker');
      return await workers.stop();
    }
    const options = {
      ...pick(random, [{}, { concurrency: 3 }, { concurrency: 10 }]),
      ...pick(random, [{}, {}, { prefetch: false }]),
    };
    history.note('start a worker', options);
    await workers.start(options);
  },
  async promote(application) {
    const { model, history, queue } = application;
    const found = anyOf(application, model.select('delayed'));
    if (found === undefined) return;
    history.note('promote', found.job.plan.name);
    found.job.state = 'waiting';
    history.compare('promote', await queue.promote(found.id), 'promoted');
  },
  async cancel(application) {
    const { model, history, queue } = application;
    const found = anyOf(application, model.select());
    if (found === undefined) return;
    history.note('cancel the id of', found.job.plan.name);
    const expected = model.cancel(found.id);
    history.compare('cancel', await queue.cancel(found.id), expected);
  },
  async retryFailed({ model, history, queue }) {
    history.note('retryFailed');
    const expected = model.retryFailed();
    history.compare('retryFailed', await queue.retryFailed(), expected);
  },
  /** Fills the log with a finished job, so that the broker moves the stored ones. */
  async churn({ queue, history, world }) {
    history.note('churn');
    const { id } = await queue.add('x'.repeat(60_000), { delayMs: dayMs });
    await queue.cancel(id);
    await world.sleep(1000);
  },
  async restart({ world, history }) {
    history.note('restart');
    await world.startBroker();
    await world.sleep(6000);
  },
} satisfies Record<string, Step>;

const controlSteps = {
  async abort(application) {
    const { model, history, queue, random, world, workers } = application;
    const found = anyOf(application, model.select(pick(random, ['active', 'active', 'waiting', 'delayed'])));
    if (found === undefined) return;
    history.note('abort the id of', found.job.plan.name);
    history.compare(
      'cancel of another add',
      await queue.cancel(found.id, { abort: true, addId: 'other' }),
      'not-found',
    );
    model.abort(({ id }) => id === found.id);
    const deadline = world.sleep(1000);
    history.compare('cancel with abort', await queue.cancel(found.id, { abort: true }), 'cancelled');
    // The handler may end before its worker has learned of the abort.
    if (random.below(3) === 0) workers.handlers.get(found.job)?.finish();
    await deadline;
    workers.checkSignals();
  },
  async abortKey({ model, history, queue, random, planner }) {
    const key = pick(random, planner.keys);
    history.note('abort the key', key);
    const expected = model.abort(({ options }) => options.key === key);
    history.compare('removeJobs', await removeJobs(queue, { state: ['waiting', 'active', 'delayed'], key }), expected);
  },
  async removeCompleted({ model, history, queue, random, planner }) {
    const id = pick(random, planner.ids);
    history.note('remove the completed job', id);
    const jobs = model.select('completed').filter(({ plan }) => plan.id === id);
    for (const job of jobs) job.state = 'gone';
    history.compare('removeJobs', await removeJobs(queue, { state: 'completed', id }), jobs.length);
  },
  async remove({ model, history, queue, random, planner }) {
    const state = pick(random, ['waiting', 'delayed', 'failed', 'completed', 'cancelled']);
    const key = pick(random, [undefined, ...planner.keys]);
    history.note('removeJobs', state, key);
    const jobs = model.select(state, key).filter(({ isRunning }) => !isRunning);
    for (const job of jobs) job.state = 'gone';
    history.compare('removeJobs', await removeJobs(queue, key === undefined ? { state } : { state, key }), jobs.length);
  },
} satisfies Record<string, Step>;

async function runSteps(application: Application): Promise<void> {
  const { random, planner, history, workers, callers, world } = application;
  const run = async (step: Step): Promise<void> => {
    if (history.violation !== undefined) return;
    const { length } = history.lines;
    await step(application);
    if (history.lines.length === length) return;
    await workers.checkAtRest();
    callers.checkAtRest();
    await checkReads(application);
  };
  const optional: Step[] = Object.values(planner.usesJobControl ? { ...steps, ...controlSteps } : steps);
  const usual = [steps.add, steps.finish, steps.transaction, steps.insertRows, steps.relay, steps.debounce];
  const choices = [...usual, steps.add, steps.finish, ...optional.filter(() => random.below(3) > 0)];
  await application.install();
  for (let left = stepsPerSeed; left > 0; left--) {
    if (workers.count === 0 && random.below(3) === 0) await run(steps.deploy);
    const openMs = world.clock.monotonicMs() - (application.transaction?.startedMs ?? Number.POSITIVE_INFINITY);
    await run(openMs > maxTransactionMs ? steps.transaction : pick(random, choices));
  }
  await run(() => application.endTransaction());
  await run(() => application.relay(false));
  if (workers.count === 0) await run(steps.deploy);
  while (workers.handlers.size > 0 && history.violation === undefined) await run(steps.finish);
}

export async function simulate(seed: number, databaseUrl: string): Promise<History> {
  const world = new World(seed, databaseUrl);
  return await world.run(async () => {
    await world.startBroker();
    const application = new Application(seed, world, await world.connectDatabase());
    const { history } = application;
    await runSteps(application).catch((thrown: Error) => history.violate('progress', `a call fails: ${thrown.stack}`));
    await world.stopBroker();
    return history;
  });
}
