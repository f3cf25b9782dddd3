import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { connect } from '@streambus/client';
import { expect, it, vi } from 'vitest';
import { assignmentsLayer, resolveConfig, runBroker, silentLogger } from '../src/internal.ts';
import { makeDirectory } from './cli-process.ts';

/** The calls that change files or their directories, and block while a disk hangs. */
const blockingCalls = [
  'appendFileSync',
  'fdatasyncSync',
  'fsyncSync',
  'ftruncateSync',
  'mkdirSync',
  'renameSync',
  'rmSync',
  'unlinkSync',
  'writeFileSync',
  'writeSync',
  'writevSync',
] as const;

/** Creates, fills, reads and deletes a topic. @returns the blocking calls that were made meanwhile */
async function blockingCallsWith(settings: readonly string[]): Promise<string[]> {
  using directory = makeDirectory();
  const common = ['kafka.listen=127.0.0.1:0', 'admin.listen=none', `data.dir=${directory.path}`];
  const broker = await runBroker(resolveConfig([assignmentsLayer([...common, ...settings])]).config, {
    logger: silentLogger,
  });
  const cluster = connect(`127.0.0.1:${broker.kafkaAddress.port}`);
  const spies = blockingCalls.map((name) => ({ name, spy: vi.spyOn(fs, name) }));
  syncBuiltinESMExports();
  try {
    await cluster.admin.createTopic('orders', { partitions: 8 });
    for (let round = 0; round < 20; round++) {
      await Promise.all(Array.from({ length: 8 }, (_, key) => cluster.send('orders', { key: `${key}`, value: 'x' })));
    }
    let count = 0;
    for await (const _ of cluster.read('orders', { until: 'end' })) count++;
    expect(count).toBe(160);
    await cluster.admin.deleteTopic('orders');
    return spies.filter(({ spy }) => spy.mock.calls.length > 0).map(({ name }) => name);
  } finally {
    for (const { spy } of spies) spy.mockRestore();
    syncBuiltinESMExports();
    await cluster.close();
    await broker.close();
  }
}

it('with default settings the event loop never writes to a disk', async () => {
  expect(await blockingCallsWith([])).toEqual([]);
});

it('with flush.policy=os the event loop writes small batches', async () => {
  expect(await blockingCallsWith(['flush.policy=os'])).toEqual(['writevSync']);
});
