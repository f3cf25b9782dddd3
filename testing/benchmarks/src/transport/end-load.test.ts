import { expect, it } from 'vitest';
import { EndLoad } from './end-load.ts';

it.each(['echo', 'round-trips'] as const)('sends a refused message of the work %s once there is room', (work) => {
  const load = new EndLoad();
  const link = { room: 0, taken: 0 };
  load.attach({
    send() {
      if (link.taken === link.room) return false;
      link.taken++;
      return true;
    },
  });
  load.begin(work, 8, 3);
  if (work === 'echo') for (let request = 0; request < 3; request++) load.onMessage(new Uint8Array(8));
  const takenWith = (room: number): number => {
    link.room = room;
    load.onRoom();
    return link.taken;
  };
  expect([takenWith(1), takenWith(10), takenWith(10)]).toEqual([1, 3, 3]);
});
