import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { formatLine, type HistoryLine } from '../kafka/history-lines.ts';
import { formatChange, formatEntry, formatOrder } from './bank-records.ts';
import { checkBank } from './check-bank.ts';

const transfer = { from: 0, to: 4, amount: 10 };
const order = { teller: 0, offset: 0 };
const second = 1_000_000_000;

function read(atNs: number, partition: string, offset: number, value: string): HistoryLine {
  return { type: 'read', atNs, consumer: 'reader', group: 'reader', partition, offset, value };
}

const reads = [
  read(4 * second, 'accounts/0', 0, formatChange({ order, account: 0, delta: -10, balance: 990 })),
  read(4 * second, 'accounts/1', 0, formatChange({ order, account: 4, delta: 10, balance: 1010 })),
  read(9 * second, 'journal/0', 0, formatEntry({ order, transfer })),
];
const committed: HistoryLine = {
  type: 'sent',
  atNs: 2 * second,
  partition: 'orders/0',
  value: '0:0',
  outcome: 'acknowledged',
  offset: 0,
};

async function evaluate(given: {
  readonly final?: readonly HistoryLine[];
  readonly maxStandstillMs?: number;
  readonly outage?: number;
}) {
  await using directory = await makeTemporaryDirectory();
  const write = (name: string, lines: readonly HistoryLine[]): string => {
    const path = join(directory.path, name);
    writeFileSync(path, lines.map((line) => `${formatLine(line)}\n`).join(''));
    return path;
  };
  const final = given.final ?? [...reads, read(1, 'orders/0', 0, formatOrder(transfer))];
  return checkBank({
    tellers: [write('teller', [committed])],
    readers: [write('reader', reads)],
    final: write('final', final),
    maxStandstillMs: given.maxStandstillMs ?? 10_000,
    outageMs: () => given.outage ?? 0,
  });
}

it('a bank whose orders were carried out once has no findings', async () => {
  expect(await evaluate({})).toEqual({
    findings: [],
    tally: { transfers: { acknowledged: 1 }, 'records read': { 'by reader': 3 } },
    acknowledgedMs: [2000],
    figures: {
      'longest time from a commit to its reader': 'reader has read 0:0 in journal/0 7000 ms after its commit',
    },
  });
});

it('a reader that stands still for too long is a finding', async () => {
  const { findings } = await evaluate({ maxStandstillMs: 6000 });
  expect(findings).toEqual(['reader has read 0:0 in journal/0 7000 ms after its commit']);
  expect((await evaluate({ maxStandstillMs: 6000, outage: 1500 })).findings).toEqual([]);
});

it('transfers are found that are lost, or are not what was ordered', async () => {
  const other = formatOrder({ ...transfer, amount: 11 });
  expect((await evaluate({ final: [...reads, read(1, 'orders/0', 0, other)] })).findings).toEqual([
    'order 0:0 is 0:4:11, and the journal has 0:4:10',
    'account 0 has 990 in the end, and its orders make it 989',
    'account 4 has 1010 in the end, and its orders make it 1011',
  ]);
  expect((await evaluate({ final: [read(1, 'orders/0', 0, formatOrder(transfer))] })).findings).toContain(
    'transfer 0:0 was committed and is lost',
  );
});
