import { budgetOf } from '@streambus/coordinator/internal';
import type { MetadataState } from '@streambus/metadata';
import { maxSecurityEntries } from '@streambus/metadata/internal';
import { clusterResource } from '@streambus/security';
import { type Budget, findLargestUser, type ServiceContext } from '@streambus/service';

/** The budgets that belong to no service. */
export function kernelBudgets({ coordinator, transactions, store }: ServiceContext): readonly Budget[] {
  return [
    {
      name: 'groups',
      remedy: 'delete unused groups with "streambus groups delete", or raise memory.max.bytes',
      userType: 'group',
      ...measure(coordinator),
    },
    {
      name: 'transactional_ids',
      remedy: 'reuse transactional ids, and lower transactional.id.expiration.ms or raise memory.max.bytes',
      userType: 'transactionalId',
      ...measure(transactions),
    },
    securityBudget(store.state),
  ];
}

function measure(coordinator: object): Pick<Budget, 'unit' | 'limit' | 'used' | 'largestUser'> {
  const budget = budgetOf(coordinator);
  return { unit: 'bytes', limit: budget.limit, used: budget.used, largestUser: () => budget.largestUser() };
}

/** Each kind of entry has the whole limit, so the most numerous kind stands for all. */
function securityBudget(state: MetadataState): Budget {
  const largest = findLargestUser([
    ['ACLs', state.accessRules.size],
    ['users', state.scramCredentials.size],
    ['client quotas', state.clientQuotas.size],
    ['delegation tokens', state.delegationTokens.size],
  ]);
  return {
    name: 'security_entries',
    unit: 'entries',
    limit: maxSecurityEntries(state),
    used: largest?.used ?? 0,
    remedy: 'delete entries of that kind; prefixed ACLs and default quotas replace many single ones',
    userType: 'cluster',
    largestUser: () => largest && { ...largest, resourceName: clusterResource },
  };
}
