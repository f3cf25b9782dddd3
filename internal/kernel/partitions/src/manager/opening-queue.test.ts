import type { Deferred } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { HostedReplica } from './hosted-replica.ts';
import { OpeningQueue } from './opening-queue.ts';

it('opens the replicas that a request waits for before the others', async () => {
  const clock = createManualClock();
  const queue = new OpeningQueue(2, clock);
  const started: number[] = [];
  const replicas = Array.from({ length: 6 }, (_, partition) => ({ partition }) as HostedReplica);
  const ends: Deferred<void>[] = replicas.map(() => Promise.withResolvers<void>());
  const runs = replicas.map((replica, index) =>
    queue.run(replica, () => {
      started.push(index);
      return ends[index]?.promise ?? Promise.resolve();
    }),
  );
  for (const index of [4, 3, 0]) queue.hurry(replicas[index] as HostedReplica);
  for (const index of [0, 1, 4, 3, 2, 5]) {
    ends[index]?.resolve();
    await runs[index];
  }
  expect(started).toEqual([0, 1, 4, 3, 2, 5]);
});
