import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  createTopic,
  makeDirectory,
  produceValues,
  runCommand,
  startWithClient,
  useBroker,
  valuesFrom,
} from '@streambus-testing/broker';
import type { StartBrokerOptions } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const other = useBroker();

function start(dir: string, config: StartBrokerOptions['config'] = {}) {
  return startWithClient({ storage: { dir }, config });
}

type Cluster = Awaited<ReturnType<typeof start>>;

/** Runs a broker with a backup once for each step, damages the record `lost` there, and starts the restored cluster. */
async function restoreAfter(root: string, ...steps: readonly ((cluster: Cluster) => Promise<unknown>)[]) {
  const [backup, restored] = [join(root, 'backup'), join(root, 'restored')];
  mkdirSync(backup);
  for (const step of steps) {
    await using cluster = await start(join(root, 'data'), { backupLocation: `file:${backup}` });
    await step(cluster);
  }
  for (const entry of readdirSync(backup, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    writeFileSync(path, readFileSync(path, 'latin1').replaceAll('lost record', 'LOST RECORD'), 'latin1');
  }
  const args = ['restore', '--from', `file:${backup}`, '--data-dir', restored, '--accept-loss'];
  expect(await runCommand(args)).toMatchObject({ code: 0 });
  return start(restored);
}

async function fill({ client }: Pick<Cluster, 'client'>, topic: string): Promise<void> {
  await createTopic(client, topic);
  for (const value of ['first', 'lost record', 'last']) await produceValues(client, topic, [value]);
}

async function failOver(from: Cluster, topic: string): Promise<void> {
  const mirror = mirrorCalls(other.client, topic);
  await mirror.create(from.bootstrap, topic);
  expect(await mirror.stop()).toMatchObject({ isStopped: true });
}

const failBack = ({ client }: Cluster, topics: string) =>
  mirrorCalls(client, 'back').call('create', { 'bootstrap.servers': other.broker.bootstrap, topics, truncate: 'true' });

it('refuses a failback to a topic that lost records in a restore after they were copied', async () => {
  using directory = makeDirectory();
  await using restored = await restoreAfter(directory.path, async (cluster) => {
    await fill(cluster, 'earlier');
    await fill(cluster, 'later');
    await failOver(cluster, 'earlier');
  });
  expect((await failBack(restored, 'earlier')).errorMessage).toContain(
    'earlier-0 from offset 1; earlier lost records in a restore that the source cluster may have',
  );
  await failOver(restored, 'later');
  expect((await failBack(restored, 'later')).errorMessage).toBeNull();
});

it('names the records that a restore of the target cluster has lost', async () => {
  using directory = makeDirectory();
  await fill(other, 'copied');
  await using restored = await restoreAfter(directory.path, async ({ client }) => {
    const mirror = mirrorCalls(client, 'standby');
    await mirror.create(other.broker.bootstrap, 'copied');
    await mirror.whenMissing();
  });
  await mirrorCalls(restored.client, 'standby').whenMissing(
    expect.stringContaining(
      'copied-0: a restore of this cluster lost records between offsets 1 and 1; to copy copied again',
    ),
  );
});

it('restores a partition that a failback has emptied without its records', async () => {
  using directory = makeDirectory();
  await using restored = await restoreAfter(
    directory.path,
    async (cluster) => {
      await createTopic(cluster.client, 'emptied');
      await failOver(cluster, 'emptied');
      await produceValues(cluster.client, 'emptied', ['never copied']);
    },
    async (cluster) => {
      expect((await failBack(cluster, 'emptied')).errorMessage).toBeNull();
      const mirror = mirrorCalls(cluster.client, 'back');
      await mirror.whenMissing();
      expect(await mirror.stop()).toMatchObject({ isStopped: true });
    },
  );
  await produceValues(restored.client, 'emptied', ['new']);
  expect(await valuesFrom(restored.client, 'emptied')).toEqual(['new']);
});

it('names the records that a restore has lost in a topic that was stopped earlier', async () => {
  using directory = makeDirectory();
  await fill(other, 'stopped');
  await using restored = await restoreAfter(directory.path, async ({ client }) => {
    const mirror = mirrorCalls(client, 'migration');
    await mirror.create(other.broker.bootstrap, 'stopped');
    expect(await mirror.stop({ topics: ['stopped'] })).toMatchObject({ isStopped: true });
  });
  expect(await mirrorCalls(restored.client, 'migration').missing()).toEqual([
    'stopped-0: a restore of this cluster lost records between offsets 1 and 1, which the source cluster may have',
  ]);
});

it('names copied records that were not backed up although the stop of their topic was', async () => {
  using directory = makeDirectory();
  const [backup, earlier] = [join(directory.path, 'backup'), join(directory.path, 'earlier')];
  const run = async (step: (mirror: ReturnType<typeof mirrorCalls>) => Promise<unknown>) => {
    await using cluster = await start(join(directory.path, 'data'), { backupLocation: `file:${backup}` });
    await step(mirrorCalls(cluster.client, 'migration'));
  };
  mkdirSync(backup);
  await fill(other, 'unsaved');
  await run(async (mirror) => {
    await mirror.create(other.broker.bootstrap, 'unsaved');
    await mirror.whenMissing();
  });
  cpSync(backup, earlier, { recursive: true });
  await produceValues(other.client, 'unsaved', ['late']);
  await run(async (mirror) => expect(await mirror.stop({ topics: ['unsaved'] })).toMatchObject({ isStopped: true }));
  for (const clusterId of readdirSync(backup))
    cpSync(join(backup, clusterId, 'metadata'), join(earlier, clusterId, 'metadata'), { recursive: true });
  const restoredDir = join(directory.path, 'restored');
  const args = ['restore', '--from', `file:${earlier}`, '--data-dir', restoredDir];
  expect(await runCommand(args)).toMatchObject({ code: 0 });
  await using restored = await start(restoredDir);
  expect(await mirrorCalls(restored.client, 'migration').missing()).toEqual([
    'unsaved-0: a restore of this cluster lost records between offsets 3 and 3, which the source cluster may have',
  ]);
});

it('fails back to a cluster that was restored from an older backup, and only once from there', async () => {
  using directory = makeDirectory();
  const at = (name: string): string => join(directory.path, name);
  mkdirSync(at('backup'));
  {
    await using cluster = await start(at('data'), { backupLocation: `file:${at('backup')}` });
    await createTopic(cluster.client, 'pay');
    await produceValues(cluster.client, 'pay', ['saved']);
  }
  cpSync(at('backup'), at('earlier'), { recursive: true });
  {
    await using cluster = await start(at('data'), { backupLocation: `file:${at('backup')}` });
    await produceValues(cluster.client, 'pay', ['b', 'c']);
    await failOver(cluster, 'pay');
  }
  const args = ['restore', '--from', `file:${at('earlier')}`, '--data-dir', at('restored')];
  expect(await runCommand(args)).toMatchObject({ code: 0 });
  await using restored = await start(at('restored'));
  await produceValues(restored.client, 'pay', ['stray']);
  const [back, spare] = [mirrorCalls(restored.client, 'back'), mirrorCalls(other.client, 'pay')];
  const from = (bootstrap: string) => ({ 'bootstrap.servers': bootstrap, topics: 'pay', truncate: 'true' });
  expect(await spare.call('create', from(restored.bootstrap), {}, 3)).toMatchObject({
    advice: [expect.stringContaining('taken over')],
    uncopied: [{ fromOffset: 1, toOffset: 4 }],
  });
  expect(await back.call('create', from(other.broker.bootstrap), {}, 3)).toMatchObject({
    errorMessage: null,
    uncopied: [{ fromOffset: 1, toOffset: 2 }],
  });
  await expect.poll(() => back.stop()).toMatchObject({ isStopped: true, missing: [] });
  // Each of the two stops has appended a control record.
  expect(await valuesFrom(restored.client, 'pay')).toEqual(['saved', 'b', 'c', null, null]);
  expect(await spare.call('create', from(restored.bootstrap), {}, 3)).toMatchObject({
    errorMessage: null,
    uncopied: [],
  });
});
