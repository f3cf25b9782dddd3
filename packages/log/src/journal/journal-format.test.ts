import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  encodeJournalGroup,
  type JournalEntry,
  type JournalGroup,
  journalBlockBytes,
  journalEntryBytes,
  journalGroupBytes,
  journalGroupsIn,
} from './journal-format.ts';

const anyEntry = fc
  .record({
    name: fc.string({ maxLength: 80 }).map((text) => new TextEncoder().encode(text)),
    baseOffset: fc.nat(2 ** 40),
    position: fc.nat(2 ** 31 - 1),
    obsoleteUpTo: fc.nat(2 ** 40),
    data: fc.uint8Array({ maxLength: 3000 }),
  })
  .map(({ data, ...entry }): JournalEntry => ({ ...entry, chunks: [data], sizeBytes: data.length }));

const anyGroup = fc.record({
  sequence: fc.nat(2 ** 40),
  releasedUpTo: fc.nat(2 ** 40),
  entries: fc.array(anyEntry, { minLength: 1, maxLength: 5 }),
});

/** A file that was used before: what it had is behind the groups. */
function fileOf(groups: readonly JournalGroup[]): Uint8Array {
  const sizes = groups.map(sizeOf);
  const file = new Uint8Array(sizes.reduce((total, size) => total + size, 3 * journalBlockBytes)).fill(7);
  let at = 0;
  for (const [index, group] of groups.entries()) {
    const size = sizes[index] ?? 0;
    encodeJournalGroup(group, file.subarray(at, at + size));
    at += size;
  }
  return file;
}

function sizeOf({ entries }: JournalGroup): number {
  return journalGroupBytes(entries.reduce((total, entry) => total + journalEntryBytes(entry), 0));
}

it('reads back what was written', async () => {
  await fc.assert(
    fc.property(fc.array(anyGroup, { maxLength: 4 }), (groups) => {
      expect([...journalGroupsIn(fileOf(groups))]).toMatchObject(groups);
    }),
    { numRuns: 50 },
  );
});

it('skips a damaged group, wherever it is damaged, and reads the others', async () => {
  await fc.assert(
    fc.property(anyGroup, anyGroup, anyGroup, fc.nat(), (first, damaged, last, place) => {
      const file = fileOf([first, damaged, last]);
      const usedBytes = damaged.entries.reduce((total, entry) => total + journalEntryBytes(entry), 32);
      const position = sizeOf(first) + (place % usedBytes);
      file[position] = (file[position] ?? 0) ^ 1;
      expect([...journalGroupsIn(file)]).toMatchObject([first, last]);
    }),
    { numRuns: 50 },
  );
});

it.each([
  [4014, 4096],
  [4015, 4096],
  [4016, 8192],
])('pads a group with %i bytes of data and a secret with zeros to %i bytes', (sizeBytes, paddedBytes) => {
  const chunks = [new Uint8Array(10), new Uint8Array(sizeBytes - 10)];
  const entry = { name: Uint8Array.of(97), baseOffset: 0, position: 0, obsoleteUpTo: 0, chunks, sizeBytes };
  const group = { sequence: 1, releasedUpTo: 0, entries: [entry] };
  const file = new Uint8Array(sizeOf(group)).fill(7);
  encodeJournalGroup(group, file, new Uint8Array(16));
  expect(
    Array.from(
      journalGroupsIn(file, () => true),
      (found) => found.paddedBytes,
    ),
  ).toEqual([paddedBytes]);
  expect([file.length, file.includes(7, 4)]).toEqual([paddedBytes, false]);
});
