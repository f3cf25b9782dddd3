import { encodeRecordBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { directory, openReplica } from './controlled-replica.ts';

it('the state of a partition is saved after several kills, each with little to read again', async () => {
  const value = new Uint8Array(10 * 1024 * 1024);
  const replica = await openReplica({ log: { segmentBytes: 2 ** 30 }, maxMessageBytes: 2 * value.length });
  for (let life = 0; life < 4; life++) {
    const { partition, disk, clock } = replica.lead({ isr: [1] });
    for (let sent = 0; sent < 2; sent++) partition.append(encodeRecordBatch([{ value }]));
    await clock.until(partition.whenAcknowledged(partition.logEndOffset));
    await clock.until(partition.maintain());
    expect(await disk.stat(`${directory}/partition-state.json`)).toEqual(life < 3 ? undefined : expect.anything());
    await replica.crashAndOpen('none');
  }
});

it('the state of a partition is saved while much is appended, so that little is read again after a kill', async () => {
  const replica = await openReplica({ log: { segmentBytes: 2 ** 30 }, maxMessageBytes: 2 ** 23 });
  const { partition, disk, clock } = replica.lead({ isr: [1] });
  const records = [{ value: new Uint8Array(4 * 1024 * 1024) }];
  for (let sent = 1; sent <= 20; sent++) {
    partition.append(encodeRecordBatch(records));
    await clock.until(partition.whenAcknowledged(sent));
  }
  expect((await disk.stat(`${directory}/partition-state.json`))?.kind).toBe('file');
  await clock.until(partition.close());
});
