import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { isFinished, type RecordRun, RecordRuns, type RecordStatus, recordStates, untouched } from './record-runs.ts';

const seeds = seedRange(4);

const statuses: readonly RecordStatus[] = [
  { ...untouched, deliveryCount: 1 },
  { ...untouched, state: recordStates.accepted, isChanged: true },
  { ...untouched, state: recordStates.acquired, memberId: 'a', lockedUntilMs: 5, deliveryCount: 1, isChanged: true },
];

describe('runs of records', () => {
  it.each(seeds)('are equal to a list with an entry for each record (TEST_SEED=%i)', (seed) => {
    const random = createSeededRandom(seed);
    const runs = new RecordRuns(0);
    const stored = new Map<number, number>();
    const twin: RecordStatus[] = [];
    let firstOffset = 0;
    for (let step = 0; step < 400; step++) {
      const first = firstOffset + random.below(40);
      const last = first + random.below(12);
      const status = statuses[random.below(statuses.length)] ?? untouched;
      runs.set(first, last, status);
      for (let offset = firstOffset; offset <= last; offset++) {
        if (offset >= first) twin[offset] = status;
        else twin[offset] ??= untouched;
      }
      if (random.below(10) === 0) {
        for (const { firstOffset: from, lastOffset: to, deliveryState } of runs.takeChanges()) {
          for (let offset = from; offset <= to; offset++) stored.set(offset, deliveryState);
        }
        twin.forEach((one, offset) => {
          const expected = one.state === recordStates.acquired ? recordStates.available : one.state;
          if (one.isChanged && offset >= firstOffset) expect(stored.get(offset)).toBe(expected);
          twin[offset] = { ...one, isChanged: false };
        });
      }
      if (random.below(20) === 0) {
        firstOffset += random.below(10);
        runs.dropBefore(firstOffset);
      }
      const found = runs.between(firstOffset, runs.endOffset);
      expect(recordsOf(found)).toEqual(twin.slice(firstOffset));
      expect(found.every((run, index) => index === 0 || !isSame(run, found[index - 1]))).toBe(true);
      expect(runs.acquired).toBe(twin.slice(firstOffset).filter(({ state }) => state === recordStates.acquired).length);
      expect(runs.available + runs.acquired).toBe(twin.slice(firstOffset).filter((one) => !isFinished(one)).length);
    }
  });
});

function recordsOf(runs: readonly RecordRun[]): RecordStatus[] {
  return runs.flatMap(({ firstOffset, lastOffset, ...status }) =>
    Array.from({ length: lastOffset - firstOffset + 1 }, () => status),
  );
}

function isSame({ firstOffset, lastOffset, ...one }: RecordRun, other: RecordRun | undefined): boolean {
  return JSON.stringify(one) === JSON.stringify({ ...other, firstOffset: undefined, lastOffset: undefined });
}
