import { ClientError } from '@streambus/client/parts';
import { type AccessRule, accessRuleKey, type MetadataState } from '@streambus/metadata';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import { copiedResources, type SourceCluster } from '../source/source-cluster.ts';
import { nameSome } from '../topics/name-some.ts';
import { createRuleFilter, markOf, maxRules } from './rule-copier.ts';
import { sourceMarks } from './source-marks.ts';

/** The first marks of a mirror, and what the operator has to check. */
export interface AdoptedRules {
  readonly marks: readonly string[];
  readonly warning: string;
}

export const noAdoptedRules: AdoptedRules = { marks: [], warning: '' };

/**
 * In a failback, the ACLs that both clusters have count as copies, so that later deletions are copied too. One that
 * only this cluster has may be its own, or deleted in the source since the failover, so it stays and is named.
 */
export async function adoptRules(
  definition: MirrorDefinition,
  source: SourceCluster,
  state: MetadataState,
): Promise<AdoptedRules> {
  if (!definition.also.includes('acls')) return noAdoptedRules;
  let there: ReadonlySet<string>;
  try {
    there = new Set((await source.accessRules()).map(accessRuleKey));
  } catch (thrown) {
    if (!(thrown instanceof ClientError)) throw thrown;
    return { marks: [], warning: `existing ACLs stay even if the source deletes them: ${thrown.message}` };
  }
  const isCopied = createRuleFilter(definition, state);
  const here = [...state.accessRules.values()].filter(
    (rule) => copiedResources.has(rule.resourceType) && isCopied(rule),
  );
  const { shared = [], own = [] } = Object.groupBy(here, (rule) => (there.has(accessRuleKey(rule)) ? 'shared' : 'own'));
  const marks = [...shared.slice(0, maxRules).map(markOf), ...sourceMarks(source.identity)];
  if (own.length === 0) return { marks, warning: '' };
  const names = nameSome(own.map(describeRule));
  return { marks, warning: `ACLs that the source lacks stay here; remove them if they were revoked there: ${names}` };
}

function describeRule({ permission, principal, operation, resourceType, resourceName }: AccessRule): string {
  return `${permission} ${principal} ${operation} on ${resourceType} ${resourceName}`;
}
