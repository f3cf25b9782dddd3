import { expect, it } from 'vitest';
import { backupWithOldValues, CompactedBackup, mebibyte } from './compacted-backup.ts';

it('keeps a key that is written again and compacted while the segment is read', async () => {
  const backup = await backupWithOldValues(false);
  const { log } = backup;
  const read = log.read.bind(log);
  log.read = (options) => {
    log.read = (later) => read({ ...later, maxBytes: 1 });
    backup.write('changed', 'new');
    backup.compact(0);
    return log.read(options);
  };
  log.awaitedCopyOffset = 3;
  await backup.save();
  expect([backup.lost, backup.restored.get('changed')]).toEqual([[], 'new']);
});

it('saves the successor of a value that a running compaction removes during the pass', async () => {
  const backup = await backupWithOldValues(false);
  const { log, nowMs: beforeMs } = backup;
  backup.write('added', 'old');
  backup.write('other', 'old');
  const read = log.read.bind(log);
  log.read = (options) => {
    log.read = read;
    backup.write('large', 'old', 3 * mebibyte);
    backup.write('added', 'new');
    backup.compact(3);
    log.compactedOffset = 0;
    return read(options);
  };
  await backup.save();
  expect(backup.restored.get('added')).toBe('new');
  expect(backup.completeMs).toBeGreaterThan(beforeMs);
});

it('does not fill a lost object with records that an unclean election has discarded', async () => {
  const backup = await backupWithOldValues(false);
  for (const key of ['discarded', 'too']) backup.write(key, 'old');
  backup.log.awaitedCopyOffset = 5;
  await backup.save();
  backup.log.batches = backup.log.batches.slice(0, 2);
  backup.failOver();
  backup.write('added', 'new');
  await backup.save();
  backup.write('lost', 'new');
  await backup.save();
  const lostKey = await backup.newestRecentKey();
  backup.write('last', 'new');
  await backup.save();
  expect(await backup.missingWithout(lostKey)).toMatchObject([{ fromOffset: 3, toOffset: 4 }]);
});

/** The new leader has the first two of five saved records. */
async function backupAfterUncleanElection(policy: string): Promise<CompactedBackup> {
  const backup = await backupWithOldValues(false);
  backup.log.settings = { ...backup.log.settings, compacted: policy === 'compact' };
  await backup.configure('cleanup.policy', policy);
  for (const key of ['discarded', 'too']) backup.write(key, 'old');
  backup.log.awaitedCopyOffset = 5;
  await backup.save();
  backup.log.batches = backup.log.batches.slice(0, 2);
  backup.failOver();
  await backup.save();
  return backup;
}

it.each(['compact', 'delete'])('reports the lost first records of an unclean leader: %s', async (policy) => {
  const backup = await backupAfterUncleanElection(policy);
  backup.write('lost', 'new');
  await backup.save();
  const lostKey = await backup.newestRecentKey();
  backup.write('last', 'new');
  await backup.save();
  expect(await backup.missingWithout(lostKey)).toMatchObject([{ fromOffset: 2, toOffset: 3 }]);
});

it('does not restore discarded records after the segment of an idle unclean leader', async () => {
  const backup = await backupAfterUncleanElection('delete');
  backup.log.awaitedCopyOffset = 2;
  await backup.save();
  await backup.save();
  expect([...backup.restored.keys()]).toEqual(['changed', 'deleted']);
});

it('saves what follows records that are compacted during a pass, since it may be their marker', async () => {
  const backup = new CompactedBackup();
  await backup.start();
  for (const key of ['a', 'b']) backup.write(key, '1', 1.5 * mebibyte);
  const { log } = backup;
  const read = log.read.bind(log);
  log.read = (request) => {
    if (log.logEndOffset === 2) {
      backup.compact();
      backup.write('c', '1');
    }
    // Each batch has its own segment.
    return read({ ...request, maxBytes: request.fromOffset === 2 ? request.maxBytes : 1 });
  };
  await backup.save();
  expect([...backup.restored.keys()]).toEqual(['a', 'b', 'c']);
});
