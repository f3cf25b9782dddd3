import { createCompression, errorCodes } from '@streambus/kafka';
import { openPartition, soleReplica } from '@streambus/replication';
import { DiskError, delay } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { batches, batchOf, ControlledReplica, directory, diverging, openReplica, track } from './controlled-replica.ts';
import { testSettings } from './settings.ts';
import { marker, write } from './transactional.ts';

const stateFile = `${directory}/partition-state.json`;

/** A follower whose compaction will save a snapshot. */
async function compactable(): Promise<ControlledReplica> {
  const replica = (await openReplica({ compacted: true, log: { segmentBytes: 100 } })).follow(5);
  await replica.take({ records: batches(0, 1, 1, 1), highWatermark: 2 });
  return replica;
}

it('a follower removes its snapshot before it restarts its log', async () => {
  const replica = await compactable();
  const { partition, clock, disk } = replica;
  await clock.until(partition.compact({ maxKeyBytes: 1000 }));
  expect(await disk.stat(stateFile)).toBeDefined();
  const release = replica.hold(/^remove .*partition-state/);
  const taken = replica.respond({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE, logStartOffset: 9 });
  await clock.settle();
  expect(partition.logEndOffset).toBe(3);
  await release();
  expect([await taken, await disk.stat(stateFile)]).toEqual([{ kind: 'restarted', startOffset: 9 }, undefined]);
  await replica.lead({ leaderEpoch: 6 }).clock.until(partition.whenAcknowledged(9));
});

it.each(['close', 'destroy'] as const)('%s waits for a running compaction', async (method) => {
  const replica = await compactable();
  const { partition, clock } = replica;
  const release = replica.hold(/^rename .*partition-state/);
  const compacted = track(partition.compact({ maxKeyBytes: 1000 }));
  await clock.settle();
  const ended = track(partition[method]());
  await clock.settle();
  expect(ended()).toBe('pending');
  await release();
  expect([compacted(), ended()]).toEqual(['resolved', 'resolved']);
});

it.each(['close', 'destroy'] as const)('%s waits for a compaction that has yielded its turn', async (method) => {
  const { partition, clock } = await compactable();
  const compacted = track(partition.compact({ maxKeyBytes: 1000 }));
  expect(await clock.until(partition[method]().then(compacted))).toBe('resolved');
});

it.each([
  ['destroy', /^remove/],
  ['deleteRecordsBefore', /^sync/],
  ['maintain', /^sync/],
] as const)('%s resolves only after %s', async (method, operation) => {
  const replica = (await openReplica({ retentionMs: 1, log: { segmentBytes: 100 } })).follow(1);
  await replica.take({ records: batches(0, 1, 1), highWatermark: 2 });
  const release = replica.hold(operation);
  const called = track(replica.partition[method](1));
  await replica.clock.settle();
  expect(called()).toBe('pending');
  await release();
  expect(called()).toBe('resolved');
});

it('a truncation that finds damaged records reports them, and stops the replica', async () => {
  const replica = (await openReplica({ log: { tailCacheBytes: 0 } })).follow(5);
  await replica.take({ records: batches(0, 1, 1, 2) });
  const file = await replica.disk.open(`${directory}/00000000000000000000.log`, 'write');
  await file.write([Uint8Array.of(255, 255)], batches(0, 1).length - 3);
  await replica.take(diverging(1, 2));
  expect([replica.events, replica.partition.nextFetch()]).toEqual([['damage'], undefined]);
});

it('a truncation above the high watermark does not raise the remembered one', async () => {
  const replica = await compactable();
  await replica.take({ records: batches(3, 2) });
  await replica.take(diverging(1, 3));
  expect(replica.remembered.highWatermark).toBe(2);
});

describe('opening', () => {
  it('keeps a transaction unstable whose marker is not known to be replicated', async () => {
    const replica = (await openReplica()).lead();
    write(replica.partition, 7, 0);
    replica.partition.endTransaction(marker(7));
    await replica.clock.settle();
    replica.report(1);
    expect(await replica.crashAndOpen()).toMatchObject({ highWatermark: 1, lastStableOffset: 0 });
  });

  it('reports nothing as missing from a new replica, and does not remember it', async () => {
    const replica = (await openReplica()).lead();
    await replica.clock.until(replica.partition.whenStored(0));
    expect([replica.missing, replica.remembered.highWatermark]).toEqual([undefined, undefined]);
  });

  it('waits for the sync of what a killed process has written', async () => {
    const replica = (await openReplica({ log: { sync: { kind: 'os' } } })).follow(1);
    await replica.take({ records: batches(0, 1) });
    replica.disk.crash('none');
    replica.before = (operation) => (operation.startsWith('sync') ? delay(replica.clock, 1) : undefined);
    await replica.open();
    expect((await replica.crashAndOpen()).logEndOffset).toBe(1);
  });

  it('that fails has released the directory', async () => {
    const replica = await compactable();
    replica.disk.crash();
    replica.before = (operation) =>
      operation.endsWith(stateFile) ? Promise.reject(new DiskError('DISK_IO', 'broken')) : delay(replica.clock, 1);
    await expect(replica.open()).rejects.toThrow('broken');
    expect(replica.clock.pendingTimers).toBe(0);
    replica.before = () => undefined;
    expect((await replica.open()).partition.logEndOffset).toBe(3);
  });

  it('loads the codecs of a compacted topic, and connects the observer to the log', async () => {
    const { disk, clock, logger } = new ControlledReplica();
    const loaded: string[] = [];
    const synced: number[] = [];
    const real = createCompression();
    const codec = await real.load('gzip');
    const compression = Object.assign(real, {
      load: (type: string) =>
        delay(clock, 1)
          .then(() => loaded.push(type))
          .then(() => codec),
    });
    const options = {
      topic: 'orders',
      partition: 0,
      brokerId: 1,
      directory,
      settings: testSettings({ compacted: true }),
    };
    const observer = { onSync: (_durationMs: number, bytes: number) => synced.push(bytes) };
    const { partition } = await clock.until(openPartition(options, { disk, clock, logger, compression, observer }));
    expect(loaded).toContain('zstd');
    partition.becomeLeader(soleReplica(1, 0));
    partition.append(batchOf(1));
    await clock.settle();
    expect(synced).toEqual([batchOf(1).length]);
  });
});
