import { expect, it } from 'vitest';
import { becomesIdle, describeMachine } from '../machine.ts';
import { Recorder } from './recorder.ts';
import { formatRounds, readRow, renderSlower, renderTable } from './render.ts';
import type { PartResult, Results } from './results.ts';

function partWith(comparisons: PartResult['comparisons']): PartResult {
  return { commit: '', startedAt: '', isComplete: false, versions: {}, warmUps: {}, comparisons };
}

function resultsWith(ours: readonly number[], theirs: readonly number[]): Results {
  const roundOf = (value: number) => ({ perSecond: value, p99Ms: value });
  const part = partWith({ load: { streambus: ours.map(roundOf), other: theirs.map(roundOf) } });
  return { isQuick: false, machine: describeMachine(), parts: { part } };
}

const table = {
  title: 'Load',
  peer: { system: 'other', heading: 'other' },
  rows: [
    { label: 'produce, records/s', comparison: 'load', figure: 'perSecond' },
    { label: 'latency, ms', comparison: 'load', figure: 'p99Ms' },
  ],
};

it('a figure has two significant digits and its range', () => {
  expect(formatRounds([2_487_366, 996, 12_345])).toBe('12,000 (1,000–2,500,000)');
  expect(formatRounds([0.5])).toBe('0.50');
  expect(formatRounds([])).toBe('not measured');
});

it("a ratio is the median of the rounds' ratios", () => {
  expect(renderTable(resultsWith([10, 20, 90], [2, 40, 30]), table)).toContain('| 3.0 (0.50–5.0) |');
});

it('a lower rate and a higher latency count as slower', () => {
  expect(renderSlower(resultsWith([1], [2]), [table])).toBe('- **Load**, produce: 0.50 times the rate.');
  expect(renderSlower(resultsWith([2], [1]), [table])).toBe('- **Load**, latency: 2.0 times as long.');
});

it('a ratio that is shown as 1.0 does not count as slower', () => {
  expect(renderSlower(resultsWith([1.001], [1]), [table])).not.toContain('Load');
});

it('of several setups of a peer, the best is compared', () => {
  const roundsOf = (value: number) => [{ perSecond: value, p99Ms: value }];
  const part = partWith({ load: { streambus: roundsOf(4), low: roundsOf(2), high: roundsOf(8) } });
  const results = { ...resultsWith([], []), parts: { part } };
  const ratiosOf = (peer: string[]) => table.rows.map((row) => readRow(results, { ...row, peer }).ratios);
  expect(ratiosOf(['low', 'high'])).toEqual([[0.5], [2]]);
  expect(ratiosOf(['low', 'missing'])).toEqual([[], []]);
});

it('rounds alternate, and a failure keeps the whole rounds before it', async () => {
  const part = partWith({});
  let saved = {};
  const recorder = new Recorder(part, false, () => {
    saved = structuredClone(part.comparisons);
  });
  let turn = 0;
  const comparing = recorder.compare('load', 5, [{ name: 'a' }, { name: 'b' }], async () => {
    if (++turn === 6) throw new Error('b has crashed');
    return { turn };
  });
  await expect(comparing).rejects.toThrow('b has crashed');
  expect(saved).toEqual({ load: { a: [{ turn: 1 }, { turn: 4 }], b: [{ turn: 2 }, { turn: 3 }] } });
});

it('a machine is refused only if it stays busy', async () => {
  const busyCores = [2, 1];
  expect(await becomesIdle(3, async () => busyCores.shift() ?? 0.05)).toBe(true);
  expect(await becomesIdle(3, async () => 0.5)).toBe(false);
});
