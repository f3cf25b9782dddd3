import type { ProtoEnum } from './model.ts';

const names = new WeakMap<ProtoEnum, ReadonlyMap<number, string>>();
const numbers = new WeakMap<ProtoEnum, ReadonlyMap<string, number>>();

/** Maps an enum's numbers to names. If several names share a number, the first one wins. */
export function namesOf(type: ProtoEnum): ReadonlyMap<number, string> {
  let known = names.get(type);
  if (known === undefined) {
    known = new Map([...type.values].reverse().map(({ name, number }) => [number, name]));
    names.set(type, known);
  }
  return known;
}

/** Maps an enum's names to numbers. */
export function numbersOf(type: ProtoEnum): ReadonlyMap<string, number> {
  let known = numbers.get(type);
  if (known === undefined) {
    known = new Map(type.values.map(({ name, number }) => [name, number]));
    numbers.set(type, known);
  }
  return known;
}
