import {
  type Acknowledgement,
  type AcquiredRecords,
  type AcquireRequest,
  acknowledgeTypes,
  Deliveries,
  type ShareState,
} from '@streambus/coordinator';
import { describe, expect, it } from 'vitest';

const settings = { deliveryCountLimit: 5, partitionMaxRecordLocks: 2000, recordLockDurationMs: 30_000 };
const unstarted: ShareState = { stateEpoch: 1, startOffset: -1, deliveryCompleteCount: -1, batches: [] };

/** A log whose batches have three records each. */
function batchesFrom(offset: number, count: number) {
  const first = offset - (offset % 3);
  return Array.from({ length: count }, (_, index) => ({
    firstOffset: first + 3 * index,
    lastOffset: first + 3 * index + 2,
    isDelivered: true,
  }));
}

function acquire(
  deliveries: Deliveries,
  memberId: string,
  request: Partial<AcquireRequest> = {},
): readonly AcquiredRecords[] {
  const fromOffset = deliveries.nextOffset;
  if (fromOffset === undefined) return [];
  return deliveries.acquire({
    memberId,
    fromOffset,
    batches: batchesFrom(fromOffset, 4),
    maxRecords: 100,
    batchSize: 100,
    mode: 'batches',
    nowMs: 0,
    ...request,
  });
}

function all(firstOffset: number, lastOffset: number, type: keyof typeof acknowledgeTypes): Acknowledgement[] {
  return [{ firstOffset, lastOffset, acknowledgeTypes: [acknowledgeTypes[type]] }];
}

/** Stores the state and reads it again, as the next leader does. */
function failOver(deliveries: Deliveries, stored: ShareState[], own: typeof settings = settings): Deliveries {
  const change = deliveries.takeChange();
  if (change !== undefined) stored.push(change);
  const startOffset = stored.at(-1)?.startOffset ?? -1;
  const batches = stored.flatMap((one) => one.batches).filter(({ lastOffset }) => lastOffset >= startOffset);
  return new Deliveries({ stateEpoch: 1, startOffset, deliveryCompleteCount: -1, batches }, startOffset, () => own);
}

describe('deliveries of a partition in a share group', () => {
  it('give whole batches until there are enough records, and each record to one member', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    expect(acquire(deliveries, 'a', { maxRecords: 4 })).toEqual([{ firstOffset: 0, lastOffset: 5, deliveryCount: 1 }]);
    expect(acquire(deliveries, 'b', { maxRecords: 1 })).toEqual([{ firstOffset: 6, lastOffset: 8, deliveryCount: 1 }]);
    expect(deliveries.acknowledge('b', all(5, 6, 'accept'), 0)).toBe('INVALID_RECORD_STATE');
    expect(deliveries.acquired).toBe(9);
  });

  it('do not count a delivery that is released unused, even the last one, also after a failover', () => {
    const own = { ...settings, deliveryCountLimit: 2 };
    const deliveries = new Deliveries(unstarted, 0, () => own);
    const one = { mode: 'records', maxRecords: 1 } as const;
    const unused = all(0, 0, 'release').map((release) => ({ ...release, isUnused: true }));
    const stored: ShareState[] = [];
    acquire(deliveries, 'a', one);
    deliveries.acknowledge('a', all(0, 0, 'release'), 0);
    acquire(deliveries, 'a', one);
    failOver(deliveries, stored);
    expect(deliveries.acknowledge('b', unused, 0)).toBe('INVALID_RECORD_STATE');
    expect(deliveries.acknowledge('a', unused, 0)).toBeUndefined();
    expect(deliveries.acknowledge('a', unused, 0)).toBe('INVALID_RECORD_STATE');
    const next = failOver(deliveries, stored, own);
    for (const leader of [deliveries, next])
      expect(acquire(leader, 'b', one)).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 2 }]);
  });

  it('count a delivery with a backoff unless a failover cuts the backoff short', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    const one = { mode: 'records', maxRecords: 1 } as const;
    acquire(deliveries, 'a', one);
    deliveries.takeChange();
    deliveries.acknowledge(
      'a',
      all(0, 0, 'release').map((release) => ({ ...release, releaseDelayMs: 1000 })),
      0,
    );
    expect(deliveries.takeChange()?.batches).toMatchObject([{ firstOffset: 0, deliveryCount: 0 }]);
    deliveries.expireLocks(1000);
    expect(deliveries.takeChange()?.batches).toMatchObject([{ firstOffset: 0, deliveryCount: 1 }]);
    expect(acquire(deliveries, 'a', one)).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 2 }]);
  });

  it('count the unfinished records that the log has lost', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    acquire(deliveries, 'a', { maxRecords: 3 });
    deliveries.acknowledge('a', [...all(0, 0, 'release'), ...all(1, 1, 'accept')], 0);
    deliveries.trimBefore(10);
    expect([deliveries.takeRemoved(), deliveries.takeRemoved()]).toEqual([8, 0]);
    deliveries.releaseMember('a');
    expect(deliveries.takeRemoved()).toBe(1);
  });

  it('give exactly as many records as asked for in the other mode', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    const mode = 'records';
    expect(acquire(deliveries, 'a', { maxRecords: 1, mode })).toMatchObject([{ firstOffset: 0, lastOffset: 0 }]);
    expect(acquire(deliveries, 'a', { maxRecords: 4, mode })).toMatchObject([{ firstOffset: 1, lastOffset: 4 }]);
  });

  it('end a range of acquired records with its batch when it is long enough', () => {
    const deliveries = new Deliveries(unstarted, 1, () => settings);
    expect(acquire(deliveries, 'a', { batchSize: 3 })).toMatchObject([
      { firstOffset: 1, lastOffset: 5 },
      { firstOffset: 6, lastOffset: 8 },
      { firstOffset: 9, lastOffset: 11 },
    ]);
  });

  it('begin after the records that are finished, in whatever order', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    acquire(deliveries, 'a');
    expect(deliveries.acknowledge('a', all(3, 5, 'accept'), 0)).toBeUndefined();
    expect(deliveries.startOffset).toBe(0);
    expect(deliveries.acknowledge('a', all(0, 2, 'reject'), 0)).toBeUndefined();
    expect(deliveries.startOffset).toBe(6);
    // Finished records are no error for a member that repeats its request.
    expect(deliveries.acknowledge('a', all(0, 5, 'accept'), 0)).toBeUndefined();
  });

  it('apply all acknowledgements of a request or none', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    acquire(deliveries, 'a', { maxRecords: 3 });
    acquire(deliveries, 'b', { maxRecords: 3 });
    expect(deliveries.acknowledge('a', all(0, 3, 'accept'), 0)).toBe('INVALID_RECORD_STATE');
    expect(deliveries.startOffset).toBe(0);
    expect(deliveries.acknowledge('a', all(0, 6, 'accept'), 0)).toBe('INVALID_REQUEST');
    const each = [{ firstOffset: 0, lastOffset: 2, acknowledgeTypes: [1, 0, 2] }];
    expect(deliveries.acknowledge('a', each, 0)).toBeUndefined();
    expect(deliveries.startOffset).toBe(2);
    expect(deliveries.nextOffset).toBe(2);
  });

  it('release the records of a lock that has ended, and of a member that has left', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    acquire(deliveries, 'a', { maxRecords: 3, nowMs: 0 });
    acquire(deliveries, 'b', { maxRecords: 3, nowMs: 10 });
    expect(deliveries.acknowledge('a', all(1, 1, 'renew'), 10_000)).toBeUndefined();
    deliveries.expireLocks(29_999);
    expect(deliveries.acquired).toBe(6);
    deliveries.expireLocks(30_000);
    expect(deliveries.acquired).toBe(4);
    expect(deliveries.nextExpiryMs).toBe(30_010);
    deliveries.releaseMember('b');
    expect(acquire(deliveries, 'c', { maxRecords: 6 })).toEqual([
      { firstOffset: 0, lastOffset: 0, deliveryCount: 2 },
      { firstOffset: 2, lastOffset: 5, deliveryCount: 2 },
      { firstOffset: 6, lastOffset: 8, deliveryCount: 1 },
    ]);
  });

  it('are not taken back from a member that has them again after it has reconnected', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    const lost = acquire(deliveries, 'a', { maxRecords: 1 });
    deliveries.releaseMember('a');
    expect(acquire(deliveries, 'a', { maxRecords: 1 })).toMatchObject([{ deliveryCount: 2 }]);
    deliveries.takeBack('a', lost);
    expect(deliveries.acquired).toBe(3);
    expect(deliveries.acknowledge('a', all(0, 2, 'accept'), 0)).toBeUndefined();
  });

  it('release many scattered records in several steps', () => {
    const deliveries = new Deliveries(unstarted, 0, () => ({ ...settings, partitionMaxRecordLocks: 4000 }));
    for (let offset = 0; offset < 3000; offset++) acquire(deliveries, `${offset}`, { mode: 'records', maxRecords: 1 });
    const left = [];
    while (deliveries.nextExpiryMs <= 30_000) {
      deliveries.expireLocks(30_000);
      left.push(deliveries.acquired);
    }
    expect(left).toEqual([2000, 1000, 0]);
  });

  it('give a record up after its last delivery, which it gets alone', () => {
    const limited = { ...settings, deliveryCountLimit: 3 };
    const deliveries = new Deliveries(unstarted, 0, () => limited);
    const counts: number[] = [];
    for (let round = 0; round < 5; round++) {
      const acquired = acquire(deliveries, 'a', { maxRecords: 3 });
      counts.push(...acquired.map(({ firstOffset, lastOffset }) => lastOffset - firstOffset + 1));
      // The second record makes its consumer crash.
      if (acquired.some(({ firstOffset, lastOffset }) => firstOffset <= 1 && lastOffset >= 1)) {
        deliveries.releaseMember('a');
      } else
        for (const { firstOffset, lastOffset } of acquired)
          deliveries.acknowledge('a', all(firstOffset, lastOffset, 'accept'), 0);
    }
    expect(counts).toEqual([3, 3, 1, 1, 1]);
    expect(deliveries.startOffset).toBe(3);
  });

  it('lock no more records than the limit', () => {
    const limited = { ...settings, partitionMaxRecordLocks: 7 };
    const deliveries = new Deliveries(unstarted, 0, () => limited);
    expect(acquire(deliveries, 'a', { mode: 'records' })).toMatchObject([{ firstOffset: 0, lastOffset: 6 }]);
    expect(deliveries.nextOffset).toBeUndefined();
    deliveries.acknowledge('a', all(3, 3, 'accept'), 0);
    expect(deliveries.nextOffset).toBe(7);
  });

  it('skip offsets without records for members', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    const batches = [
      { firstOffset: 2, lastOffset: 3, isDelivered: true },
      { firstOffset: 4, lastOffset: 4, isDelivered: false },
      { firstOffset: 7, lastOffset: 8, isDelivered: true },
    ];
    expect(acquire(deliveries, 'a', { batches })).toMatchObject([
      { firstOffset: 2, lastOffset: 3 },
      { firstOffset: 7, lastOffset: 8 },
    ]);
    expect(deliveries.startOffset).toBe(2);
    // A member that knows of the gap may report it.
    const types = [{ firstOffset: 2, lastOffset: 8, acknowledgeTypes: [1, 1, 0, 0, 0, 1, 1] }];
    expect(deliveries.acknowledge('a', types, 0)).toBeUndefined();
    expect(deliveries.startOffset).toBe(9);
  });

  it('give up available records that the log has lost', () => {
    const deliveries = new Deliveries(unstarted, 0, () => settings);
    acquire(deliveries, 'a', { maxRecords: 3 });
    deliveries.acknowledge('a', all(0, 0, 'release'), 0);
    deliveries.trimBefore(30);
    expect(deliveries.nextOffset).toBe(30);
    expect(deliveries.acknowledge('a', all(1, 1, 'accept'), 0)).toBeUndefined();
    deliveries.releaseMember('a');
    expect(deliveries.startOffset).toBe(30);
  });

  it('continue under another leader with every delivery counted', () => {
    const stored: ShareState[] = [];
    const first = new Deliveries(unstarted, 0, () => settings);
    acquire(first, 'a', { maxRecords: 6 });
    first.acknowledge('a', all(1, 1, 'accept'), 0);
    const second = failOver(first, stored);
    expect(second.startOffset).toBe(0);
    expect(acquire(second, 'a', { maxRecords: 5 })).toEqual([
      { firstOffset: 0, lastOffset: 0, deliveryCount: 2 },
      { firstOffset: 2, lastOffset: 5, deliveryCount: 2 },
    ]);
  });

  it('keep refused records unfinished until the dead-letter queue has them', () => {
    const own = { ...settings, deadLetterTopic: 'dlq.jobs', partitionMaxRecordLocks: 3 };
    const stored: ShareState[] = [];
    const first = new Deliveries(unstarted, 0, () => own);
    acquire(first, 'a', { mode: 'records' });
    first.acknowledge('a', [{ firstOffset: 0, lastOffset: 2, acknowledgeTypes: [1, 3, 1] }], 0);
    const refused = first.takeRefused();
    expect(refused).toEqual([{ firstOffset: 1, lastOffset: 1, deliveryCount: 1, cause: 'rejected' }]);
    expect({ start: first.startOffset, refused: first.refused }).toEqual({ start: 1, refused: 1 });
    // They count like locked ones, so that their number has a limit.
    expect(acquire(first, 'a', { mode: 'records' })).toMatchObject([{ firstOffset: 3, lastOffset: 4 }]);
    first.acknowledge('a', all(3, 4, 'accept'), 0);
    const next = failOver(first, stored, own);
    expect(acquire(next, 'b', { mode: 'records' })).toMatchObject([
      { firstOffset: 1, lastOffset: 1, deliveryCount: 2 },
      {},
    ]);
    first.finishRefused(refused);
    expect(first.startOffset).toBe(5);
    expect(first.takeChange()).toMatchObject({
      deliveryCompleteCount: 4,
      batches: [{ firstOffset: 1, lastOffset: 1 }],
    });
  });

  it('begin again where an unclean election has cut the log', () => {
    const batches = [
      { firstOffset: 1, lastOffset: 2, deliveryState: 2 as const, deliveryCount: 0 },
      { firstOffset: 3, lastOffset: 8, deliveryState: 2 as const, deliveryCount: 0 },
    ];
    const state = { stateEpoch: 1, startOffset: 0, deliveryCompleteCount: 8, batches };
    const deliveries = new Deliveries(state, 0, () => settings, 5);
    expect(acquire(deliveries, 'a')).toEqual([
      { firstOffset: 0, lastOffset: 0, deliveryCount: 1 },
      { firstOffset: 5, lastOffset: 11, deliveryCount: 1 },
    ]);
    const ahead = new Deliveries({ ...state, startOffset: 9, batches: [] }, 0, () => settings, 5);
    expect(ahead.takeChange()).toMatchObject({ startOffset: 5, deliveryCompleteCount: 0 });
  });

  it('store a start offset that includes only changes that were stored before', () => {
    const deliveries = new Deliveries(unstarted, 7, () => settings);
    expect(deliveries.takeChange()).toMatchObject({ startOffset: 7, deliveryCompleteCount: 0, batches: [] });
    acquire(deliveries, 'a', { maxRecords: 2 });
    deliveries.acknowledge('a', all(7, 8, 'accept'), 0);
    expect(deliveries.takeChange()).toMatchObject({ startOffset: 7, deliveryCompleteCount: 2 });
    expect(deliveries.takeChange()).toBeUndefined();
    acquire(deliveries, 'a', { maxRecords: 2 });
    expect(deliveries.takeChange()).toMatchObject({ startOffset: 9, deliveryCompleteCount: 0 });
  });
});
