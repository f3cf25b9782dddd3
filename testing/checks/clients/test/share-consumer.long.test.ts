import { setTimeout } from 'node:timers/promises';
import { connect, ShareConsumer, type ShareError } from '@streambus/client';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

const lockMs = 4000;

it('a share consumer keeps a record locked for as long as its handler works', async () => {
  const config = { groupShareMinRecordLockDurationMs: lockMs, groupShareRecordLockDurationMs: lockMs };
  await using broker = await startBroker({ config });
  await using cluster = connect(broker.bootstrap);
  await cluster.send('jobs', { value: 'long' });
  const errors: ShareError[] = [];
  const options = { brokers: [broker.bootstrap], groupId: 'workers', topics: ['jobs'], fromBeginning: true };
  const workers = [1, 2].map(() => new ShareConsumer({ ...options, onError: (error) => errors.push(error) }));
  const outcomes: string[] = [];
  const running = workers.map((worker) =>
    worker.run(async ({ signal }) => {
      // The work itself, which outlasts two locks.
      await setTimeout(2.5 * lockMs);
      outcomes.push(signal.aborted ? 'aborted' : 'done');
      for (const each of workers) void each.stop();
    }),
  );
  await Promise.all(running);
  expect({ outcomes, errors }).toEqual({ outcomes: ['done'], errors: [] });
});
