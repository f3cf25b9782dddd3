/** The finished ranges of commits, beside other clients and on brokers that allow less metadata. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Cluster, connect, RetryAfter } from '@streambus/client';
import { buildRelease, skipMissing, startLineProcess } from '@streambus-testing/harness';
import { startBroker } from 'streambus/testing';
import { expect, it } from 'vitest';
import { hasKcat } from '../src/index.ts';

const group = 'bakery';
const count = 400;
const all = Array.from({ length: count }, (_, at) => at);
/** A fifth of the records, including the first of each partition. */
const isHot = (value: number): boolean => value % 10 < 2;
const sorted = (values: Iterable<number>): number[] => [...values].toSorted((one, other) => one - other);

/** Sends the records to two partitions, and finishes all but those of one key. The member stays in the group. */
async function runAhead(cluster: Cluster, options: { readonly sessionTimeoutMs?: number } = {}) {
  await cluster.admin.createTopic('orders', { partitions: 2 });
  const records = all.map((at) => ({ key: isHot(at) ? 'hot' : null, value: `${at}`, partition: at % 2 }));
  await cluster.sendAll('orders', records);
  const state = { done: [] as number[], isStuck: true };
  const consumer = cluster.run('orders', { group, concurrency: 4, ...options }, ({ value }) => {
    if (state.isStuck && isHot(Number(`${value}`))) throw new RetryAfter(50);
    state.done.push(Number(`${value}`));
  });
  await expect.poll(() => state.done.length).toBe(0.8 * count);
  return { consumer, state };
}

/** Another member takes over a partition that has ranges, and reads all of it. The first one then finishes its own. */
async function expectNoSkip(cluster: Cluster, { state }: Awaited<ReturnType<typeof runAhead>>, other: () => number[]) {
  await expect.poll(() => other().length).toBeGreaterThanOrEqual(count / 2);
  const parity = (other()[0] ?? 0) % 2;
  expect(other().slice(0, count / 2)).toEqual(all.filter((at) => at % 2 === parity));
  state.isStuck = false;
  await expect.poll(async () => (await cluster.admin.lag(group)).total).toBe(0);
  expect(sorted(new Set([...state.done, ...other()]))).toEqual(all);
}

it.for([{}, { sessionTimeoutMs: 30_000 }])('skips nothing beside a member of 0.2.0: %o', async (options, context) => {
  const previous = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
  const oldClient = pathToFileURL(join(previous, '../../../../packages/client/src/index.ts')).href;
  await using broker = await startBroker();
  await using cluster = connect(broker.bootstrap);
  const first = await runAhead(cluster, options);
  const program = `const { connect } = await import(${JSON.stringify(oldClient)});
    await connect('${broker.bootstrap}').run('orders', ${JSON.stringify({ group, ...options })}, ({ value }) => console.log(String(value)));`;
  await using old = startLineProcess(process.execPath, [
    '--conditions=@streambus/source',
    '--input-type=module',
    '-e',
    program,
  ]);
  await expectNoSkip(cluster, first, () => old.lines.map(Number));
});

it.skipIf(!hasKcat)('skips nothing beside a member of librdkafka (needs kcat)', async () => {
  await using broker = await startBroker();
  await using cluster = connect(broker.bootstrap);
  const first = await runAhead(cluster, { sessionTimeoutMs: 30_000 });
  const settings = [
    'auto.offset.reset=earliest',
    'auto.commit.interval.ms=100',
    'partition.assignment.strategy=cooperative-sticky',
  ].flatMap((each) => ['-X', each]);
  await using kcat = startLineProcess('kcat', ['-b', broker.bootstrap, '-u', '-q', ...settings, '-G', group, 'orders']);
  await expectNoSkip(cluster, first, () => kcat.lines.map(Number));
});

it.each([0, 100])('repeats records and skips none if brokers allow %i bytes of metadata', async (maxBytes) => {
  await using broker = await startBroker({ config: { offsetMetadataMaxBytes: maxBytes } });
  const warnings: string[] = [];
  const ignore = (): void => {};
  const logger = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (_: object, text: string) => void warnings.push(text),
  };
  await using cluster = connect(broker.bootstrap, { logger });
  const { consumer, state } = await runAhead(cluster);
  await consumer.close();
  expect(warnings).toEqual([expect.stringContaining('offset.metadata.max.bytes')]);
  const again: number[] = [];
  const successor = cluster.run('orders', { group }, ({ value }) => again.push(Number(`${value}`)));
  await expect.poll(async () => (await cluster.admin.lag(group)).total).toBe(0);
  await successor.close();
  expect(sorted(new Set([...state.done, ...again]))).toEqual(all);
  expect(again.length).toBeGreaterThan(count / 5);
});
