import { type AccessRule, accessRuleKey, type SortedMap } from '@streambus/metadata';
import type { RequestContext } from '@streambus/server';
import {
  anyCode,
  type Codes,
  isOfRegistry,
  operationCodes,
  patternCodes,
  permissionCodes,
  resourceTypeCodes,
} from '../responses/acl-codes.ts';
import { type Failure, failure } from '../responses/failure.ts';

/** The fields of a filter in DescribeAcls and DeleteAcls. `null` matches everything. */
export interface AclFilter {
  readonly resourceTypeFilter: number;
  readonly resourceNameFilter: string | null;
  readonly patternTypeFilter: number;
  readonly principalFilter: string | null;
  readonly hostFilter: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

/**
 * Whether a client knows the resource types of the schema registry. The CLI and the console are recognized by their
 * client ids, and `@streambus/client`, whose id the application chooses, by its software name (KIP-511).
 */
export function knowsRegistryAcls({ clientId, software }: Pick<RequestContext, 'clientId' | 'software'>): boolean {
  return clientId.startsWith('streambus-') || software.name === 'streambus-client';
}

/** Whether a filter selects a rule. */
export type RuleMatcher = (rule: AccessRule) => boolean;

/**
 * Returns the error of an invalid filter.
 *
 * @param knowsRegistry - whether the resource type `any` includes those of the schema registry. Kafka's tools fail on
 *   types that they do not know.
 */
export function matcherOf(filter: AclFilter, knowsRegistry = false): RuleMatcher | Failure {
  const { resourceNameFilter: name, principalFilter: principal, hostFilter: host } = filter;
  const resourceType = filterOf('resource type', resourceTypeCodes, filter.resourceTypeFilter);
  const pattern = filterOf('pattern type', patternCodes, filter.patternTypeFilter);
  const operation = filterOf('operation', operationCodes, filter.operation);
  const permission = filterOf('permission type', permissionCodes, filter.permissionType);
  for (const { problem } of [resourceType, pattern, operation, permission]) {
    if (problem !== undefined) return failure('INVALID_REQUEST', problem);
  }
  return (rule) =>
    (resourceType.name ?? rule.resourceType) === rule.resourceType &&
    (resourceType.name !== undefined || knowsRegistry || !isOfRegistry(rule.resourceType)) &&
    isPatternMatched(pattern.name, name, rule) &&
    (principal ?? rule.principal) === rule.principal &&
    (host ?? rule.host) === rule.host &&
    (operation.name ?? rule.operation) === rule.operation &&
    (permission.name ?? rule.permission) === rule.permission;
}

/** The rules that a filter selects, or the error of an invalid filter. */
export function selectRules(
  rules: SortedMap<string, AccessRule>,
  filter: AclFilter,
  knowsRegistry = false,
): readonly AccessRule[] | Failure {
  const matches = matcherOf(filter, knowsRegistry);
  if (typeof matches !== 'function') return matches;
  const exact = exactRule(filter);
  if (exact === undefined) return [...rules.values()].filter(matches);
  const found = rules.get(accessRuleKey(exact));
  return found === undefined ? [] : [found];
}

/** The single ACL that an exact filter selects. A fast path for tools that send thousands of such filters. */
function exactRule(filter: AclFilter): AccessRule | undefined {
  const { resourceNameFilter: resourceName, principalFilter: principal, hostFilter: host } = filter;
  const resourceType = resourceTypeCodes.nameOf(filter.resourceTypeFilter);
  const pattern = patternCodes.nameOf(filter.patternTypeFilter);
  const operation = operationCodes.nameOf(filter.operation);
  const permission = permissionCodes.nameOf(filter.permissionType);
  if (resourceName === null || principal === null || host === null || pattern === 'match') return undefined;
  if (resourceType === undefined || pattern === undefined || operation === undefined || permission === undefined) {
    return undefined;
  }
  return { resourceType, pattern, resourceName, principal, host, operation, permission };
}

/** A filter without a name matches everything. */
interface PartFilter<Name> {
  readonly name?: Name;
  readonly problem?: string;
}

function filterOf<Name extends string>(what: string, codes: Codes<Name>, code: number): PartFilter<Name> {
  if (code === anyCode) return {};
  const name = codes.nameOf(code);
  return name === undefined ? { problem: `the ${what} of a filter is ${code}, which does not exist` } : { name };
}

function isPatternMatched(
  wanted: AccessRule['pattern'] | 'match' | undefined,
  name: string | null,
  { pattern, resourceName }: AccessRule,
): boolean {
  if (wanted !== 'match') {
    return (wanted ?? pattern) === pattern && (name ?? resourceName) === resourceName;
  }
  if (name === null || name === resourceName) return true;
  return pattern === 'prefixed' ? name.startsWith(resourceName) : resourceName === '*';
}
