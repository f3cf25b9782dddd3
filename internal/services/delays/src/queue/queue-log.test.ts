import { type Partition, PartitionError } from '@streambus/replication';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { scheduleRecord } from '../records/stored-records.ts';
import { QueueLog } from './queue-log.ts';

const tooFew = new PartitionError('PARTITION_NOT_ENOUGH_REPLICAS', 'too few');

/** A partition with five records, and the next one on its way while the replicas are gone and come back. */
function withoutReplicas() {
  let waits = 0;
  return {
    leaderEpoch: 1,
    highWatermark: 5,
    append: () => ({ kind: 'appended', firstOffset: 5, endOffset: 6, recordCount: 1, logAppendTimeMs: -1 }) as const,
    whenStored: async () => {},
    async whenAcknowledged(): Promise<void> {
      if (waits++ === 0) throw tooFew;
    },
  };
}

it('shows records only when those who have appended them know that they are there', async () => {
  const clock = createManualClock();
  const partition = withoutReplicas();
  const log = new QueueLog(partition as Partial<Partition> as Partition, clock);
  const appended = log.append([scheduleRecord('report', null)]);
  await clock.settle();
  partition.highWatermark = 9;
  expect(log.endOffset).toBe(5);
  expect(await clock.until(appended)).toBe(5);
  expect(log.endOffset).toBe(9);
});

it.for(['works', 'hangs'])('does not take the records of another leader for its own if its disk %s', async (disk) => {
  const clock = createManualClock();
  const partition = withoutReplicas();
  if (disk === 'hangs') partition.whenStored = () => new Promise(() => {});
  const log = new QueueLog(partition as Partial<Partition> as Partition, clock);
  const appended = log.append([scheduleRecord('report', null)]);
  await clock.settle();
  Object.assign(partition, { leaderEpoch: 3, highWatermark: 9 });
  await expect(clock.until(appended)).rejects.toMatchObject({ code: 'NOT_LEADER_OR_FOLLOWER' });
});
