import { hash } from 'node:crypto';
import { logIndex, term } from '@streambus/raft';
import { expect, it } from 'vitest';
import { digestOf } from './digest.ts';
import { decodeEntry, encodeEntry } from './entry.ts';
import { noTables, rowsOf, withWrites } from './rows.ts';
import { SnapshotDecoder, snapshotPieces } from './snapshot.ts';
import { isCommitted, StoreMachine } from './store-machine.ts';

// These samples are stored data: every later version must read them. docs/internals/formats/store.md explains them.
const hex = (...parts: readonly string[]): Buffer => Buffer.from(parts.join('').replaceAll(' ', ''), 'hex');

/** Also an export. Table t has a = 1 and b = 2, and table u has é with an empty value. */
const snapshot = hex(
  '534253544f524501',
  '0000000aebc8800201740161023101620232',
  '00000006e71edf63017502c3a901',
  '00000000e71edf63',
);

const entry = hex(
  'b501 01 02 07 03', // marker, format, node 2, transaction 7, after 3 conflicts
  '02 0174 0161 0174 017a', // has read the keys a and z of t
  '02 0174 00 0162 01 0163', // has read the range from b to c of t,
  '0176 0170 00 00', // and the prefix p of v
  '11 73142daed2a1f6c66ecaeaae39771c86', // SHA-256 of 0231 00 0232 0162 00 00
  '02 0174 0161 0233 0175 02c3a9 00', // sets a of t to 3, and deletes é of u
);

function restored(): StoreMachine {
  const machine = new StoreMachine();
  machine.restore(snapshot);
  return machine;
}

const apply = (machine: StoreMachine, data: Uint8Array): Uint8Array =>
  machine.apply({ index: logIndex(1), term: term(1), data });
const contentOf = ({ tables }: StoreMachine) =>
  [...tables].map(([name, rows]) => [name, Object.fromEntries(rows.scan())]);

it('reads and writes the sample of a snapshot', () => {
  const machine = restored();
  expect(contentOf(machine)).toEqual([
    ['t', { a: '1', b: '2' }],
    ['u', { é: '' }],
  ]);
  expect(Buffer.concat([...machine.snapshot()])).toEqual(snapshot);
});

it('reads and writes the sample of an entry, which commits once and then conflicts', () => {
  expect(encodeEntry(decodeEntry(entry))).toEqual(entry);
  const machine = restored();
  expect([[...apply(machine, entry)], [...apply(machine, entry)]]).toEqual([[], [1]]);
  expect(contentOf(machine)).toEqual([['t', { a: '3', b: '2' }]]);
});

it.each([
  ['a changed row', { table: 't', key: 'a', value: '9' }, false],
  ['a row that was absent', { table: 't', key: 'z', value: '' }, false],
  ['a new row in a range', { table: 't', key: 'bb', value: '1' }, false],
  ['a deleted row in a range', { table: 't', key: 'b', value: undefined }, false],
  ['a new table with the prefix', { table: 'v', key: 'p1', value: '1' }, false],
  ['a row at the end of a range', { table: 't', key: 'c', value: '1' }, true],
  ['a row written with the same value', { table: 't', key: 'a', value: '1' }, true],
])('checks the sample after %s', (_, write, commits) => {
  const machine = restored();
  apply(
    machine,
    encodeEntry({ origin: 1, id: 1, conflicts: 0, reads: { keys: [], ranges: [] }, digest: '', writes: [write] }),
  );
  expect(isCommitted(apply(machine, entry))).toBe(commits);
});

it('hashes reads of several pieces as one sequence', () => {
  const value = 'x'.repeat(99_999);
  const rows = rowsOf(withWrites(noTables, [{ table: 't', key: 'a', value }]));
  const keys = ['a', 'z'].map((key) => ({ table: 't', key }));
  const expected = hash('sha256', Buffer.concat([hex('a08d06'), Buffer.from(value), hex('00')]), 'binary');
  expect(digestOf({ keys, ranges: [] }, rows)).toBe(expected.slice(0, 16));
});

it('refuses later formats and incomplete entries', () => {
  expect(() => apply(restored(), entry.with(2, 2))).toThrow('has format 2, and this node reads format 1');
  expect(() => restored().restore(snapshot.with(7, 2))).toThrow('has format 2, and this version reads format 1');
  for (let length = 3; length < entry.length; length++)
    expect(() => decodeEntry(entry.subarray(0, length))).toThrow('malformed');
});

it('writes a large table in small blocks, reads them in any pieces, and notices a missing block', () => {
  const writes = Array.from({ length: 3000 }, (_, key) => ({ table: 't', key: `${key}`, value: 'x'.repeat(key % 40) }));
  const pieces = [...snapshotPieces(withWrites(noTables, writes))];
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(17_000);
  const bytes = Buffer.concat(pieces);
  const decoder = new SnapshotDecoder();
  for (let at = 0; at < bytes.length; at += 7) decoder.add(bytes.subarray(at, at + 7));
  const rows = rowsOf(decoder.finish());
  expect(writes.filter(({ key, value }) => rows.get('t', key) !== value)).toEqual([]);
  for (const at of [1, pieces.length - 2])
    expect(() => restored().restore(Buffer.concat(pieces.toSpliced(at, 1)))).toThrow('damaged');
});
