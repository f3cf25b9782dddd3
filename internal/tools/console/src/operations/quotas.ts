import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { requireSuccess } from '../http/console-error.ts';
import type { Quota, QuotaChange } from '../schemas/access.ts';

/** The protocol's names for the parts of an entity. */
const entityTypes = { user: 'user', clientId: 'client-id', ip: 'ip' } as const;
const fields = Object.keys(entityTypes) as readonly (keyof typeof entityTypes)[];

/** Lists all quotas. @throws ConsoleError */
export async function listQuotas(cluster: ClusterClient): Promise<readonly Quota[]> {
  const answer = await cluster.call(apis.describeClientQuotas, { components: [], strict: false });
  requireSuccess(answer.errorCode, 'quotas', 'DescribeConfigs on the cluster', answer.errorMessage);
  const quotas = (answer.entries ?? []).map(({ entity, values }): Quota => {
    const names = entity.flatMap(({ entityType, entityName }) => {
      const field = fields.find((each) => entityTypes[each] === entityType);
      return field === undefined ? [] : [[field, entityName] as const];
    });
    return { ...Object.fromEntries(names), values: Object.fromEntries(values.map(({ key, value }) => [key, value])) };
  });
  return quotas.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
}

/** Changes the quotas of one entity. @throws ConsoleError */
export async function changeQuotas(cluster: ClusterClient, change: QuotaChange): Promise<void> {
  const entity = fields.flatMap((field) => {
    const entityName = change[field];
    return entityName === undefined ? [] : [{ entityType: entityTypes[field], entityName }];
  });
  const ops = Object.entries(change.values).map(([key, value]) => ({ key, value: value ?? 0, remove: value === null }));
  const request = { entries: [{ entity, ops }], validateOnly: false };
  const { entries } = await cluster.call(apis.alterClientQuotas, request);
  for (const { errorCode, errorMessage } of entries)
    requireSuccess(errorCode, 'quota', 'AlterConfigs on the cluster', errorMessage);
}
