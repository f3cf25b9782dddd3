import { memoryBudgetsOf } from '@streambus/settings';
import { freePort, hasProgram, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { describe, expect, it, vi } from 'vitest';
import { type BudgetCase, budgetCases, type Subject } from '../src/budget-cases.ts';
import { buildUnderTest, readRepositoryFile, runCommand, watchAlerts } from '../src/index.ts';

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

async function startSubject(settings: readonly string[] = []) {
  const directory = await makeTemporaryDirectory();
  const all = [
    `memory.max.bytes=${2 ** 28}`,
    'offsets.topic.num.partitions=2',
    'transaction.state.log.num.partitions=2',
  ];
  all.push('group.initial.rebalance.delay.ms=0', ...settings);
  const ports = { kafkaPort: await freePort(), adminPort: await freePort() };
  const start = () => startBrokerProcess({ dataDir: directory.path, settings: all, ...ports, ...buildUnderTest });
  let broker = await start();
  const { bootstrap, adminUrl } = broker;
  const subject: Subject = {
    bootstrap,
    async run(line) {
      const { code, output } = await runCommand(bootstrap, line);
      if (code !== 0) throw new Error(`streambus ${line.slice(0, 100)} exited with ${code}: ${output}`);
      return output;
    },
    async restart(...more) {
      all.push(...more);
      await broker.stop();
      broker = await start();
    },
  };
  return {
    ...subject,
    adminUrl,
    logged: (text: string) =>
      broker
        .stderr()
        .split('\n')
        .findLast((line) => line.includes(text)) ?? '',
    async [Symbol.asyncDispose]() {
      await broker.kill();
      await directory[Symbol.asyncDispose]();
    },
  };
}

/** Adds items in ever smaller steps until not even one fits, and returns that refusal. */
async function fillUp(subject: Subject, { add, items }: BudgetCase): Promise<string> {
  let count = Math.ceil(items / steps);
  for (let added = 0; added < items; ) {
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
    const { alert = 'StreamBusBudgetNearlyFull', largestUser = 'clicks', loggedRefusal, items, add } = filling;
    const { naming = loggedRefusal === undefined ? `The largest user is ${largestUser}` : largestUser } = filling;
    await using subject = await startSubject(filling.settings);
    await using prometheus = await watchAlerts([subject]);
    await filling.prepare?.(subject);
    await expect.poll(() => add(subject, 'payments', 1).then(() => 'added', String), polling).toBe('added');
    for (let step = 0; step < steps; step++) await add(subject, 'clicks', Math.round(items / steps));

    await expect.soft(prometheus.fired(alert), 'an alert comes before the first refusal').resolves.toBeDefined();
    expect.soft(await subject.run('cluster status')).toContain(`and the largest user is ${largestUser}:`);
    const warning = (): string => subject.logged(`a budget is nearly full: ${budget}`);
    const waited = vi.waitUntil(warning, { timeout: 30_000 });
    await expect.soft(waited, 'the log warns before the first refusal').resolves.toContain(largestUser);

    const refusal = await fillUp(subject, filling);
    const explained =
      loggedRefusal === undefined ? refusal : await vi.waitUntil(() => subject.logged(loggedRefusal), polling);
    expect.soft(explained, 'the refusal names the largest user').toContain(naming);
    if (filling.withoutReserve === undefined) {
      const other = await add(subject, 'payments', 1).then(() => 'added', String);
      expect.soft(other, 'one user does not take all of the budget').toBe('added');
    }
    expect((await prometheus.fired('StreamBusBudgetFull', { budget })).annotations.summary).toContain(largestUser);
    expect.soft((await runCommand(subject.bootstrap, 'cluster status --check')).code).toBe(1);

    // A restart neither frees the budget nor hides it.
    await subject.restart();
    await expect.poll(() => subject.logged(`a budget is full: ${budget}`), polling).toContain(largestUser);
    await prometheus.fired('StreamBusBudgetFull', { budget });

    await filling.recover(subject);
    const isLow = `streambus_budget_used{budget="${budget}"} / streambus_budget_limit < 0.5`;
    await expect.poll(() => prometheus.query(isLow), polling).toHaveLength(1);
    for (const name of [alert, 'StreamBusBudgetFull']) await prometheus.resolved(name);
    await add(subject, 'clicks', Math.round(items / steps));
    await subject.run('cluster status --check');
  });
});
