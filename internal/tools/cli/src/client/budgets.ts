import { describeBudgets } from '@streambus/broker-api';
import { formatStatusWarning } from '../output/status-warning.ts';
import type { BrokerDescription } from './described-cluster.ts';
import { ignoreRefusal } from './known-brokers.ts';
import type { CommandTransport } from './transport.ts';

/** A budget that is nearly full, or whose use is not known. */
export interface BudgetDescription {
  readonly broker: number;
  readonly name: string;
  /** Null while some of the state is not loaded. */
  readonly used: number | null;
  readonly limit: number;
  /** Null if the client may not describe it. */
  readonly largestUser: string | null;
  readonly remedy: string;
}

/**
 * Asks the running brokers for their budgets that need attention.
 *
 * @returns those budgets, and the brokers that did not respond, such as those of earlier versions
 */
export async function findTightBudgets(
  transport: CommandTransport,
  brokers: readonly Pick<BrokerDescription, 'id' | 'status'>[],
): Promise<{ readonly budgets: readonly BudgetDescription[]; readonly unknown: readonly number[] }> {
  const read = async (broker: number): Promise<readonly BudgetDescription[] | undefined> => {
    const response = await transport.call({ broker }, describeBudgets, { name: null }).catch(ignoreRefusal);
    return response?.budgets.map((budget) => ({ broker, ...budget, used: budget.used < 0 ? null : budget.used }));
  };
  const running = brokers.filter(({ status }) => status === 'active' || status === 'draining');
  const found = await Promise.all(running.map(({ id }) => read(id)));
  return {
    budgets: found.flatMap((budgets) => budgets ?? []),
    unknown: running.filter((_, index) => found[index] === undefined).map(({ id }) => id),
  };
}

/** One line for each budget that is nearly full. State is loaded after every change of leaders, which is no warning. */
export function formatBudgets(budgets: readonly BudgetDescription[]): string {
  const lines = budgets.flatMap(({ broker, name, used, limit, largestUser, remedy }) => {
    if (used === null) return [];
    const user = largestUser === null ? '' : `, and the largest user is ${largestUser}`;
    return formatStatusWarning(
      `the budget ${name} of broker ${broker} is at ${Math.round((100 * used) / limit)} % of its limit${user}: ${remedy}`,
      'SB_BUDGET_NEARLY_FULL',
    );
  });
  return lines.join('');
}
