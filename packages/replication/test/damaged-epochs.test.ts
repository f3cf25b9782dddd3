import { nextBatch } from '@streambus/kafka';
import type { ReplicaMemory } from '@streambus/replication';
import { readWholeFile } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createReplicas, registration, send, valuesIn } from './replicas.ts';
import { testSettings } from './settings.ts';

const segment = '/data/orders/0/00000000000000000000.log';
/** Nothing is read from memory. */
const settings = testSettings({ log: { segmentBytes: 4096, indexIntervalBytes: 64, tailCacheBytes: 0 } });
const values = ['a', 'b', 'c', 'd'];

/** Changes one bit of the leader epoch of a stored batch. */
async function flip(disk: MemoryDisk, batch: number, bit: number): Promise<void> {
  const bytes = await readWholeFile(disk, segment);
  let at = 0;
  for (let before = 0; before < batch; before++) at = nextBatch(bytes, at);
  const position = at + 15 - (bit >> 3);
  const file = await disk.open(segment, 'write');
  await file.write([Uint8Array.of((bytes[position] ?? 0) ^ (1 << (bit & 7)))], position);
  await file.sync();
  await file.close();
}

/** What a broker keeps of a replica outside of its directory. */
function createMemory(): ReplicaMemory {
  let highWatermark: number | undefined;
  let epoch: ReplicaMemory['epoch'];
  return {
    get highWatermark() {
      return highWatermark;
    },
    get epoch() {
      return epoch;
    },
    async begin() {
      highWatermark = 0;
    },
    raise(to, start) {
      highWatermark = to;
      epoch = start && { ...start, endOffset: to };
    },
    async lower(endOffset) {
      highWatermark = endOffset;
      epoch = undefined;
    },
  };
}

/** A leader in epoch 5 whose first two batches are of epoch 2. */
async function leaderWithEpochs(disk: MemoryDisk, memory: ReplicaMemory) {
  const replicas = createReplicas();
  const leader = await replicas.open(1, { disk, settings, memory });
  for (const [at, value] of values.entries()) {
    const leaderEpoch = at < 2 ? 2 : 5;
    if (leader.leaderEpoch !== leaderEpoch) leader.becomeLeader(registration({ leaderEpoch, isr: [1] }));
    send(leader, [value]);
    await replicas.clock.settle();
  }
  expect(leader.highWatermark).toBe(4);
  return { ...replicas, leader };
}

const bits = isFull() ? Array.from({ length: 32 }, (_, bit) => bit) : [0, 2, 3, 16, 31];
const epochs = [
  { epoch: 2, startOffset: 0 },
  { epoch: 5, startOffset: 2 },
];

describe('a bit that changes on the disk in the leader epoch of a batch', () => {
  it.each(bits)('is corrected for consumers and followers while the partition is in use (bit %i)', async (bit) => {
    for (const batch of values.keys()) {
      const disk = createMemoryDisk({ directories: ['/data'] });
      const { leader, open, catchUp, clock } = await leaderWithEpochs(disk, createMemory());
      await flip(disk, batch, bit);
      const follower = await open(2);
      follower.becomeFollower({ leaderEpoch: 5, leader: 1 });
      await catchUp(leader, follower, 2);
      expect(follower.epochs).toEqual(epochs);
      expect(await valuesIn(clock, follower)).toEqual(values);
    }
  });

  it.each(bits)('is noticed when the partition is opened (bit %i)', async (bit) => {
    for (const batch of values.keys()) {
      const disk = createMemoryDisk({ directories: ['/data'] });
      const memory = createMemory();
      const first = await leaderWithEpochs(disk, memory);
      // Killed, so that nothing but the batches says of which epochs they are.
      disk.crash('none');
      await flip(disk, batch, bit);
      const { open, catchUp } = first;
      const leader = await open(1, { disk, settings, memory });
      // Where both are possible they cannot be told apart.
      const isAmbiguous = batch < 2 && bit < 3;
      if (!isAmbiguous) expect([batch, leader.epochs]).toEqual([batch, epochs]);
      leader.becomeLeader(registration({ leaderEpoch: 6, isr: [1] }));
      send(leader, ['after']);
      const follower = await open(2);
      follower.becomeFollower({ leaderEpoch: 6, leader: 1 });
      await catchUp(leader, follower, 2);
      expect([follower.logEndOffset, follower.epochs]).toEqual([5, leader.epochs]);
    }
  });
});
