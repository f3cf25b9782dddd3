import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type JournalPlace, JournalSpace } from './journal-space.ts';

const limits = { fileBytes: 100, logsPerFile: 5 };

it('never overwrites a group that a log needs', async () => {
  const anyStep = fc.oneof(
    fc.record({ kind: fc.constant('write'), log: fc.nat(9), bytes: fc.integer({ min: 1, max: 60 }) }),
    fc.record({ kind: fc.constant('failed write'), log: fc.nat(9), bytes: fc.integer({ min: 1, max: 60 }) }),
    fc.record({ kind: fc.constant('release'), log: fc.nat(9), bytes: fc.constant(0) }),
  );
  await fc.assert(
    fc.property(fc.array(anyStep, { maxLength: 100 }), (steps) => {
      const space = new JournalSpace<number>(limits);
      /** The groups of each file that a log needs. */
      let needed: { place: JournalPlace<number>; end: number; log: number }[] = [];
      const releasing: number[] = [];
      let lastSequence = 0;
      for (const { kind, log, bytes } of steps) {
        if (kind === 'release') {
          const released = releasing.shift();
          if (released === undefined) continue;
          const file = needed.find((group) => group.log === released)?.place.file;
          needed = needed.filter((group) => group.log !== released || group.place.file !== file);
          space.release(released);
          continue;
        }
        const place = space.place(bytes);
        expect(place !== undefined).toBe(place !== undefined && place.position + bytes <= limits.fileBytes);
        if (place === undefined) continue;
        expect(place.sequence).toBeGreaterThan(lastSequence);
        lastSequence = place.sequence;
        releasing.push(...place.toRelease);
        for (const group of needed) {
          const overlaps = place.position < group.end && group.place.position < place.position + bytes;
          expect(group.place.file === place.file && overlaps, JSON.stringify([place, group])).toBe(false);
          expect(group.place.sequence).toBeGreaterThan(space.releasedUpTo);
        }
        if (kind === 'failed write') continue;
        space.written(place, bytes, [log]);
        needed.push({ place, end: place.position + bytes, log });
      }
    }),
    { numRuns: 200 },
  );
});

it('begins with the other file when one has entries of many logs', () => {
  const space = new JournalSpace<number>(limits);
  const places = [0, 1, 2, 3, 4, 5].map((log) => {
    const place = space.place(1);
    if (place !== undefined) space.written(place, 1, [log]);
    return place;
  });
  expect(places.map((place) => place?.file)).toEqual([0, 0, 0, 0, 0, 1]);
  expect(places.at(-1)?.toRelease).toEqual([0, 1, 2, 3, 4]);
});

it('releases a log only in the older file, and forgets it in both', () => {
  const space = new JournalSpace<number>(limits);
  expect(space.place(101)).toBeUndefined();
  for (const logs of [
    [1, 2, 3],
    [1, 2, 4],
  ])
    space.written(space.place(100) ?? expect.unreachable(), 100, logs);
  space.release(1);
  space.forget(2);
  expect([space.logs, space.hasCapacity(1)]).toEqual([new Set([1, 3, 4]), false]);
  space.release(3);
  expect([space.place(1), space.releasedUpTo]).toEqual([{ file: 0, position: 0, sequence: 3, toRelease: [1, 4] }, 1]);
});
