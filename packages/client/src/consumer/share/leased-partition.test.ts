import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { acknowledgeTypes } from './acknowledgements.ts';
import { Delivery } from './delivery.ts';
import { LeasedPartition, leaseLost, type Outgoing } from './leased-partition.ts';

const { accept, release, renew } = acknowledgeTypes;

/** A partition with leases of a second. Its leader is Apache Kafka unless it is a queue. */
function open(isQueue = false) {
  const clock = createManualClock();
  const host = { clock, isQueue, leaving: new AbortController().signal, onResult() {}, onOverdue() {} };
  const partition = new LeasedPartition('id', 'mails', 0, host);
  partition.leader = { leaseMs: 1000, takesBack: isQueue, hasLeases: isQueue, maxReleaseDelayMs: 0 };
  const receive = (offset: number, deliveryCount = 1, timestamp = 0) => {
    const record = { offset, timestamp, key: null, value: null, headers: [] };
    const range = { firstOffset: offset, lastOffset: offset, deliveryCount };
    const delivery = new Delivery(partition, record, range, clock.monotonicMs());
    return { delivery, runs: partition.receive(delivery) };
  };
  /** Confirms what waits. @returns its types */
  const confirm = (): number[] => {
    const outgoing = partition.take();
    if (outgoing !== undefined) partition.confirm(outgoing, []);
    return outgoing?.acknowledgements.map(({ type }) => type) ?? [];
  };
  return { clock, partition, receive, confirm };
}

it('renews a lease until its delayed release, and names a record once in a request', async () => {
  const { clock, receive, confirm } = open();
  void receive(0).delivery.retryLater({ delayMs: 1500 });
  const sent: number[][] = [];
  for (let step = 0; step < 3; step++) sent.push(await clock.advance(600).then(confirm));
  expect(sent).toEqual([[renew], [renew], [release]]);
});

it('drops all expired results in one step, and accepts their redelivery without running it', async () => {
  const { clock, partition, receive, confirm } = open();
  for (const offset of [0, 1, 2]) receive(offset).delivery.complete();
  await clock.advance(500);
  receive(3).delivery.complete();
  const outgoing = partition.take() as Outgoing;
  await clock.advance(600);
  partition.refuse(outgoing, leaseLost());
  expect(confirm()).toEqual([accept]);
  // After an unclean election, the last one is another record.
  expect([receive(0).runs, receive(1, 1, 7).runs, confirm()]).toEqual([false, true, [accept]]);
});

it('lets a run continue under the lease of its redelivery, unless it has seen the loss', async () => {
  const { partition, receive, confirm } = open();
  const [blind, watching] = [receive(0).delivery, receive(1).delivery];
  const { signal } = watching;
  partition.detach('the connection closed');
  expect([signal.aborted, receive(0, 2).runs, receive(1, 2).runs]).toEqual([true, false, true]);
  await expect(watching.accept()).rejects.toMatchObject({ code: 'SHARE_LOCK_LOST' });
  blind.complete();
  expect([blind.deliveryCount, confirm()]).toEqual([2, [accept]]);
});

it('keeps the leases and results of a queue for the next session, and starts no job before it confirms them', () => {
  const { partition, receive, confirm } = open(true);
  const { delivery } = receive(0);
  receive(1).delivery.complete();
  partition.take();
  partition.detach('the connection closed');
  expect([delivery.signal.aborted, delivery.isLocked, partition.heldOffsets]).toEqual([false, false, [0, 1]]);
  expect([confirm(), delivery.isLocked]).toEqual([[accept, renew], true]);
});

it('rejects progress once the lease is lost, and then does not take a return for a completion', async () => {
  const { clock, partition, receive, confirm } = open(true);
  const [refused, expired] = [receive(0).delivery, receive(1).delivery];
  const output = Buffer.from('1');
  const first = refused.saveProgress(output);
  const outgoing = partition.take() as Outgoing;
  expect(outgoing.acknowledgements).toMatchObject([{ type: renew, output, attempt: 1 }]);
  const outcomes = Promise.allSettled([first, expired.saveProgress(output)]);
  partition.confirm(outgoing, [0]);
  await clock.advance(1000);
  expect(await outcomes).toMatchObject(Array(2).fill({ reason: { code: 'SHARE_LOCK_LOST' } }));
  expired.complete();
  expect(confirm()).toEqual([release]);
});

it('accepts the redelivery of a finished job with the result of its run', () => {
  const { partition, receive } = open(true);
  const { delivery } = receive(0);
  delivery.acceptance = { output: Buffer.from('42') };
  delivery.complete();
  partition.confirm(partition.take() as Outgoing, [0]);
  expect(receive(0).runs).toBe(false);
  expect(partition.take()?.acknowledgements).toMatchObject([{ type: accept, output: Buffer.from('42') }]);
});

it('spreads large results over several requests', () => {
  const { receive, confirm } = open(true);
  for (let offset = 0; offset < 40; offset++) receive(offset).delivery.settle(accept, { output: Buffer.alloc(65_536) });
  expect([confirm().length, confirm().length, confirm().length]).toEqual([16, 16, 8]);
});

it.each([true, false])('polls for cancelled jobs while it has one and sends nothing: %s', async (hasJobControl) => {
  const { clock, partition, receive, confirm } = open(true);
  partition.leader = { ...partition.leader, leaseMs: 30_000, hasJobControl };
  const takeAfter = (ms: number) => clock.advance(ms).then(() => partition.take());
  const { delivery } = receive(0);
  await clock.advance(400);
  receive(1).delivery.complete();
  confirm();
  expect(await takeAfter(499)).toBeUndefined();
  const poll = await takeAfter(1);
  expect([poll?.acknowledgements, await takeAfter(2000)]).toEqual([hasJobControl ? [] : undefined, undefined]);
  if (poll !== undefined) partition.confirm(poll, [], [0]);
  expect([delivery.signal.aborted, delivery.isLocked]).toEqual([hasJobControl, true]);
  delivery.complete();
  expect([confirm(), await takeAfter(2000)]).toEqual([[accept], undefined]);
});
