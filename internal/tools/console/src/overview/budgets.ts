import { describeBudgets } from '@streambus/broker-api';
import type { ResponseOf } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { Findings } from './findings.ts';

/** As in the alerts of deploy/prometheus. */
const fullFraction = 0.95;

/** A budget that is nearly full, or whose use is not known. */
export type TightBudget = ResponseOf<typeof describeBudgets>['budgets'][number] & { readonly broker: number };

/** Brokers of earlier versions report none. One that does not respond is reported with its disk. */
export async function readBudgets(cluster: ClusterClient, brokers: readonly number[]): Promise<readonly TightBudget[]> {
  const read = async (broker: number): Promise<readonly TightBudget[]> => {
    const response = await cluster.call({ broker }, describeBudgets, { name: null }).catch(fallbackTo(undefined));
    return response?.budgets.map((budget) => ({ ...budget, broker })) ?? [];
  };
  return (await Promise.all(brokers.map(read))).flat();
}

export function assessBudgets(findings: Findings, budgets: readonly TightBudget[]): void {
  for (const { broker, name, used, limit, largestUser, remedy } of budgets) {
    if (used < 0) {
      findings.addUnknown(`Budget ${name}`, `Broker ${broker} has not loaded all of its state.`);
      continue;
    }
    const user = largestUser === null ? '' : `The largest user is ${largestUser}. `;
    findings.add(used / limit > fullFraction ? 'critical' : 'warning', {
      summary: `The budget ${name} of broker ${broker} is ${Math.round((100 * used) / limit)}% full`,
      remedy: `${user}${remedy.charAt(0).toUpperCase()}${remedy.slice(1)}.`,
    });
  }
}
