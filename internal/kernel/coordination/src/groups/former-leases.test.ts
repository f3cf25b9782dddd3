import { offsetsTopicName } from '@streambus/kafka';
import type { DeltaListener } from '@streambus/metadata';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { followFormerLeases } from './former-leases.ts';

it('a former coordinator keeps its lease across later moves, unless it was fenced', async () => {
  const clock = createManualClock();
  let follow: DeltaListener = () => {};
  const subscribe = (listener: DeltaListener) => {
    follow = listener;
    return () => {};
  };
  const { remainingMs } = followFormerLeases(3000, { subscribe }, clock);
  const move = (partition: number, from: number, to: number, status: string): void => {
    const partitions = [{ name: offsetsTopicName, partition, before: { leader: from }, after: { leader: to } }];
    follow({ partitions } as never, { brokers: new Map([[from, { status }]]) } as never);
  };
  move(0, 1, 2, 'active');
  await clock.advance(1000);
  move(0, 2, 3, 'fenced');
  move(1, 2, 3, 'fenced');
  move(2, 3, 3, 'active');
  expect([0, 1, 2].map(remainingMs)).toEqual([2000, 0, 0]);
});
