import { createCompression } from '@streambus/kafka';
import { contentOf, leaderEpoch, partitionEpoch, stateFromContent } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { verifyBackup } from '../src/index.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { finishRecords, restoreRecords } from '../src/restoring/restore-records.ts';
import { startBackup, World } from './running-backup.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { metadataOf } from './simulated-metadata.ts';

it('restores the records of an earlier leader that did not fit into the segment of its successor', async () => {
  const world = new World();
  const value = 'x'.repeat(1024 * 1024);
  const first = startBackup(world, { isController: true });
  for (let count = 0; count < 30; count++) world.append(value);
  await first.advance();
  for (let count = 0; count < 6; count++) world.append(value);
  await first.stop();

  world.log = new SimulatedLog(0, 1, world.log.batches, 0);
  const topics = [...metadataOf({ leaderEpoch: leaderEpoch(1), partitionEpoch: partitionEpoch(1) }, 1).topics.values()];
  world.metadata = stateFromContent({ ...contentOf(world.metadata), topics });
  const second = startBackup(world, { isController: true });
  await second.advance();
  world.append('later');
  await second.stop();

  const ports = { store: world.mounted, clock: nodeClock, logger: silentLogger, compression: createCompression() };
  expect((await verifyBackup({}, ports)).problems).toEqual([]);
  const contents = await readContents(world.mounted, {});
  expect([...contents.segments.values()].flat()).toMatchObject([{ name: { epoch: 1, toOffset: 32 } }]);
  const disk = createMemoryDisk({ directories: ['/topics'] });
  const restored = await restoreRecords(contents, { directory: '/topics', transactionsSinceMs: 0 }, { ...ports, disk });
  expect(await finishRecords(contents, restored)).toEqual([]);
  expect([...restored.values()].map(({ log }) => log.endOffset)).toEqual([37]);
});
