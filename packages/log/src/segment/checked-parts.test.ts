import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { CheckedParts } from './checked-parts.ts';

it('joins parts that touch, in any order', () => {
  const parts = new CheckedParts();
  parts.add(100, 200);
  parts.add(300, 400);
  expect([99, 100, 199, 200, 250, 300].map((at) => parts.endFrom(at))).toEqual([99, 200, 200, 200, 250, 400]);
  parts.add(200, 300);
  expect(parts.endFrom(100)).toBe(400);
  parts.add(0, 50);
  parts.add(40, 350);
  expect(parts.endFrom(0)).toBe(400);
  parts.add(400, 400);
  expect(parts.endFrom(400)).toBe(400);
});

it('forgets what is cut', () => {
  const parts = new CheckedParts();
  parts.add(0, 100);
  parts.add(200, 300);
  parts.cut(250);
  expect(parts.endFrom(200)).toBe(250);
  parts.cut(50);
  expect([parts.endFrom(0), parts.endFrom(50), parts.endFrom(200)]).toEqual([50, 50, 200]);
  parts.cut(0);
  expect(parts.endFrom(0)).toBe(0);
});

it('remembers the longest parts', () => {
  const parts = new CheckedParts();
  for (let index = 1; index <= 100; index++) parts.add(index * 1000, index * 1000 + index);
  const remembered = Array.from({ length: 100 }, (_, at) => at + 1).filter(
    (index) => parts.endFrom(index * 1000) > index * 1000,
  );
  expect(remembered).toEqual(Array.from({ length: 64 }, (_, at) => at + 37));
});

it(`knows the same bytes as an array of flags (TEST_SEED=${seed})`, () => {
  const random = createSeededRandom(seed);
  const parts = new CheckedParts();
  const flags = Array<boolean>(20).fill(false);
  for (let step = 0; step < 300; step++) {
    const [from, isCut] = [random.below(16), random.below(4) === 0];
    const to = isCut ? flags.length : from + random.below(4);
    if (isCut) parts.cut(from);
    else parts.add(from, to);
    flags.fill(!isCut, from, to);
    expect(flags.map((_, at) => parts.endFrom(at)).join()).toBe(flags.map((_, at) => flags.indexOf(false, at)).join());
  }
});
