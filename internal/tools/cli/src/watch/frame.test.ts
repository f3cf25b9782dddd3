import { expect, it } from 'vitest';
import { layOut } from './frame.ts';
import type { WatchReport } from './report.ts';

function report(brokers: number, topics: number, groups: number, problems: readonly string[] = []): WatchReport {
  const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);
  return {
    time: '2026-03-31T08:15:00.000Z',
    clusterId: 'vN0x4rX9',
    controller: 1,
    problems,
    partitions: topics * 6,
    recordsPerSecond: 1200,
    balance: null,
    brokers: numbers(brokers).map((id) => ({
      id,
      status: id === 5 ? 'fenced' : 'active',
      address: `broker-${id}.example:9092`,
      leaders: 10,
      replicas: 30,
      metadata: 'voter',
      recordsPerSecond: 400,
    })),
    topics: numbers(topics).map((id) => ({ topic: `topic-${id}`, recordsPerSecond: null })),
    groups: numbers(groups).map((id) => ({ group: `group-${id}`, state: 'Stable', lag: 100, lagPerSecond: -20 })),
  };
}

it('shows problems first, and something of everything, on 80 columns and 24 rows', () => {
  const lines = layOut(report(3, 100, 100, ['broker 3 is fenced']), undefined, { columns: 80, rows: 24 });
  expect(lines).toHaveLength(24);
  expect(lines.slice(0, 5)).toEqual([
    '08:15:00 UTC  controller 1  600 partitions  1200 records/s               q quits',
    '! broker 3 is fenced',
    '',
    'BROKER  STATUS  ADDRESS                LEADS  REPLICAS  METADATA  RECORDS/S',
    '1       active  broker-1.example:9092  10     30        voter     400',
  ]);
  expect(lines).toContain('RECORDS/S  TOPIC');
  expect(lines).toContain('100  -20/s  Stable  group-1');
  expect(lines.filter((line) => /^ {2}… \d+ more$/.test(line))).toHaveLength(2);
});

it('fits into any size', () => {
  const problems = Array.from({ length: 30 }, (_, index) => `problem ${index}`);
  for (const some of [report(1, 0, 0), report(3, 2, 1), report(40, 1000, 1000, problems)]) {
    for (const rows of [1, 2, 5, 9, 12, 24, 60]) {
      for (const columns of [1, 20, 80, 200]) {
        const lines = layOut(some, 'no broker responds', { columns, rows });
        expect(lines.length).toBeLessThanOrEqual(rows);
        expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
      }
    }
  }
});

it('lists brokers that are down before the others', () => {
  const lines = layOut(report(40, 0, 0), undefined, { columns: 80, rows: 12 });
  expect(lines[4]).toMatch(/^5 +fenced/);
});

it('shows control characters of names as text', () => {
  const { groups, ...rest } = report(1, 1, 0, ['\u001b[2J']);
  const hostile = { group: '\u001b[H\u009b2Ja\nb\u202e', state: 'Empty', lag: 1, lagPerSecond: null };
  const text = layOut({ ...rest, groups: [...groups, hostile] }, '\u001b]0;x\u0007', { columns: 80, rows: 24 }).join(
    '',
  );
  expect(text).not.toMatch(/[\p{Cc}\u202e]/u);
  expect(text).toContain('\\u001b[H\\u009b2Ja\\nb\\u202e');
});

it('says why partitions move, and always how to stop that', () => {
  const reason = 'broker 4 has 0 replicas, and its share is 120 because it has joined the cluster';
  const move = { topic: 'orders', partition: 1, from: [1, 2], to: [4, 2], reason, isUnderWay: true };
  const balance = { isEnabled: true, waitsFor: '', brokers: [], moves: [move] };
  const lineWith = (isEnabled: boolean, columns: number): string | undefined =>
    layOut({ ...report(3, 1, 1), balance: { ...balance, isEnabled } }, undefined, { columns, rows: 24 })[2];
  expect(lineWith(true, 80)).toBe('balancing is on; 1 partition moving: broker 4 has 0 replicas…  s stops balancing');
  expect(lineWith(true, 30)).toBe('balancing is on; 1 partition …');
  expect(lineWith(false, 80)).not.toContain('s stops');
});
