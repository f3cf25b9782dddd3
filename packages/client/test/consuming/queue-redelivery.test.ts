import { expect, it } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import type { ClientPorts, StandardSchema } from '../../src/index.ts';
import { collectWarnings, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const empty = { waiting: 0, active: 0, delayed: 0, failed: 0 };

/** Starts the job `parent`, and drops the worker's connections this often during its run. */
async function reconnectDuringRun(times: number, concurrency: number) {
  collectWarnings();
  const { dial } = nodePorts(undefined);
  const connections: Awaited<ReturnType<ClientPorts['dial']>>[] = [];
  const ports: Partial<ClientPorts> = {
    async dial(...parameters) {
      const connection = await dial(...parameters);
      connections.push(connection);
      return connection;
    },
  };
  const queue = real.connect().queue(unique('jobs'));
  await queue.add('parent');
  const firstRun = Promise.withResolvers<void>();
  const started: unknown[] = [];
  const worker = real
    .connect({}, ports)
    .queue(queue.name, { backoff: { initialMs: 3_600_000 } })
    .work({ concurrency, onError() {} }, ({ data }) => {
      if (data !== 'probe') started.push(data);
      return data === 'parent' && started.length === 1 ? firstRun.promise : undefined;
    });
  await expect.poll(() => started).toEqual(['parent']);
  for (let left = times; left > 0; left--) {
    for (const connection of connections.splice(0)) connection.destroy();
    await queue.add('probe');
    await expect.poll(() => queue.counts()).toEqual({ ...empty, active: 1 });
  }
  return { queue, worker, firstRun, started };
}

it.each([1, 3])('runs the child of a job whose worker has reconnected %i times', async (times) => {
  const { queue, firstRun, started } = await reconnectDuringRun(times, 2);
  await queue.add('child');
  await expect.poll(() => started).toEqual(['parent', 'child']);
  firstRun.resolve();
  await expect.poll(() => queue.counts()).toEqual(empty);
  expect(started).toEqual(['parent', 'child']);
});

it.each([
  ['returns', 0],
  ['throws', 1],
])('delivers the result of a job that %s after a reconnect, while it closes', async (end, delayed) => {
  const { queue, worker, firstRun, started } = await reconnectDuringRun(1, 3);
  const closed = worker.close();
  if (end === 'returns') firstRun.resolve();
  else firstRun.reject(new Error('interrupted'));
  await closed;
  expect([started, await queue.counts()]).toEqual([['parent'], { ...empty, delayed }]);
});

it.each(['pause', 'close'] as const)('starts no job whose schema was running at %s', async (method) => {
  const queue = real.connect().queue(unique('jobs'));
  await queue.add(0);
  const entered = Promise.withResolvers<void>();
  const validated = Promise.withResolvers<{ value: unknown }>();
  const validate = (): Promise<{ value: unknown }> => {
    entered.resolve();
    return validated.promise;
  };
  const schema: StandardSchema = { '~standard': { version: 1, vendor: 'test', validate } };
  let starts = 0;
  const worker = real
    .connect()
    .queue(queue.name, { schema })
    .work(() => starts++);
  await entered.promise;
  void worker[method]();
  validated.resolve({ value: 0 });
  await expect.poll(() => queue.counts()).toMatchObject({ active: 0 });
  expect([starts, await queue.counts()]).toEqual([0, { ...empty, waiting: 1 }]);
});

it('starts no further job of a fetch after a handler has paused the worker', async () => {
  const queue = real.connect().queue(unique('jobs'));
  await Promise.all([0, 1, 2].map((data) => queue.add(data)));
  let starts = 0;
  const worker = queue.work({ concurrency: 3 }, () => {
    starts++;
    worker.pause();
  });
  await expect.poll(() => starts).toBeGreaterThan(0);
  await expect.poll(() => queue.counts()).toMatchObject({ active: 0 });
  expect(starts).toBe(1);
});
