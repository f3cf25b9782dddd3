import { connect } from '@streambus/client';
import {
  buildRelease,
  makeTemporaryDirectory,
  skipMissing,
  startBrokerProcess,
  startBrokerProcesses,
  streambusOutput,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { expectSameBatches, waitOptions } from './support/mirrored-clusters.ts';

it('a mirror is refused until the last broker is upgraded', async (context) => {
  // The last release without mirrors.
  const previous = await buildRelease('8f72f70e').catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  await using source = await startBrokerProcess({ dataDir: `${directory.path}/source` });
  await streambusOutput(source.bootstrap, 'topics', 'create', 'orders', '--partitions', '1');
  const client = connect(source.bootstrap);
  await client.send('orders', { value: 'coffee' });
  await client.close();
  const upgraded = new Set<number>();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    binary: (id) => (upgraded.has(id) ? undefined : previous),
  });
  const create = (bootstrap: string): Promise<string> =>
    streambusOutput(bootstrap, 'mirror', 'create', 'old', '--from', source.bootstrap, '--topics', '*');
  for (const id of cluster.ids) {
    expect(await create(cluster.bootstrap)).toMatch(/upgrade/);
    for (const each of cluster.ids) expect(await create(cluster.of(each).bootstrap)).toMatch(/upgrade/);
    await cluster.of(id).stop();
    upgraded.add(id);
    await cluster.start(id);
  }
  await expect.poll(() => create(cluster.bootstrap), waitOptions).toContain('created mirror old');
  await expectSameBatches(source.bootstrap, cluster.bootstrap, 'orders', [0]);
}, 600_000);
