import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { checkHistories } from './check-histories.ts';
import { formatLine, type HistoryLine, parseLine, readLines } from './history-lines.ts';

const partition = 'orders/0';
const lines: readonly HistoryLine[] = [
  { type: 'sent', atNs: 5_000_000, partition, value: 'a:0', outcome: 'acknowledged', offset: 0 },
  { type: 'sent', atNs: 5_500_000, partition, value: 'b:0', outcome: 'acknowledged', offset: undefined },
  { type: 'sent', atNs: 6_000_000, partition, value: 'a:1', outcome: 'unknown' },
  { type: 'sent', atNs: 7_000_000, partition, value: 'a:2', outcome: 'rejected' },
  { type: 'assigned', atNs: 8, consumer: 'one', group: 'g', partitions: [partition, 'orders/1'] },
  { type: 'assigned', atNs: 8, consumer: 'two', group: 'g', partitions: [] },
  { type: 'read', atNs: 9, consumer: 'one', group: 'g', partition, offset: 0, value: 'a:0' },
  { type: 'committed', atNs: 10, group: 'g', partition, offset: 1 },
  { type: 'problem', atNs: 11, what: 'one cannot go on: it is tired' },
];

it('lines of histories are read as they were written', async () => {
  expect(lines.map((line) => parseLine(formatLine(line)))).toEqual(lines);
  await using directory = await makeTemporaryDirectory();
  const path = join(directory.path, 'history');
  // More than is read at once.
  const copies = Array.from({ length: 3000 }, () => lines).flat();
  writeFileSync(path, copies.map((line) => `${formatLine(line)}\n`).join(''));
  expect([...readLines(path)]).toEqual(copies);
  expect(() => parseLine('nonsense 1 2')).toThrow('this is no line of a history: nonsense 1 2');
});

it('histories are held against what is there in the end, if that is known', async () => {
  await using directory = await makeTemporaryDirectory();
  const [history, log] = [join(directory.path, 'history'), join(directory.path, 'log')];
  writeFileSync(history, lines.map((line) => `${formatLine(line)}\n`).join(''));
  writeFileSync(log, '');
  const checked = checkHistories([history], log, ['g']);
  expect(checked.tally).toEqual({
    'records sent': { acknowledged: 2, unknown: 1, rejected: 1 },
    'records read': { 'by g': 1 },
  });
  expect(checked.acknowledgedMs).toEqual([5, 5.5]);
  const kinds = checked.findings.map((finding) => finding.split(',')[0]);
  expect(kinds).toEqual(expect.arrayContaining(['one cannot go on: it is tired', 'lost-write', 'vanished-read']));
  expect(checkHistories([history], undefined, ['g']).findings).toEqual(['one cannot go on: it is tired']);
});
