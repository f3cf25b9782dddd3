import { memoryBudgetsOf } from '@streambus/settings';
import { freePort, hasProgram, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { describe, expect, it, vi } from 'vitest';
import { type BudgetCase, budgetCases, type Subject } from '../src/budget-cases.ts';
import { buildUnderTest, readRepositoryFile, runCommand, runUntilDone, watchAlerts } from '../src/index.ts';

const polling = { timeout: 120_000, interval: 500 };
/** The number of steps in which a case adds its items. */
const steps = 20;

/** What becomes of each part of the memory: a case, or why it needs no action. */
const memoryParts: Readonly<Record<keyof ReturnType<typeof memoryBudgetsOf>, string | { readonly reason: string }>> = {
  jobBytes: 'jobs',
  schemaBytes: 'schemas',
  groupBytes: 'groups',
  transactionalIdBytes: 'transactional_ids',
  deduplicationIds: 'deduplication_ids',
  schemaProcessBytes: { reason: 'tasks wait for a process' },
  requestElements: { reason: 'it limits one request' },
  fetchSessionPartitions: { reason: 'sessions end with their clients, and consumers fetch without one' },
};

async function untilPasses(assert: () => unknown): Promise<true> {
  await vi.waitFor(assert, { timeout: 90_000, interval: 2000 });
  return true;
}

async function startSubject(settings: readonly string[] = []) {
  const directory = await makeTemporaryDirectory();
  const all = [
    `memory.max.bytes=${2 ** 28}`,
    'offsets.topic.num.partitions=2',
    'transaction.state.log.num.partitions=2',
  ];
  all.push('group.initial.rebalance.delay.ms=0', ...settings);
  const ports = { kafkaPort: await freePort(), adminPort: await freePort() };
  // The audit lines of a case would push the warnings out of what the harness keeps.
  let lines: string[] = [];
  const onStderr = (text: string): void => {
    const parts = `${lines.pop() ?? ''}${text}`.split('\n');
    lines.push(...parts.filter((line, index) => index === parts.length - 1 || /budget|refused/.test(line)));
  };
  const start = () => {
    lines = [];
    return startBrokerProcess({ dataDir: directory.path, settings: all, onStderr, ...ports, ...buildUnderTest });
  };
  let broker = await start();
  const { bootstrap, adminUrl } = broker;
  const subject: Subject = {
    bootstrap,
    run: (line) => runUntilDone(bootstrap, line),
    async restart(...more) {
      all.push(...more);
      await broker.stop();
      broker = await start();
    },
  };
  return {
    ...subject,
    adminUrl,
    logged: (text: string) => lines.findLast((line) => line.includes(text)) ?? '',
    async [Symbol.asyncDispose]() {
      await broker.kill();
      await directory[Symbol.asyncDispose]();
    },
  };
}

/** Failures of a busy machine, which are not refusals. */
const transientFailure = /REQUEST_TIMED_OUT|COORDINATOR_LOAD_IN_PROGRESS|NOT_COORDINATOR|within \d+ (?:ms|s)/;

/** Repeats a step that fails only because the machine is busy. */
function withRetries(add: BudgetCase['add']): BudgetCase['add'] {
  return async (...parameters) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await add(...parameters);
      } catch (thrown) {
        if (attempt === 5 || !transientFailure.test(String(thrown))) throw thrown;
      }
    }
  };
}

/** Adds items in ever smaller steps until not even one fits, and returns that refusal. */
async function fillUp(subject: Subject, add: BudgetCase['add'], items: number): Promise<string> {
  let count = Math.ceil(items / steps);
  for (let added = 0; added < items;) {
    const refusal = await add(subject, 'clicks', count).then(() => undefined, String);
    if (refusal === undefined) added += count;
    else if (count === 1) return refusal;
    else count = Math.ceil(count / 2);
  }
  throw new Error('the budget took twice its items');
}

it('every budget has a case, and the manual has its remedy', async () => {
  await using subject = await startSubject();
  const metrics = await (await fetch(`${subject.adminUrl}/metrics`)).text();
  const exported = Array.from(metrics.matchAll(/^streambus_budget_limit\{.*?budget="(\w+)"/gm), ([, name]) => name);
  expect(exported.sort()).toEqual(Object.keys(budgetCases).sort());
  expect(Object.keys(memoryParts).sort()).toEqual(Object.keys(memoryBudgetsOf({ memoryMaxBytes: 2 ** 30 })).sort());
  for (const part of Object.values(memoryParts)) if (typeof part === 'string') expect(exported).toContain(part);
  const manual = readRepositoryFile('docs/guides/monitoring.md').split('\n');
  for (const [name, { remedy }] of Object.entries(budgetCases))
    expect(manual.find((line) => line.startsWith(`| \`${name}\``))).toContain(remedy);
});

describe.skipIf(!hasProgram('prometheus'))('with Prometheus, which is not on every machine', () => {
  // Soft assertions report all that another build lacks in one run.
  it.for(Object.entries(budgetCases))('the budget %s', { timeout: 1_800_000 }, async ([budget, filling]) => {
    const { alert = 'StreamBusBudgetNearlyFull', largestUser = 'clicks', loggedRefusal, items } = filling;
    const add = withRetries(filling.add);
    const { naming = loggedRefusal === undefined ? `The largest user is ${largestUser}` : largestUser } = filling;
    await using subject = await startSubject(filling.settings);
    await using prometheus = await watchAlerts([subject]);
    await vi.waitFor(async () => filling.prepare?.(subject), polling);
    await expect.poll(() => add(subject, 'payments', 1).then(() => 'added', String), polling).toBe('added');
    for (let step = 0; step < steps; step++) await add(subject, 'clicks', Math.round(items / steps));

    const status = async () =>
      expect(await subject.run('cluster status')).toContain(`and the largest user is ${largestUser}:`);
    const warning = () => expect(subject.logged(`a budget is nearly full: ${budget}`)).toContain(largestUser);
    await Promise.all([
      expect.soft(prometheus.fired(alert), 'an alert comes before the first refusal').resolves.toBeDefined(),
      expect.soft(untilPasses(status), 'the status warns before the first refusal').resolves.toBe(true),
      expect.soft(untilPasses(warning), 'the log warns before the first refusal').resolves.toBe(true),
    ]);

    const refusal = await fillUp(subject, add, items);
    const explained =
      loggedRefusal === undefined ? refusal : await vi.waitUntil(() => subject.logged(loggedRefusal), polling);
    expect.soft(explained, 'the refusal names the largest user').toContain(naming);
    if (filling.withoutReserve === undefined) {
      const other = await add(subject, 'payments', 1).then(() => 'added', String);
      expect.soft(other, 'one user does not take all of the budget').toBe('added');
    }
    expect((await prometheus.fired('StreamBusBudgetFull', { budget })).annotations.summary).toContain(largestUser);
    const check = () => runCommand(subject.bootstrap, 'cluster status --check');
    const problem = expect.stringMatching(new RegExp(`the budget ${budget} of broker \\d+ is nearly full`));
    await expect.poll(check, polling).toEqual({ code: 1, output: problem });

    // A restart neither frees the budget nor hides it.
    await subject.restart();
    await expect.poll(() => subject.logged(`a budget is full: ${budget}`), polling).toContain(largestUser);
    await prometheus.fired('StreamBusBudgetFull', { budget });

    await filling.recover(subject);
    const isLow = `streambus_budget_used{budget="${budget}"} / streambus_budget_limit < 0.5`;
    await expect.poll(() => prometheus.query(isLow), polling).toHaveLength(1);
    for (const name of [alert, 'StreamBusBudgetFull']) await prometheus.resolved(name);
    await add(subject, 'clicks', Math.round(items / steps));
    await expect.poll(check, polling).toMatchObject({ code: 0 });
  });
});
