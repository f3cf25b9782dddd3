import { expect, it } from 'vitest';
import { createManualClock } from '../testing/manual-clock.ts';
import { HandshakeQueue } from './handshake-queue.ts';

/** A queue whose handshakes end only when the test ends them. */
function makeQueue(maxInProgress: number) {
  const clock = createManualClock();
  const queue = new HandshakeQueue(maxInProgress, clock);
  const events: string[] = [];
  const add = (name: string) => {
    const handshake = {
      host: name.slice(0, 1),
      isOver: false,
      begin: () => events.push(name),
      giveWay() {
        handshake.isOver = true;
        events.push(`${name} gives way`);
        queue.remove(handshake);
      },
    };
    queue.add(handshake);
    return handshake;
  };
  return { clock, events, add };
}

it('serves hosts in turn, and of each the newest and the oldest client alternately', async () => {
  const { clock, events, add } = makeQueue(100);
  for (const name of ['a1', 'a2', 'a3', 'a4', 'a5', 'b1', 'c1', 'c2']) add(name);
  await clock.settle();
  expect(events).toEqual(['a5', 'b1', 'c2', 'a1', 'c1', 'a4', 'a2', 'a3']);
});

it('skips clients that have left', async () => {
  const { clock, events, add } = makeQueue(100);
  for (const name of ['a1', 'a2', 'a3']) add(name).isOver = name !== 'a2';
  await clock.settle();
  expect(events).toEqual(['a2']);
});

it('lets the one that began first give way when too many are in progress', async () => {
  const { clock, events, add } = makeQueue(2);
  for (const name of ['a1', 'b1', 'c1']) add(name);
  await clock.settle();
  expect(events).toEqual(['a1', 'b1', 'a1 gives way', 'c1']);
});
