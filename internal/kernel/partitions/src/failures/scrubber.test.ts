import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { openPartition } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { testSettings } from '../../test/settings.ts';
import { startScrubber } from './scrubber.ts';

const settings = testSettings({ log: { tailCacheBytes: 0, segmentBytes: 500 }, maxMessageBytes: 1000 });

it('finds damage in records that no client reads, and can be stopped', async () => {
  const clock = createManualClock();
  const disk = createMemoryDisk({ directories: ['/data'] });
  const open = async (partition: number) => {
    const folder = `/data/${partition}`;
    const options = { topic: 'orders', partition, brokerId: 1, folder, settings };
    const dependencies = { disk, clock, logger: silentLogger, compression: createCompression() };
    const opened = await clock.until(openPartition(options, dependencies));
    opened.partition.becomeLeader({
      leaderEpoch: 1,
      partitionEpoch: 1,
      replicas: [1],
      isr: [1],
      minInsyncReplicas: 1,
    });
    for (let count = 0; count < 20; count++) {
      opened.partition.append(encodeRecordBatch([{ value: Buffer.from(`record ${count}`) }], { timestamp: 1 }));
    }
    await clock.until(opened.partition.flush());
    return opened.partition;
  };
  const partitions = [await open(0), await open(1), await open(2)];
  const [damaged = ''] = (await disk.list('/data/1')).flatMap(({ name }) =>
    /^0*[1-9]\d*\.log$/.test(name) ? [name] : [],
  );
  const file = await disk.open(`/data/1/${damaged}`, 'write');
  await file.write([Buffer.from('?')], 70);
  await file.close();
  const stop = startScrubber({ partitions: { open: () => partitions }, clock, logger: silentLogger });
  await clock.advance(9 * 60_000);
  expect(partitions.map(({ damage }) => damage)).toEqual([undefined, undefined, undefined]);
  await clock.advance(2 * 60_000);
  expect(partitions.map(({ damage }) => damage !== undefined)).toEqual([false, true, false]);
  await stop();
  expect(clock.pendingTimers).toBe(0);
});
