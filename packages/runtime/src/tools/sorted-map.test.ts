import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { emptySortedMap, type SortedMap, sortedMapFloor, sortedMapOf, sortedMapRange } from './sorted-map.ts';

const changes = fc.array(
  fc.record({ key: fc.integer({ min: 0, max: 40 }), remove: fc.boolean(), value: fc.integer() }),
  { maxLength: 200 },
);

describe('a sorted map', () => {
  it('lists a range in both directions, and finds the floor of a key', async () => {
    const bound = fc.option(fc.integer({ min: -1, max: 41 }), { nil: undefined });
    await fc.assert(
      fc.property(changes, bound, bound, fc.boolean(), (entries, from, before, reverse) => {
        const map = sortedMapOf(entries.map(({ key, value }) => [key, value] as const));
        const inside = [...map].filter(([key]) => key >= (from ?? -1) && key < (before ?? 41));
        expect([...sortedMapRange(map, { from, before, reverse })]).toEqual(reverse ? inside.reverse() : inside);
        expect(sortedMapFloor(map, from ?? 0)).toEqual([...map].findLast(([key]) => key <= (from ?? 0)));
      }),
    );
  });

  it('does what a sorted plain map does, and never changes an earlier version', async () => {
    await fc.assert(
      fc.property(changes, (steps) => {
        const plain = new Map<number, number>();
        const versions: [SortedMap<number, number>, string][] = [];
        let sorted = emptySortedMap<number, number>();
        for (const { key, remove, value } of steps) {
          if (remove) plain.delete(key);
          else plain.set(key, value);
          sorted = remove ? sorted.delete(key) : sorted.set(key, value);
          versions.push([sorted, JSON.stringify([...sorted])]);
          expect(sorted.get(key)).toBe(plain.get(key));
          expect(sorted.has(key)).toBe(plain.has(key));
        }
        expect(sorted.size).toBe(plain.size);
        expect([...sorted]).toEqual([...plain].sort(([one], [other]) => one - other));
        expect([...sorted.keys()]).toEqual([...plain.keys()].sort((one, other) => one - other));
        for (const [version, text] of versions) expect(JSON.stringify([...version])).toBe(text);
        expect([...sortedMapOf(plain)]).toEqual([...sorted]);
      }),
    );
  });

  it('finds what has changed since any earlier version', async () => {
    await fc.assert(
      fc.property(changes, fc.nat(200), fc.nat(200), (steps, one, other) => {
        const versions = [emptySortedMap<number, number>()];
        for (const { key, remove, value } of steps) {
          const last = versions.at(-1) ?? emptySortedMap();
          versions.push(remove ? last.delete(key) : last.set(key, value % 3));
        }
        const versionAt = (at: number) => versions[at % versions.length] ?? emptySortedMap<number, number>();
        const [before, after] = [versionAt(one), versionAt(other)];
        const found = [...after.changesSince(before)];
        const missingIn =
          (map: SortedMap<number, number>) =>
          ([key, value]: readonly [number, number]) =>
            map.get(key) !== value;
        const entriesOf = (kind: string) =>
          found.filter((change) => change.kind === kind).map(({ key, value }) => [key, value]);
        expect(entriesOf('removed')).toEqual([...before].filter(missingIn(after)));
        expect(entriesOf('added')).toEqual([...after].filter(missingIn(before)));
        const keys = found.map(({ key }) => key);
        expect(keys).toEqual(keys.toSorted((a, b) => a - b));
      }),
    );
  });

  it('finds one change among 20,000 entries without comparing them all', () => {
    let comparisons = 0;
    const counted = (key: number): number => {
      const toPrimitive = (): number => {
        comparisons += 1;
        return key;
      };
      return { [Symbol.toPrimitive]: toPrimitive } as unknown as number;
    };
    const before = sortedMapOf(Array.from({ length: 20_000 }, (_, key) => [counted(key), key] as const));
    const after = before.set(-1, 0).delete(-1).set(12_345.5, 1);
    comparisons = 0;
    expect([...after.changesSince(before)]).toEqual([{ kind: 'added', key: 12_345.5, value: 1 }]);
    expect(comparisons).toBeLessThan(500);
  });

  it('stays shallow: 20,000 ascending keys leave a depth near the logarithm', () => {
    let sorted = emptySortedMap<number, number>();
    let comparisons = 0;
    const counted = (key: number): number => {
      const toPrimitive = (): number => {
        comparisons += 1;
        return key;
      };
      return { [Symbol.toPrimitive]: toPrimitive } as unknown as number;
    };
    for (let key = 0; key < 20_000; key += 1) sorted = sorted.set(key, key);
    comparisons = 0;
    sorted = sorted.set(counted(20_000), 1);
    // 2.4 times the logarithm is the bound of a tree balanced so.
    expect(comparisons).toBeLessThan(2 * 2.4 * Math.log2(20_000));
  });

  it('returns itself when nothing is deleted', () => {
    const map = sortedMapOf<string, number>([['a', 1]]);
    expect(map.delete('b')).toBe(map);
  });
});
