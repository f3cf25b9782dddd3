import { describeBudgets } from '@streambus/broker-api';
import { errorCode, type ResponseInputOf } from '@streambus/kafka';
import { clusterResource, type ResourceType } from '@streambus/security';
import { defineApi, definePeerApi, type ServiceContext, type ServiceDefinition } from '@streambus/service';
import { every } from '@streambus/service/tasks';
import { budgetMetrics } from './budget-metrics.ts';
import { BudgetWatch, thresholds } from './budget-watch.ts';
import { kernelBudgets } from './kernel-budgets.ts';

const checkEveryMs = 5000;

type AllBudgets = Pick<ServiceContext, 'allBudgets'>;

/** Announces the budgets of the kernel and of all services: in the log, in metrics, and to `cluster status`. */
export const budgets: ServiceDefinition<AllBudgets> = {
  name: 'budgets',
  isNeeded: () => true,
  start(context) {
    const watch = new BudgetWatch(context.logger);
    const check = (): void => {
      for (const budget of context.allBudgets()) watch.check(budget);
    };
    context.onStop(every(context, checkEveryMs, 'check the budgets', check));
    return context;
  },
  apis: [
    defineApi({
      api: describeBudgets,
      permissions: [
        'describe cluster',
        'describe topic',
        'describe group',
        'describe transactionalId',
        'describe subject',
      ],
      handle({ name }, { allows, client: { principal, remoteAddress }, context }) {
        if (!allows('describe', 'cluster', clusterResource))
          return { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), budgets: [] };
        // A hidden name is not a denial for the audit log, so the request's own client is not passed.
        return describe(context, name, (type, resource) =>
          context.authorizer.allows({ principal, remoteAddress }, 'describe', type, resource),
        );
      },
    }),
  ],
  peerApis: [
    definePeerApi(describeBudgets, (all: AllBudgets) => ({
      api: describeBudgets,
      handle: async (_from, { name }) => describe(all, name, () => true),
    })),
  ],
  budgets: ({ context }) => kernelBudgets(context),
  metrics: (all) => budgetMetrics(all?.allBudgets() ?? []),
};

function describe(
  all: AllBudgets,
  wanted: string | null,
  mayDescribe: (type: ResourceType, name: string) => boolean,
): ResponseInputOf<typeof describeBudgets> {
  const reported = all
    .allBudgets()
    .filter(({ name, used, limit }) =>
      wanted === null ? used === undefined || used / limit > thresholds.nearlyFull : name === wanted,
    );
  return {
    errorCode: errorCode('NONE'),
    budgets: reported.map(({ name, used = -1, limit, remedy, userType, largestUser }) => {
      const user = largestUser();
      const isNamed = user !== undefined && mayDescribe(userType, user.resourceName ?? user.name);
      const wholeLimit = Math.min(Number.MAX_SAFE_INTEGER, Math.floor(limit));
      return { name, used, limit: wholeLimit, largestUser: isNamed ? user.name : null, remedy };
    }),
  };
}
