import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { WritePacer } from './write-pacer.ts';

/** A pacer that has seen ten adds, each committed after 2 ms. */
async function afterAdds(gapMs: number) {
  const clock = createManualClock();
  const pacer = new WritePacer(clock);
  for (let endOffset = 1; endOffset <= 10; endOffset++) {
    await clock.advance(gapMs);
    pacer.onAdd(endOffset);
    await clock.advance(2);
    pacer.onCommit(endOffset);
  }
  return { clock, pacer };
}

it('holds nothing for a caller that pauses between its adds', async () => {
  const { pacer } = await afterAdds(3);
  expect(pacer.hold()).toBeUndefined();
});

it('ends the wait for an add that is never committed, and does not wait again', async () => {
  const { clock, pacer } = await afterAdds(0.5);
  pacer.onAdd(11);
  await clock.settle();
  const held = pacer.hold();
  expect(held).toBeDefined();
  await clock.until(Promise.resolve(held), { limitMs: 10 });
  expect(pacer.hold()).toBeUndefined();
});

it.each([
  [1, true],
  [3, false],
])('after %d late adds, it holds changes: %s', async (lateAdds, holds) => {
  const { clock, pacer } = await afterAdds(0.5);
  for (let endOffset = 11; endOffset < 11 + lateAdds; endOffset++) {
    await clock.advance(3);
    pacer.onAdd(endOffset);
    await clock.advance(2);
    pacer.onCommit(endOffset);
  }
  expect(pacer.hold() !== undefined).toBe(holds);
});
