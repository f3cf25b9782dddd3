import type { RequestContext } from '@streambus/server';

/** The response to a change of topics that exceeds `controller_mutation_rate`. */
export const mutationRefusal = {
  error: 'THROTTLING_QUOTA_EXCEEDED',
  message:
    'the client creates and deletes more partitions than its quota controller_mutation_rate allows; repeat the request after throttleTimeMs',
} as const;

/**
 * Counts partitions that a request creates or deletes.
 *
 * @param refusableSince - the first version of the API that has the error of {@link mutationRefusal}; with older ones the client waits afterwards
 * @returns whether the change must be refused with {@link mutationRefusal}
 */
export function exceedsMutationQuota(
  { quotas, apiVersion }: Pick<RequestContext, 'quotas' | 'apiVersion'>,
  partitions: number,
  refusableSince: number,
): boolean {
  return quotas?.mutate(partitions, apiVersion >= refusableSince) === true;
}
