import { expect, it } from 'vitest';
import { checkDeletedKeys, type Reading } from '../src/product/model/check-reading.ts';
import type { Ledger, Topic } from '../src/product/model/ledger.ts';

const now = { us: 1, wallMs: 1 };
/** A value, its tombstone and a later value of one key, and then another key. */
const written = [
  ['r1', 'k'],
  ['-k', 'k'],
  ['r2', 'k'],
  ['r3', 'other'],
].map(([id = '', key], offset) => ({ id, key, offset, partition: 0, stored: now }));

function check(...offsets: readonly number[]): void {
  const topic = { records: new Map(written.map((record) => [record.id, record])), strays: new Map() };
  const visible = written
    .filter(({ offset }) => offsets.includes(offset))
    .map(({ id, key, offset }) => ({ key, value: `${id} `, offset }));
  const reading = { label: 't-0', partition: 0, endOffset: written.length, visible, hidden: [] };
  checkDeletedKeys({ now } as Ledger, topic as unknown as Topic, reading as unknown as Reading);
}

it('a value without its tombstone is a violation only if the key has no later value', () => {
  expect(() => check(0, 3)).toThrow('whose key was deleted at 1');
  expect(() => check(0, 2, 3)).not.toThrow();
});
