import type { CheckedBatch } from '@streambus/replication';
import { expect, it } from 'vitest';
import type { Replacement } from './produce-hooks.ts';
import { RequestBudget } from './request-budget.ts';

function jobs(recordCount: number, hasIds: boolean): Replacement {
  return {
    kind: 'replaced',
    batch: { kind: 'checked', recordCount } as CheckedBatch,
    around: {},
    onAppended() {},
    beforeAcknowledge: async () => undefined,
    ...(hasIds && { duplicatesAt: () => [] }),
  };
}

it('refuses the batches whose duplicates might not fit into the response', () => {
  const budget = new RequestBudget();
  const batches = [jobs(1_000_001, true), jobs(600_000, true), jobs(600_000, true), jobs(400_000, true)];
  expect(batches.map((batch) => budget.reserveDuplicates(batch)?.code)).toEqual([
    'MESSAGE_TOO_LARGE',
    undefined,
    'NOT_ENOUGH_REPLICAS',
    undefined,
  ]);
  expect(budget.reserveDuplicates(jobs(2_000_000, false))).toBeUndefined();
});

it('works on four batches at a time', async () => {
  const budget = new RequestBudget();
  const started: (() => void)[] = [];
  for (let index = 0; index < 6; index++)
    void budget.schedule(() => new Promise<void>((resolve) => started.push(resolve)));
  expect(started).toHaveLength(4);
  started[0]?.();
  await expect.poll(() => started.length).toBe(5);
});
