import { delay } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { askInTurn, type Verdict } from './ask-in-turn.ts';

type Behavior = Verdict | 'slow' | 'recovers';

it.each<[Behavior[], number, number]>([
  [['final', 'slow'], 0, 0],
  [['unreachable', 'missing', 'final'], 0, 0],
  [['missing', 'transient'], 0, 0],
  [['slow', 'final'], 400, 1],
  [['slow', 'recovers'], 1000, 1],
  [['slow', 'missing', 'missing'], 1000, 1],
  [['slow', 'missing', 'unreachable'], 5000, 0],
  [['slow'], 5000, 0],
])('ends with %j after %i ms, and aborts %i requests', async (behaviors, expectedMs, expectedAborts) => {
  const clock = createManualClock();
  const beganMs = clock.monotonicMs();
  let aborts = 0;
  const targets = behaviors.map((behavior) => ({ behavior }));
  const asking = askInTurn(targets, clock, async ({ behavior }, signal) => {
    if (behavior === 'recovers') return clock.monotonicMs() - beganMs < 900 ? 'transient' : 'final';
    if (behavior !== 'slow') return behavior;
    await delay(clock, 5000, signal).catch(() => aborts++);
    return 'final';
  });
  await clock.until(asking);
  expect([clock.monotonicMs() - beganMs, aborts]).toEqual([expectedMs, expectedAborts]);
});
