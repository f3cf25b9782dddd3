import type { StateMachine } from '@streambus/raft-node';
import { startTestNode } from '@streambus/raft-node/testing';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { createMortalDisk } from '../src/testing/mortal-disk.ts';
import { createJournal, decode, encode } from './journal.ts';
import { recordWarnings } from './warnings.ts';

/** One directory, and a balance that outlives the nodes as a file would. */
function createPlace() {
  const [clock, disk] = [createManualClock(), createMemoryDisk()];
  const file = { balance: 100 };
  const machine: StateMachine = {
    apply: () => encode(`${++file.balance}`),
    snapshot: () => encode(`${file.balance}`),
    restore(bytes) {
      file.balance = Number(decode(bytes));
    },
  };
  const run = async (stateMachine: StateMachine, writes: number, end: 'stop' | 'crash' = 'stop'): Promise<void> => {
    const mortal = createMortalDisk(disk);
    await using test = await startTestNode(stateMachine, { clock, disk: mortal, storage: { directory: '/raft' } });
    for (let left = writes; left > 0; left--) await test.propose(encode('one'));
    if (end === 'stop') return;
    mortal.kill();
    disk.crash();
  };
  return { disk, file, machine, run };
}

it('a state that outlives a stop is not applied to twice, and the option is named', async () => {
  using warnings = recordWarnings();
  const { file, machine, run } = createPlace();
  for (const writes of [5, 0, 2, 0]) await run(machine, writes);
  expect(file.balance).toBe(107);
  expect(warnings.all).toEqual([expect.stringContaining('set isPersistent')]);
});

it('with isPersistent, neither is one that outlives a crash', async () => {
  using warnings = recordWarnings();
  const { file, machine, run } = createPlace();
  for (const writes of [5, 0, 2, 0]) await run({ ...machine, isPersistent: true }, writes, 'crash');
  expect([file.balance, warnings.all]).toEqual([107, []]);
});

it('with isPersistent, a node that has lost the initial state does not start', async () => {
  const { disk, file, machine, run } = createPlace();
  await run({ ...machine, isPersistent: true }, 5);
  await disk.remove('/raft/initial-state');
  await expect(run({ ...machine, isPersistent: true }, 0)).rejects.toThrow('/raft/initial-state is missing');
  expect(file.balance).toBe(105);
});

it('restore of a machine in memory is not called without a snapshot, also in a new version', async () => {
  const { run } = createPlace();
  const restore = vi.fn();
  await run({ ...createJournal(), restore }, 3);
  await run({ ...createJournal(), restore }, 1);
  const withAnotherFormat = () => ({ ...createJournal(), snapshot: () => encode('version 2'), restore });
  await run(withAnotherFormat(), 0);
  await run(withAnotherFormat(), 0);
  expect(restore).not.toHaveBeenCalled();
});

it('a machine whose snapshot and restore are not written yet restarts', async () => {
  const { run } = createPlace();
  const missing = (): never => {
    throw new Error('not implemented');
  };
  const journal = createJournal();
  await run({ apply: createJournal().apply, snapshot: missing, restore: missing }, 2);
  await run({ apply: journal.apply, snapshot: missing, restore: missing }, 1);
  expect(journal.entries).toHaveLength(3);
});
