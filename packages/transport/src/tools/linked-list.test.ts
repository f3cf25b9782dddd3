import { expect, it } from 'vitest';
import { LinkedList } from './linked-list.ts';

it('behaves like a Set through any three removals, repeated ones too', () => {
  for (let choices = 0; choices < 4 ** 3; choices++) {
    const list = new LinkedList<number>();
    const model = new Set([0, 1, 2]);
    const entries = [...model].map((value) => list.push(value));
    for (const value of [choices & 3, (choices >> 2) & 3, choices >> 4]) {
      const entry = entries[value];
      if (entry !== undefined) expect([list.remove(entry), entry.next]).toEqual([model.delete(value), undefined]);
    }
    list.push(3);
    expect(list.entries().map(({ value }) => value)).toEqual([...model, 3]);
  }
});
