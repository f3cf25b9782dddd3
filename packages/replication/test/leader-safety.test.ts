import { encodeEmptyBatch } from '@streambus/kafka';
import type { PartitionSettings } from '@streambus/replication';
import { DiskError } from '@streambus/runtime';
import { expectProgrammingErrors } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import {
  batches,
  batchOf,
  type ControlledReplica,
  directory,
  diverging,
  openReplica,
  track,
} from './controlled-replica.ts';
import { createReplicas, registration, send } from './replicas.ts';
import { testSettings } from './settings.ts';
import { marker } from './transactional.ts';

/** Leads in epoch 1, with two records, of which broker 2 has the first. */
async function leader(settings?: Partial<PartitionSettings>): Promise<ControlledReplica> {
  const replica = (await openReplica(settings)).lead();
  send(replica.partition, ['a']);
  send(replica.partition, ['b']);
  await replica.clock.settle();
  replica.report(1);
  expect(replica.events.splice(0)).toEqual(['high watermark 1']);
  return replica;
}

describe('an acknowledgement', () => {
  it.each([
    ['acked', /^sync /],
    ['os', /^write /],
  ] as const)('under the policy %s waits for %s on the leader, also in its next epoch', async (kind, operation) => {
    const replica = await leader({ log: { sync: { kind } } });
    const { partition, clock } = replica;
    const release = replica.hold(operation);
    send(partition, ['c']);
    const waits = [partition.whenStored(3), partition.whenAcknowledged(3), partition.flush()].map(track);
    for (const leaderEpoch of [1, 2]) {
      replica.lead({ leaderEpoch, partitionEpoch: 2, isr: [1] });
      await clock.settle();
      expect([partition.highWatermark, ...waits.map((wait) => wait())]).toEqual([2, 'pending', 'pending', 'pending']);
    }
    await release();
    expect([partition.highWatermark, ...waits.map((wait) => wait())]).toEqual([3, 'resolved', 'resolved', 'resolved']);
  });

  it('of written records follows each change of the sync policy, also in a new epoch', async () => {
    const relaxed = testSettings({ log: { sync: { kind: 'os' } } });
    const replica = await leader(relaxed);
    const { partition, clock } = replica;
    const release = replica.hold(/^sync /);
    partition.configure(testSettings());
    const stored = track(partition.whenStored(2));
    for (const leaderEpoch of [1, 2]) replica.lead({ leaderEpoch }).report(2);
    await clock.settle();
    expect([partition.highWatermark, stored()]).toEqual([1, 'pending']);
    partition.configure(relaxed);
    expect(partition.highWatermark).toBe(2);
    await release();
    partition.configure(testSettings());
    replica.lead({ leaderEpoch: 3, isr: [1] });
    await clock.until(partition.whenAcknowledged(send(partition, ['c'])));
    expect((await replica.crashAndOpen()).logEndOffset).toBe(3);
  });

  it('counts only progress of the current leader epoch', async () => {
    const replica = await leader();
    const { partition } = replica;
    const results: string[] = [];
    partition.onAcknowledged(2, { resolve: () => results.push('resolved'), reject: () => results.push('rejected') });
    replica.lead({ leaderEpoch: 2 });
    for (const other of [1, 3]) replica.report(2, other);
    expect(partition).toMatchObject({
      followers: [{ endOffset: -1 }],
      highWatermark: 1,
      waiterCount: 1,
      latestOffset: undefined,
      latestStableOffset: undefined,
    });
    replica.report(2);
    expect([results, partition.latestOffset, partition.latestStableOffset]).toEqual([['resolved'], 2, 2]);
  });

  it.each<[string, string, (replica: ControlledReplica) => unknown]>([
    ['PARTITION_NOT_LEADER', 'PARTITION_NOT_LEADER', (replica) => replica.follow(2)],
    ['PARTITION_NOT_LEADER', 'PARTITION_NOT_LEADER', ({ partition }) => partition.resign()],
    ['PARTITION_CLOSED', 'PARTITION_CLOSED', ({ partition }) => partition.close()],
    ['PARTITION_CLOSED', 'PARTITION_CLOSED', ({ partition }) => partition.destroy()],
    [
      'PARTITION_NOT_ENOUGH_REPLICAS',
      'resolved',
      (replica) => replica.lead({ partitionEpoch: 2, isr: [1], minInsyncReplicas: 2 }),
    ],
  ])('fails with %s, and for replicated records is %s (%#)', async (code, ofReplicated, change) => {
    const replica = await leader();
    const { partition, clock } = replica;
    const before = partition.whenAcknowledged(2).catch((error: unknown) => error);
    change(replica);
    expect(await clock.until(before)).toMatchObject({ code, outcome: 'unknown', retriable: true });
    const after = [2, 1].map((endOffset) => track(partition.whenAcknowledged(endOffset)));
    await clock.settle();
    expect(after.map((wait) => wait())).toEqual([code, ofReplicated]);
    const refusal = { code: ofReplicated === 'resolved' ? 'NOT_ENOUGH_REPLICAS' : 'NOT_LEADER_OR_FOLLOWER' };
    expect([partition.append(batchOf(1), { acks: 'all' }), partition.endTransaction(marker(7))]).toMatchObject([
      refusal,
      refusal,
    ]);
  });

  it('fails on a full disk for the dropped records only, whose offsets are used again', async () => {
    const replica = await leader();
    const { partition, clock } = replica;
    const kept = track(partition.whenAcknowledged(2));
    for (let attempt = 0; attempt < 2; attempt++) {
      replica.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: '.log' });
      const release = replica.hold(/partition-state/);
      const dropped = track(partition.whenAcknowledged(send(partition, ['c'])));
      await clock.settle();
      expect(partition.append(batchOf(1))).toMatchObject({ code: 'KAFKA_STORAGE_ERROR' });
      const late = track(partition.whenAcknowledged(3));
      await release();
      expect([kept(), dropped(), late()]).toEqual([
        'pending',
        'PARTITION_STORAGE_FAILED',
        'PARTITION_OFFSET_OUT_OF_RANGE',
      ]);
    }
    expect(partition).toMatchObject({ failure: undefined, rejection: { error: { code: 'LOG_FULL' } } });
    expect(replica.events).toEqual(['write failure', 'write failure']);
    await clock.until(partition.whenStored(send(partition, ['c'])));
    expect([partition.logEndOffset, partition.rejection]).toEqual([3, undefined]);
  });

  it('fails for all waiting and later records after a failed sync', async () => {
    const replica = (await openReplica()).lead();
    const { partition, clock } = replica;
    const waits = [track(partition.whenAcknowledged(send(partition, ['a'])))];
    await clock.settle();
    replica.disk.failNext({ operation: 'sync', code: 'DISK_IO' });
    send(partition, ['b']);
    await clock.settle();
    waits.push(...[partition.whenAcknowledged(1), partition.whenStored(2), partition.flush()].map(track));
    await clock.settle();
    for (const wait of waits) expect(wait()).toBe('PARTITION_STORAGE_FAILED');
    expect([partition.failure, partition.damage]).toEqual([expect.any(Error), undefined]);
    expect(partition.append(batchOf(1))).toMatchObject({
      code: 'KAFKA_STORAGE_ERROR',
      message: expect.stringContaining('until the broker is restarted'),
    });
  });

  it('of the first records waits until the memory has been written successfully', async () => {
    const replica = (await openReplica()).lead({ isr: [1] });
    const { partition, clock } = replica;
    replica.before = (operation) =>
      operation === 'memory begin' ? Promise.reject(new DiskError('DISK_FULL', 'full')) : undefined;
    await expect(clock.until(partition.whenStored(send(partition, ['a'])))).rejects.toThrow('full');
    expect(partition.highWatermark).toBe(0);
    replica.before = () => undefined;
    await clock.until(partition.whenAcknowledged(send(partition, ['b'])));
    expect(replica.remembered.highWatermark).toBe(2);
  });
});

describe('the high watermark', () => {
  it('has an age only while records wait for it on a leader', async () => {
    const replica = await leader();
    const { partition } = replica;
    const append = () => send(partition, ['x']);
    const ages: number[] = [];
    for (const step of [
      append,
      append,
      () => replica.report(2),
      () => replica.report(4),
      append,
      () => replica.follow(2),
    ]) {
      step();
      await replica.clock.advance(10);
      ages.push(partition.highWatermarkAgeMs);
    }
    expect(ages).toEqual([10, 20, 10, 0, 10, 0]);
  });

  it('limits retention and DeleteRecords', async () => {
    const replica = (await openReplica({ log: { segmentBytes: 100 }, retentionMs: 1, deleted: false })).follow(1);
    const { partition, clock } = replica;
    await replica.take({ records: batches(0, 1, 1, 1, 1), highWatermark: 2 });
    const startAfter = (neededOffset?: number) =>
      clock.until(partition.maintain(neededOffset)).then(() => partition.logStartOffset);
    const starts: number[] = [];
    replica.lead({ leaderEpoch: 2 }).partition.onLogEnd(() => starts.push(partition.logStartOffset));
    expect(await startAfter()).toBe(0);
    partition.configure({ ...partition.settings, deleted: true });
    expect([await startAfter(1), await startAfter(), await startAfter()]).toEqual([1, 2, 2]);
    expect([starts, partition.epochs]).toEqual([[1, 2], [{ epoch: 1, startOffset: 2 }]]);
    await expect(partition.deleteRecordsBefore(3)).rejects.toMatchObject({ code: 'PARTITION_OFFSET_OUT_OF_RANGE' });
  });

  it('in the memory is lowered to a shorter log only when that replica leads', async () => {
    const replica = await leader();
    replica.remembered = { highWatermark: 3 };
    const partition = await replica.crashAndOpen();
    await replica.follow(2).clock.settle();
    expect([replica.missing, partition.highWatermark, replica.remembered.highWatermark]).toEqual(['tail', 2, 3]);
    await replica.lead({ leaderEpoch: 3 }).clock.settle();
    expect(replica.remembered.highWatermark).toBe(2);
  });

  it('in the memory catches up with that of a clean stop', async () => {
    const replica = (await openReplica()).follow(5);
    await replica.take({ records: batches(0, 1, 2, 3), highWatermark: 2 });
    await replica.clock.until(replica.partition.close());
    replica.remembered = { highWatermark: 0 };
    await replica.open();
    expect(replica.remembered).toEqual({ highWatermark: 2, epoch: { epoch: 2, startOffset: 1, endOffset: 2 } });
  });

  it('covers records that are older than the memory at once, and they are remembered', async () => {
    const replica = await leader();
    await replica.clock.until(replica.partition.close());
    replica.remembered = { highWatermark: undefined };
    const release = replica.hold(/^memory begin/);
    expect((await replica.open()).lead({ isr: [1] }).partition.highWatermark).toBe(2);
    await release();
    expect(replica.remembered.highWatermark).toBeDefined();
  });
});

describe('a change of the ISR', () => {
  async function shrinking() {
    const replica = await leader();
    await replica.clock.advance(1001);
    replica.partition.checkReplicas();
    const proposal = replica.proposals[0] ?? expect.fail();
    return {
      replica,
      accept: () => replica.partition.isrAnswered(proposal, { kind: 'accepted', partitionEpoch: 2, isr: [1] }),
    };
  }

  it.each(['follower', 'leader'])(
    'has no effect if it is accepted when the replica is %s in a later epoch',
    async (role) => {
      const { replica, accept } = await shrinking();
      if (role === 'leader') replica.lead({ leaderEpoch: 2 });
      else replica.follow(2);
      accept();
      replica.report(2, 1);
      replica.partition.checkReplicas();
      expect(replica.partition).toMatchObject({
        role,
        highWatermark: 1,
        followers: role === 'leader' ? [{ brokerId: 2 }] : [],
      });
      expect(replica.partition.isInSync(2)).toBe(role === 'leader');
    },
  );

  it('is ignored by a replica that has not led since it was opened', async () => {
    const { replica, accept } = await shrinking();
    const partition = await replica.crashAndOpen();
    accept();
    expect(partition).toMatchObject({ role: 'none', highWatermark: 1 });
  });

  it('is still known when the leader resumes the same epoch', async () => {
    const replica = (await leader()).lead({ partitionEpoch: 2, isr: [1] });
    const { partition } = replica;
    replica.report(2);
    expect(replica.proposals).toMatchObject([{ entering: [2] }]);
    for (const [partitionEpoch, highWatermark] of [
      [2, 2],
      [3, 4],
    ] as const) {
      partition.resign();
      replica.lead({ partitionEpoch, isr: [1] });
      await replica.clock.until(partition.whenStored(send(partition, ['c'])));
      expect(partition.highWatermark).toBe(highWatermark);
    }
  });

  it('tells the owner which followers must fetch again, and which eligible ones hold records back', async () => {
    const replica = (await leader()).lead({ partitionEpoch: 2, isr: [1], eligibleReplicas: [2] });
    expect(replica.events).toEqual(['forgotten 2', 'awaiting 2', 'awaiting 2']);
  });

  it.each([undefined, {}])('counts as rejected with the observer %o', async (observer) => {
    const { open, clock } = createReplicas();
    const partition = await open(1, { observer });
    partition.becomeLeader(registration({ isr: [1] }));
    partition.followerAdvanced({ brokerId: 2, brokerEpoch: 12, endOffset: 0, logStartOffset: 0 }, 1);
    await clock.until(partition.whenStored(send(partition, ['a'])));
    expect(partition.highWatermark).toBe(1);
    partition.becomeLeader(
      registration({
        partitionEpoch: 2,
        isr: [1],
        eligibleReplicas: [2],
        lostReplicas: [{ brokerId: 2, partitionEpoch: 2 }],
      }),
    );
    await clock.until(partition.whenStored(send(partition, ['b'])));
    expect(partition.highWatermark).toBe(1);
  });
});

describe('a change of role', () => {
  it('wakes the followers that wait for records', async () => {
    const replica = await leader();
    const { partition, clock } = replica;
    const roles: string[] = [];
    partition.onLogEnd(() => roles.push(partition.role));
    replica.lead().lead({ leaderEpoch: 2 }).follow(3).follow(3).partition.resign();
    await clock.until(partition.destroy());
    expect([roles, await replica.disk.stat(directory)]).toEqual([['leader', 'follower', 'none', 'none'], undefined]);
  });

  it('never returns to an earlier epoch, and gives no epoch two leaders', async () => {
    const replica = (await openReplica()).lead({ leaderEpoch: 3 });
    using _ = expectProgrammingErrors();
    expect(() => replica.follow(3)).toThrow('cannot follow');
    expect(() => replica.follow(2)).toThrow('is in leader epoch 3');
    expect(() => replica.lead({ leaderEpoch: 2 })).toThrow('is in leader epoch 3');
  });

  it.each(['leader', 'follower'])('during a truncation ends in the latest role: %s', async (role) => {
    const replica = (await leader()).follow(2);
    const { partition } = replica;
    const release = replica.hold(/^truncate/);
    void replica.respond(diverging(1, 1));
    const taken = track(replica.lead({ leaderEpoch: 3 }).partition.whenRoleTaken());
    await replica.clock.settle();
    expect([partition.role, taken()]).toEqual(['none', 'pending']);
    if (role === 'leader') replica.lead({ leaderEpoch: 4 });
    else replica.follow(4);
    await release();
    expect(partition).toMatchObject({ role, leaderEpoch: role === 'leader' ? 4 : -1, latestOffset: 1 });
    expect(taken()).toBe('resolved');
  });

  it.each([
    [2, 'appended'],
    [3, 'refused'],
    [2 + 2 ** 16, 'appended'],
  ])('to the leader of epoch 2 with stored records of epoch %i: a batch is %s', async (epoch, kind) => {
    const replica = (await openReplica()).follow(epoch);
    await replica.take({ records: batches(0, epoch) });
    const partition = await replica.crashAndOpen();
    replica.lead({ leaderEpoch: 2 });
    expect(partition.append(batchOf(1)).kind).toBe(kind);
    expect(partition.damage).toEqual(
      kind === 'refused' ? expect.objectContaining({ code: 'PARTITION_DAMAGED' }) : undefined,
    );
  });

  it('with a cut inside a compacted range ends the log exactly at the cut', async () => {
    const replica = (await openReplica()).follow(1);
    await replica.take({ records: encodeEmptyBatch({ firstOffset: 0, lastOffset: 9, partitionLeaderEpoch: 1 }) });
    await replica.clock.until(
      replica.lead({ leaderEpoch: 2, cut: { offset: 4, beforeEpoch: 2 } }).partition.whenRoleTaken(),
    );
    expect(replica.partition).toMatchObject({ logEndOffset: 4, epochs: [{ epoch: 2, startOffset: 0 }] });
  });

  it('with a cut never acknowledges a removed record, whose offset is used again', async () => {
    const replica = await leader();
    const { partition, clock } = replica;
    const waits = [2, send(partition, ['removed'])].map((endOffset) => track(partition.whenAcknowledged(endOffset)));
    await clock.until(replica.lead({ leaderEpoch: 2, cut: { offset: 2, beforeEpoch: 2 } }).partition.whenRoleTaken());
    await clock.until(partition.whenStored(send(partition, ['other'])));
    replica.report(3);
    await clock.settle();
    expect([partition.highWatermark, ...waits.map((wait) => wait())]).toEqual([3, 'resolved', 'PARTITION_NOT_LEADER']);
  });

  it('with a cut of all records lowers the memory only after its first write', async () => {
    const replica = (await openReplica()).lead();
    const release = replica.hold(/^memory begin/);
    send(replica.partition, ['a']);
    await replica.clock.settle();
    // A memory may show a value before it is durable.
    replica.remembered = { highWatermark: 0 };
    await replica.lead({ leaderEpoch: 2, cut: { offset: 0, beforeEpoch: 2 } }).clock.settle();
    await release();
    expect([(await replica.crashAndOpen()).logEndOffset, replica.missing]).toEqual([0, undefined]);
  });

  it('with a cut that fails accepts no records', async () => {
    const replica = await leader();
    replica.before = (operation) =>
      operation === 'memory lower' ? Promise.reject(new DiskError('DISK_IO', 'broken')) : undefined;
    await replica.clock.until(
      replica.lead({ leaderEpoch: 2, cut: { offset: 0, beforeEpoch: 2 } }).partition.whenRoleTaken(),
    );
    expect(replica.partition.append(batchOf(1))).toMatchObject({ code: 'KAFKA_STORAGE_ERROR' });
  });
});

it.each(['close', Symbol.asyncDispose] as const)(
  'a clean stop syncs and acknowledges the accepted records, and saves the high watermark (%#)',
  async (close) => {
    const replica = (await leader()).lead({ partitionEpoch: 2, isr: [1] });
    const { partition, clock } = replica;
    const acknowledged = track(partition.whenAcknowledged(send(partition, ['c'])));
    const release = replica.hold(/log-closed/);
    const closed = track(partition[close]());
    await clock.settle();
    expect([acknowledged(), closed()]).toEqual(['resolved', 'pending']);
    await release();
    replica.remembered = { highWatermark: 0 };
    expect((await replica.open()).partition.highWatermark).toBe(3);
  },
);

it('the observer learns of each append before the disk responds, on a follower and on a leader', async () => {
  const replica = (await openReplica()).follow(0);
  await replica.take({ records: batches(0, 0) });
  replica.lead().hold(/^write /);
  send(replica.partition, ['a', 'b']);
  expect(replica.appendedEnds).toEqual([1, 3]);
});
