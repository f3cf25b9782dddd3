import { ClientError } from '@streambus/client/parts';
import { type AccessRule, accessRuleKey, type MetadataState } from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import { copiedRulesKey, type MirrorDefinition } from '../definition/mirror-definition.ts';
import { copiedResources, type SourceCluster } from '../source/source-cluster.ts';
import { createRuleFilter, isMarkedAsCopy, markOf, maxRules } from './rule-copier.ts';
import { sourceMarks } from './source-marks.ts';

/** The first marks of a mirror, and what the operator has to check. */
export interface AdoptedRules {
  readonly marks: readonly string[];
  readonly warning: string;
}

/** Outside a failback, existing ACLs never follow the source. They are named, because that may not be intended. */
export function keepRules(definition: MirrorDefinition, state: MetadataState): AdoptedRules {
  const kept = definition.also.includes('acls') ? unmarkedRules(definition, state) : [];
  const names = nameSome(kept.map(describeRule));
  return { marks: [], warning: names && `existing ACLs stay even if the source lacks or deletes them: ${names}` };
}

/**
 * In a failback, the ACLs that both clusters have count as copies, so that later deletions are copied too. One that
 * only this cluster has may be its own, or deleted in the source since the failover, so it stays and is named.
 */
export async function adoptRules(
  definition: MirrorDefinition,
  source: SourceCluster,
  state: MetadataState,
): Promise<AdoptedRules> {
  if (!definition.also.includes('acls')) return keepRules(definition, state);
  let there: ReadonlySet<string>;
  try {
    there = new Set((await source.accessRules()).map(accessRuleKey));
  } catch (thrown) {
    if (!(thrown instanceof ClientError)) throw thrown;
    return keepRules(definition, state);
  }
  const here = unmarkedRules(definition, state);
  const { shared = [], own = [] } = Object.groupBy(here, (rule) => (there.has(accessRuleKey(rule)) ? 'shared' : 'own'));
  const marks = [...shared.slice(0, maxRules).map(markOf), ...sourceMarks(source.identity)];
  if (own.length === 0) return { marks, warning: '' };
  const names = nameSome(own.map(describeRule));
  return { marks, warning: `ACLs that the source lacks stay here; remove them if they were revoked there: ${names}` };
}

/** The ACLs of this cluster that the mirror could copy, but has not. */
function unmarkedRules(definition: MirrorDefinition, state: MetadataState): readonly AccessRule[] {
  const isCopied = createRuleFilter(definition, state);
  const marks = new Set(definition.settings.get(copiedRulesKey)?.split(','));
  return [...state.accessRules.values()].filter(
    (rule) => copiedResources.has(rule.resourceType) && isCopied(rule) && !isMarkedAsCopy(rule, marks),
  );
}

function describeRule({ permission, principal, operation, resourceType, resourceName }: AccessRule): string {
  return `${permission} ${principal} ${operation} on ${resourceType} ${resourceName}`;
}
