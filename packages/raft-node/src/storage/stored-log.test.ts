import { expect, it, vi } from 'vitest';
import { SteppedDisk } from '../../test/fixtures/stepped-disk.ts';
import { keepNothing, logWrite, openStorage } from '../../test/fixtures/stepped-storage.ts';
import { entries, hardState, position, snapshotContent, watch } from '../../test/fixtures/values.ts';
import { appendRecord, openRecords, readView } from './stored-log.ts';

it('a log is truncated for a snapshot only when the record that keeps its vote is durable', async () => {
  const stepped = new SteppedDisk();
  const log = await stepped.inOrder(() => openRecords('/raft', stepped.ports));
  await stepped.inOrder(() => appendRecord(log, { entries: entries(2, 3, 2), hardState: hardState(2, 3, 1) }));
  const truncate = vi.spyOn(log, 'truncatePrefix');
  const release = stepped.hold(logWrite);
  const reading = watch(readView(log, { clusterId: 'c', nodeId: 1, firstVoters: [1], storageId: 's' }, position(9, 2)));
  await stepped.clock.settle();
  expect([reading.state, truncate.mock.calls]).toEqual(['pending', []]);
  await release();
  expect([reading.state, truncate.mock.calls]).toEqual(['resolved', [[1]]]);
});

it('a snapshot waits for the compaction of the log, and a check of the files for that of the snapshot', async () => {
  const stepped = new SteppedDisk();
  const { storage, append } = await stepped.inOrder(() => openStorage(stepped));
  await stepped.clock.until(append('', { entries: entries(2, 3, 2), hardState: hardState(2, 3, 3) }));
  for (const [call, operation] of [
    [/\/log\//, () => storage.saveSnapshot(position(3, 2), snapshotContent, keepNothing)],
    [/^stat \/raft\/snapshot$/, () => storage.checkFiles(() => {})],
  ] as const) {
    const release = stepped.hold(call);
    const ended = watch<unknown>(operation());
    await stepped.clock.settle();
    expect(ended.state).toBe('pending');
    await release();
    expect(ended.state).toBe('resolved');
  }
});
