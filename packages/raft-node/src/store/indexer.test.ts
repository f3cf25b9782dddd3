import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { RaftNode } from '../api/raft-node.ts';
import { Indexer } from './indexer.ts';
import { noTables, rowsOf, withWrites } from './rows.ts';
import { snapshotPieces } from './snapshot.ts';
import { StoreMachine } from './store-machine.ts';
import { defineTable } from './table.ts';
import { createView } from './view.ts';

it('builds in several turns after a snapshot, and serves correct lookups meanwhile', async () => {
  let calls = 0;
  const counted = (row: number): number => {
    calls++;
    return row;
  };
  const table = defineTable<number>({ name: 't', indexes: { value: counted } });
  const [clock, machine] = [createManualClock(), new StoreMachine()];
  const indexer = new Indexer({ status: () => ({ phase: 'running' }) } as RaftNode, machine, clock, [table]);
  const view = createView(() => rowsOf(machine.tables), indexer.committed);
  const restore = (offset: number): void => {
    const writes = Array.from({ length: 1500 }, (_, at) => ({ table: 't', key: `${at}`, value: `${at + offset}` }));
    machine.restore(Buffer.concat([...snapshotPieces(withWrites(noTables, writes))]));
  };
  restore(0);
  const built = indexer.catchUp();
  expect(calls).toBeLessThan(1500);
  await clock.until(built as Promise<void>);
  expect(calls).toBe(1500);
  expect(view.list(table, { index: 'value', equals: 999 })).toEqual([{ key: '999', value: 999 }]);
  expect(calls).toBe(1501);
  expect(view.list(table, { index: 'value' }).map(({ value }) => value)).toEqual([...Array(1500).keys()]);
  restore(1);
  expect(indexer.catchUp()).toBeDefined();
  expect(view.list(table, { index: 'value', equals: 999 })).toEqual([{ key: '998', value: 999 }]);
});

it('warns during a build that outgrows the heap, and forgets the size of replaced indexes', async () => {
  const table = defineTable({ name: 't', indexes: { long: () => 'x'.repeat(100) } });
  const codes: string[] = [];
  const clock = createManualClock();
  const machine = new StoreMachine((_level, _message, { code }) => codes.push(code), 200_000);
  const indexer = new Indexer({ status: () => ({ phase: 'running' }) } as RaftNode, machine, clock, [table]);
  const writes = Array.from({ length: 1500 }, (_, at) => ({ table: 't', key: `${at}`, value: '0' }));
  machine.restore(Buffer.concat([...snapshotPieces(withWrites(noTables, writes))]));
  expect(codes).toEqual([]);
  const built = indexer.catchUp();
  expect(codes).toEqual(['SB_STORE_LARGE']);
  machine.restore(Buffer.concat([...snapshotPieces(noTables)]));
  await clock.until(built as Promise<void>);
  expect(machine.indexBytes).toBe(0);
});
