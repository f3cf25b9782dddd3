import { idForOutside, idFromOutside, textForOutside } from '@streambus/metadata';
import { expect, it } from 'vitest';

const stored = 2_147_480_000;

it('broker 0 is stored under a fixed id that users never see', () => {
  expect([0, 1, -1].map(idFromOutside)).toEqual([stored, 1, -1]);
  expect([stored, 1, -1].map(idForOutside)).toEqual([0, 1, -1]);
  expect(textForOutside(`broker ${stored} of [1,${stored}]`)).toBe('broker 0 of [1,0]');
  for (const text of [`1${stored}`, `${stored}1`, `t-${stored}`, `${stored}.log`])
    expect(textForOutside(text)).toBe(text);
});
