import { expect, it } from 'vitest';
import { segmentBytes } from '../src/format/needed-segments.ts';
import { backupWithOldValues, CompactedBackup, mebibyte } from './compacted-backup.ts';

// These cases need several segments of 32 MiB, and restore them after every upload.

it('keeps a key from a recent object until its new value is saved, several segments later', async () => {
  const backup = await backupWithOldValues(false);
  backup.write('first', 'large', segmentBytes);
  backup.write('second', 'large', segmentBytes);
  backup.write('changed', 'new');
  backup.compact(0);
  await backup.save();
  await backup.save();
  expect([backup.lost, backup.restored.get('changed')]).toEqual([[], 'new']);
});

it.each([
  ['segments', segmentBytes],
  ['recent objects', 3 * mebibyte],
])('keeps the keys of segments without a position if the next leader would continue with %s', async (_name, bytes) => {
  const backup = await backupWithOldValues(true);
  backup.write('added', 'old');
  backup.write('first', 'large', 3 * mebibyte);
  backup.write('last', 'old');
  backup.log.highWatermark = 3;
  await backup.save();
  backup.log.highWatermark = undefined;
  // Compaction has overtaken the backup, so the records go to a segment at once.
  backup.log.tombstonesFromOffset = 4;
  backup.segmentsLeft = 1;
  await expect(backup.save()).rejects.toThrow('ended');
  backup.write('second', 'large', bytes);
  backup.write('added', 'new');
  backup.compact(3);
  backup.failOver();
  await backup.save();
  await backup.save();
  expect([backup.lost, backup.restored.get('added')]).toEqual([[], 'new']);
});

it('keeps the end of a segment while a less compacted leader replaces its middle', async () => {
  const backup = new CompactedBackup();
  await backup.start();
  backup.write('changed', 'first', segmentBytes);
  backup.write('changed', 'second', segmentBytes);
  backup.write('changed', 'new');
  backup.write('kept', 'old');
  const { batches } = backup.log;
  backup.compact(0, 1);
  backup.log.awaitedCopyOffset = 4;
  await backup.save();
  await backup.save();
  backup.log.batches = batches;
  backup.failOver();
  backup.write('deleted', null);
  backup.write('last', 'old');
  backup.compact(4);
  backup.log.tombstonesFromOffset = 5;
  await backup.save();
  expect([backup.lost, backup.restored.get('changed')]).toEqual([[], 'new']);
});

it('loses only the deleted key while a log is saved again from its start', async () => {
  const backup = await backupWithOldValues(true);
  backup.write('deleted', null);
  backup.write('first', 'large', segmentBytes);
  backup.write('changed', 'new');
  backup.compact(0, 1, 3);
  backup.log.tombstonesFromOffset = 4;
  await backup.save();
  expect([backup.lost, backup.restored.get('changed')]).toEqual([['deleted'], 'new']);
});
