import { expect, it } from 'vitest';
import { CliError } from '../base/errors.ts';
import { requireHealthy } from '../commands/cluster/check-health.ts';
import { findTightBudgets } from './budgets.ts';
import { readDisks } from './disks.ts';

const brokers = [{ id: 1, status: 'active' }] as const;

async function check(call: () => Promise<object>): Promise<void> {
  const { disks, unknown: unknownDisks } = await readDisks({ call } as never, brokers);
  const { budgets, unknown: unknownBudgets } = await findTightBudgets({ call } as never, brokers);
  const cluster = { brokers, offline: 0, underReplicated: 0, lostReplicas: [], listenerProblem: null };
  requireHealthy({ ...cluster, disks, budgets, unknownDisks, unknownBudgets } as never);
}

it('--check fails when disks or budgets are unknown', async () => {
  await expect(check(() => Promise.reject(new CliError('CLI_FAILED', 'no response')))).rejects.toThrow(
    'broker 1 has not reported its disk; broker 1 has not reported its budgets',
  );
  await expect(check(async () => ({ isMeasured: true, disks: [], budgets: [] }))).rejects.toThrow(/its disk$/);
});

it('--check passes for a broker without a disk', async () => {
  await expect(check(async () => ({ isMeasured: false, disks: [], budgets: [] }))).resolves.toBeUndefined();
});
