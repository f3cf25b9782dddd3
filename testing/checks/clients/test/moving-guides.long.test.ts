import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startLineProcess } from '@streambus-testing/harness';
import { type RunningBroker, startBroker } from 'streambus';
import { expect, it } from 'vitest';

/** Programs find their packages from here. */
const here = import.meta.dirname;

async function programsOf(page: string): Promise<string[]> {
  const text = await readFile(new URL(`../../../../docs/guides/${page}`, import.meta.url), 'utf8');
  return [...text.matchAll(/```js\n([\s\S]*?)```/g)].map(([, program = '']) => program);
}

/** Runs a program on a broker until it prints a line. */
async function expectLine(program: string, { bootstrap }: RunningBroker, line: string): Promise<void> {
  await using directory = await mkdtempDisposable(join(here, 'guide-'));
  const file = join(directory.path, 'program.mjs');
  await writeFile(file, program.replaceAll('localhost:9092', bootstrap));
  await using running = startLineProcess(process.execPath, ['--conditions=@streambus/source', file]);
  await running.until(line, (lines) => lines.includes(line), 120_000);
}

/** Each on a broker of its own, as after a move of the cluster. */
async function expectParcel(program: string): Promise<void> {
  await using broker = await startBroker();
  await expectLine(program, broker, '2 coffee for customer-7');
}

it('the application of docs/guides/from-kafkajs.md runs with kafkajs, with the alias, and with the client', async () => {
  const [before = '', after = '', ...others] = await programsOf('from-kafkajs.md');
  expect(others).toEqual([]);
  await Promise.all([before, before.replace("'kafkajs'", "'@streambus/kafkajs'"), after].map(expectParcel));
});

it('the application of docs/guides/from-platformatic-kafka.md runs with both clients', async () => {
  const programs = await programsOf('from-platformatic-kafka.md');
  expect(programs).toHaveLength(2);
  await Promise.all(programs.map(expectParcel));
});

it('the application of docs/guides/from-bullmq.md runs with the client', async () => {
  const [, program = ''] = await programsOf('from-bullmq.md');
  await using broker = await startBroker();
  expect(program).toContain('600_000');
  await expectLine(program.replace('600_000', '500'), broker, 'mail to ann@example.com');
});

it('the first program of docs/guides/queues.md runs', async () => {
  const [program = ''] = await programsOf('queues.md');
  await using broker = await startBroker();
  await expectLine(program, broker, 'mail to ann@example.com');
});
