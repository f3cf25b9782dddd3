import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { connect, NonRetryableError, RetryAfter } from '@streambus/client';
import { makeDirectory, runCommand, useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const hour = 3_600_000;
const target = useBroker();

/** Leaves a result, a superseded failure, and a job with progress that holds its key before another one. */
async function fillQueue(bootstrap: string): Promise<void> {
  await using cluster = connect(bootstrap);
  const queue = cluster.queue('reports');
  const worker = queue.work({ onError() {} }, async ({ data }, { saveProgress }) => {
    if (data === 'fails') throw new NonRetryableError('HTTP 500');
    if (data !== 'limited') return { url: data };
    await saveProgress(7);
    throw new RetryAfter(hour, { hold: 'key' });
  });
  await queue.add('fails', { id: 'again' });
  await expect.poll(() => queue.counts()).toMatchObject({ failed: 1 });
  await queue.add('succeeds', { id: 'again' });
  await queue.add('kept', { id: 'kept', keepMs: hour });
  await queue.add('limited', { id: 'limited', key: 'tenant', keyConcurrency: 2 });
  await expect.poll(() => queue.counts()).toEqual({ waiting: 0, active: 0, delayed: 1, failed: 1 });
  await worker.close();
  await queue.add('behind', { key: 'tenant', keyConcurrency: 2, priority: 'high' });
  for (const priority of ['low', 'normal'] as const) await queue.add(priority, { priority });
}

async function expectSameQueue(bootstrap: string): Promise<void> {
  await using cluster = connect(bootstrap);
  const queue = cluster.queue('reports');
  expect([await queue.result('kept'), await queue.get('again')]).toEqual([{ url: 'kept' }, undefined]);
  const seen: unknown[] = [];
  await using _worker = queue.work({ concurrency: 1 }, ({ data, progress }) => seen.push([data, progress]));
  await expect.poll(() => queue.counts()).toEqual({ waiting: 1, active: 0, delayed: 1, failed: 1 });
  expect(new Map(seen as [unknown, unknown][])).toEqual(
    new Map([
      ['normal', undefined],
      ['low', undefined],
    ]),
  );
  await queue.promote('limited');
  await expect.poll(() => seen.length).toBe(4);
  expect(seen).toContainEqual(['limited', 7]);
}

it('a mirror and a backup carry results, progress, keys and holds', async () => {
  using directory = makeDirectory();
  const [backup, restored] = [join(directory.path, 'backup'), join(directory.path, 'restored')];
  mkdirSync(backup);
  {
    const config = { backupLocation: `file:${backup}`, offsetsTopicNumPartitions: 1 };
    await using source = await startBroker({ storage: { dir: join(directory.path, 'data') }, config });
    await fillQueue(source.bootstrap);
    const mirror = mirrorCalls(target.client, 'reports');
    await mirror.create(source.bootstrap, 'reports');
    await mirror.whenMissing();
    expect(await mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
  }
  await expectSameQueue(target.broker.bootstrap);
  expect(await runCommand(['restore', '--from', `file:${backup}`, '--data-dir', restored])).toMatchObject({ code: 0 });
  await using broker = await startBroker({ storage: { dir: restored } });
  await expectSameQueue(broker.bootstrap);
});
