import { expect, it } from 'vitest';
import { Certifier } from './certifier.ts';
import { type AttemptId, lookupMarker, withCondition } from './condition.ts';
import { decodeEntry, encodeEntry, type StoreEntry } from './entry.ts';

const digest = 'd'.repeat(16);
const empty: StoreEntry = { origin: 1, id: 7, conflicts: 0, reads: { keys: [], ranges: [] }, digest: '', writes: [] };
const stamped = (entry: StoreEntry, session = 1) => Uint8Array.of(1, session, 1, 1, ...encodeEntry(entry));
const write = (table: string, session = 1) => stamped({ ...empty, writes: [{ table, key: 'k', value: '1' }] }, session);

function lookup(after: number, except: AttemptId[] = [], conflicts = 0): Uint8Array {
  const reads = { keys: [lookupMarker('t')], ranges: [] };
  return stamped(withCondition({ ...empty, conflicts, reads, digest }, { after, except }));
}

/** It follows the table from index 10 of term 1 on. */
function following(): Certifier {
  const certifier = new Certifier();
  certifier.review([lookup(9)], 1, 10);
  return certifier;
}

const last = (appended: readonly Uint8Array[]) => decodeEntry((appended.at(-1) as Uint8Array).subarray(4));
const own = [{ id: 7, conflicts: 0 }];

it.each<[string, boolean, Uint8Array[], number?, number?]>([
  ['a write that it has read', true, [write('t'), lookup(11)]],
  ['a write that it has not read', false, [write('t'), lookup(10)]],
  ['a write to another table', true, [write('u'), lookup(10)]],
  ['an excepted write', true, [write('t'), lookup(10, own)]],
  ['the same id in another session', false, [write('t', 2), write('t'), lookup(10, own)]],
  ['another attempt of an excepted transaction', false, [write('t'), lookup(10, [{ id: 7, conflicts: 1 }])]],
  ['entries before the table was followed', false, [lookup(8)]],
  ['entries of an earlier term', false, [lookup(9)], 2],
  ['an entry that was not reviewed', false, [lookup(10)], 1, 12],
  ['a forgotten write', false, [write('t', 2), ...Array(4096).fill(write('t')), lookup(10, own)]],
])('a condition after %s holds: %s', (_title, holds, proposals, term = 1, index = 11) => {
  expect(last(following().review(proposals, term, index)).digest).toBe(holds ? digest : '');
});

it('forgets proposals that the core has dropped', () => {
  const certifier = following();
  certifier.review([write('t')], 1, 11);
  expect(last(certifier.review([lookup(10)], 1, 11)).digest).toBe(digest);
});

it('claims the table as a range, which 0.3.0 understands, only after several conflicts', () => {
  const ranges = [3, 4].map((conflicts) => last(following().review([lookup(0, [], conflicts)], 1, 11)).reads.ranges);
  expect(ranges).toEqual([[], [{ table: 't', prefix: '', from: '', before: undefined }]]);
});

it('keeps the format of a condition', () => {
  expect(Buffer.from(lookup(300, own).subarray(4)).toString('hex')).toBe(
    `b50101010700010001740016${'64'.repeat(16)}ac0201070000`,
  );
});
