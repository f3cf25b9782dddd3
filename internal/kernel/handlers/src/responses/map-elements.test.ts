import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { mapElements } from './map-elements.ts';

it('keeps the order, and has at most 1,000 elements in progress', async () => {
  const clock = createManualClock();
  const items = Array.from({ length: 2500 }, (_, index) => index);
  let [running, most] = [0, 0];
  const mapping = mapElements(clock, items, async (item) => {
    most = Math.max(most, ++running);
    await Promise.resolve();
    running--;
    return -item;
  });
  expect(await clock.until(mapping)).toEqual(items.map((item) => -item));
  expect(most).toBe(1000);
});
