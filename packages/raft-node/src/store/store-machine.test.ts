import { logIndex, term } from '@streambus/raft';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { encodeEntry } from './entry.ts';
import { sizeOf } from './size.ts';
import { isCommitted, StoreMachine } from './store-machine.ts';

function createMachine(heapLimitBytes = 2 ** 30) {
  const reports: string[] = [];
  const machine = new StoreMachine((_, message) => reports.push(message), heapLimitBytes);
  const apply = (data: Uint8Array): Uint8Array => machine.apply({ index: logIndex(5), term: term(1), data });
  const write = (table: string, key: string, value: string | undefined): Uint8Array => {
    const reads = { keys: [], ranges: [] };
    return apply(encodeEntry({ origin: 1, id: 1, conflicts: 0, reads, digest: '', writes: [{ table, key, value }] }));
  };
  const restoreFrom = (other: StoreMachine): void => machine.restore(Buffer.concat([...other.snapshot()]));
  return { machine, reports, apply, write, restoreFrom };
}

it('skips the entries of another state machine, and reports the first', () => {
  const [replaying, restored] = [createMachine(), createMachine()];
  replaying.write('t', 'a', '1');
  restored.restoreFrom(replaying.machine);
  for (const { machine, reports, apply, write } of [replaying, restored]) {
    for (const data of [Buffer.from('add one'), new Uint8Array()]) expect(isCommitted(apply(data))).toBe(false);
    expect(isCommitted(write('t', 'b', '2'))).toBe(true);
    expect([machine.skippedEntries, sizeOf(machine.tables).rows]).toEqual([2, 2]);
    expect(reports).toEqual([expect.stringContaining('entry 5 is not a transaction')]);
  }
});

it('has the same size after random writes as after restoring their result', () => {
  const random = createSeededRandom(1);
  const [written, restored] = [createMachine(), createMachine()];
  for (let left = 3000; left > 0; left--) {
    const value = random.below(3) === 0 ? undefined : 'x'.repeat(random.below(200));
    written.write(`t${random.below(2)}`, `${random.below(300)}`, value);
  }
  restored.restoreFrom(written.machine);
  const size = sizeOf(written.machine.tables);
  expect(size).toEqual(sizeOf(restored.machine.tables));
  expect(size.rows).toBe([...written.machine.tables].flatMap(([, rows]) => [...rows.scan()]).length);
});

it('warns once each time that the rows reach a quarter of the heap, and names the largest table', () => {
  const { machine, reports, write } = createMachine(40_000);
  write('small', 'a', 'x'.repeat(1000));
  write('large', 'a', 'x'.repeat(8000));
  expect(reports).toEqual([]);
  for (const length of [9500, 9600]) write('large', 'a', 'x'.repeat(length));
  expect(reports).toEqual([expect.stringMatching(/has 10508 bytes.*40000.*"large".*max-old-space-size/)]);
  for (const length of [500, 9500]) write('large', 'a', 'x'.repeat(length));
  expect(reports).toHaveLength(2);
  const restarted = createMachine(40_000);
  restarted.restoreFrom(machine);
  expect(restarted.reports).toHaveLength(1);
});
