import {
  apis,
  type CreateAclsRequest,
  type DeleteAclsResponseInput,
  type DescribeAclsResponseInput,
} from '@streambus/kafka';
import {
  type AccessRule,
  accessRuleProblem,
  type ChangeAccessRulesCommand,
  MetadataError,
  maxSecurityChanges,
} from '@streambus/metadata';
import { mapInTurns, runInTurns } from '@streambus/runtime';
import { type AccessClient, clusterResource, parsePrincipal, parseSubnet, registryResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import { operationCodes, patternCodes, permissionCodes, resourceTypeCodes } from '../responses/acl-codes.ts';
import { type Failure, failure, success } from '../responses/failure.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import type { BrokerServices } from '../services/services.ts';
import { knowsRegistryAcls, matcherOf, type RuleMatcher, selectRules } from './acl-filter.ts';

type AclServices = Pick<BrokerServices, 'authorizer' | 'clock' | 'store'>;

const unthrottled = { throttleTimeMs: 0 } as const;

/** Lists ACLs, by resource. */
export function describeAclsHandler(services: AclServices): Handler<typeof apis.describeAcls> {
  return {
    api: apis.describeAcls,
    async handle(filter, context) {
      const matches = refusalOf(services, context, 'describe') ?? matcherOf(filter, knowsRegistryAcls(context));
      if (typeof matches !== 'function') return { ...unthrottled, ...matches, resources: [] };
      const resources = await runInTurns(services.clock, describedResources(services, matches));
      return { ...unthrottled, ...success, resources };
    },
  };
}

/** Creates ACLs. An ACL that already exists is not an error. */
export function createAclsHandler(services: AclServices): Handler<typeof apis.createAcls> {
  return {
    api: apis.createAcls,
    async handle({ creations }, context) {
      const refusal = refusalOf(services, context, 'alter');
      if (refusal !== undefined) return { ...unthrottled, results: creations.map(() => refusal) };
      const wanted = await mapInTurns(services.clock, creations, ruleOf);
      const rules = wanted.flatMap((rule) => (isFailure(rule) ? [] : [rule]));
      const failures = await changeRules(services, rules, (add) => ({ add, remove: [] }));
      const results = wanted.map((rule) => (isFailure(rule) ? rule : (failures.get(rule) ?? success)));
      return { ...unthrottled, results };
    },
  };
}

/** The response lists an ACL for each filter that matches it. */
const maxRepeatedMatches = 10_000;

/** Deletes the ACLs that match filters, and lists them for each filter. */
export function deleteAclsHandler(services: AclServices): Handler<typeof apis.deleteAcls> {
  return {
    api: apis.deleteAcls,
    async handle({ filters }, context) {
      const refusal = refusalOf(services, context, 'alter');
      if (refusal !== undefined) {
        return { ...unthrottled, filterResults: filters.map(() => ({ ...refusal, matchingAcls: [] })) };
      }
      // Rules that were just created on another broker are deleted too.
      const { accessRules } = await services.store.read({ barrier: true });
      let matchesLeft = accessRules.size + maxRepeatedMatches;
      const found = await mapInTurns(services.clock, filters, (filter) => {
        if (matchesLeft < 0)
          return failure(
            'INVALID_REQUEST',
            `earlier filters match the same ACLs more than ${maxRepeatedMatches} times`,
          );
        const matching = selectRules(accessRules, filter, knowsRegistryAcls(context));
        if (!isFailure(matching)) matchesLeft -= matching.length;
        return matching;
      });
      const rules = [...new Set(found.flatMap((matching) => (isFailure(matching) ? [] : matching)))];
      const failures = await changeRules(services, rules, (remove) => ({ add: [], remove }));
      const deleted = new Map<AccessRule, DeletedAcl>();
      await mapInTurns(services.clock, rules, (rule) => {
        deleted.set(rule, deletedAcl(rule, failures.get(rule) ?? success));
      });
      const filterResults = await mapInTurns(services.clock, found, (matching) =>
        isFailure(matching)
          ? { ...matching, matchingAcls: [] }
          : { ...success, matchingAcls: matching.flatMap((rule) => deleted.get(rule) ?? []) },
      );
      return { ...unthrottled, filterResults };
    },
  };
}

/** Why the client may not read or change ACLs; undefined if it may. */
function refusalOf(
  { authorizer }: AclServices,
  client: AccessClient,
  operation: 'alter' | 'describe',
): Failure | undefined {
  if (!authorizer.isEnabled) {
    return failure('SECURITY_DISABLED', 'this broker has no authorizer: every client may do everything');
  }
  return authorizer.allows(client, operation, 'cluster', clusterResource)
    ? undefined
    : failure('CLUSTER_AUTHORIZATION_FAILED', `managing ACLs needs the ${operation} permission on the cluster`);
}

function isFailure<Value extends object>(value: Value | Failure): value is Failure {
  return 'errorCode' in value;
}

type DescribedResource = DescribeAclsResponseInput['resources'][number];

const rulesPerStep = 1_000;

/** The ACLs of one resource are adjacent in the metadata. */
function* describedResources({ store }: AclServices, matches: RuleMatcher): Generator<void, DescribedResource[]> {
  const resources: (DescribedResource & { readonly acls: DescribedResource['acls'][number][] })[] = [];
  let last: AccessRule | undefined;
  let count = 0;
  for (const rule of store.state.accessRules.values()) {
    count += 1;
    if (count % rulesPerStep === 0) yield;
    if (!matches(rule)) continue;
    const { resourceType, resourceName, pattern, principal, host, operation, permission } = rule;
    if (last?.resourceType !== resourceType || last.resourceName !== resourceName || last.pattern !== pattern) {
      resources.push({
        resourceType: resourceTypeCodes.codeOf(resourceType),
        resourceName,
        patternType: patternCodes.codeOf(pattern),
        acls: [],
      });
    }
    last = rule;
    resources.at(-1)?.acls.push({
      principal,
      host,
      operation: operationCodes.codeOf(operation),
      permissionType: permissionCodes.codeOf(permission),
    });
  }
  return resources;
}

type DeletedAcl = DeleteAclsResponseInput['filterResults'][number]['matchingAcls'][number];

function deletedAcl(rule: AccessRule, result: Failure | typeof success): DeletedAcl {
  const { resourceType, resourceName, pattern, principal, host, operation, permission } = rule;
  return {
    ...result,
    resourceType: resourceTypeCodes.codeOf(resourceType),
    resourceName,
    patternType: patternCodes.codeOf(pattern),
    principal,
    host,
    operation: operationCodes.codeOf(operation),
    permissionType: permissionCodes.codeOf(permission),
  };
}

/** The requested rule, or why it is invalid. Kafka accepts host names, and operations that the resource does not have. */
function ruleOf(creation: CreateAclsRequest['creations'][number]): AccessRule | Failure {
  const { resourceName, principal, host } = creation;
  const resourceType = resourceTypeCodes.nameOf(creation.resourceType);
  const pattern = patternCodes.nameOf(creation.resourcePatternType);
  const operation = operationCodes.nameOf(creation.operation);
  const permission = permissionCodes.nameOf(creation.permissionType);
  const invalid = (problem: string): Failure => failure('INVALID_REQUEST', problem);
  if (resourceType === undefined) return invalid(`there is no resource type ${creation.resourceType} for ACLs`);
  if (pattern === undefined || pattern === 'match') {
    return invalid(
      `the pattern type of an ACL is ${creation.resourcePatternType}; it must be 3 (literal) or 4 (prefixed)`,
    );
  }
  if (operation === undefined) return invalid(`there is no operation ${creation.operation} for ACLs`);
  if (permission === undefined) {
    return invalid(`the permission type of an ACL is ${creation.permissionType}; it must be 2 (deny) or 3 (allow)`);
  }
  if (resourceType === 'cluster' && resourceName !== clusterResource) {
    return invalid(
      `the cluster has the name ${JSON.stringify(resourceName.slice(0, 100))}; its only name is ${clusterResource}`,
    );
  }
  if (resourceType === 'registry' && resourceName !== registryResource) {
    return invalid(
      `the schema registry has the name ${JSON.stringify(resourceName.slice(0, 100))}; its only name is ${registryResource}`,
    );
  }
  if (parsePrincipal(principal) === undefined) {
    return invalid(`the principal ${JSON.stringify(principal.slice(0, 100))} has no type; write User:alice`);
  }
  if (host.includes('/') && parseSubnet(host) === undefined) {
    return invalid(`the host ${JSON.stringify(host.slice(0, 100))} is not a subnet, such as 10.0.0.0/8 or fd00::/8`);
  }
  const rule: AccessRule = { resourceType, pattern, resourceName, principal, host, operation, permission };
  const problem = accessRuleProblem(rule);
  return problem === undefined ? rule : invalid(problem);
}

/** Adds or removes rules, many in one log entry. Returns the failures by rule. */
async function changeRules(
  { store }: AclServices,
  rules: readonly AccessRule[],
  changeOf: (some: readonly AccessRule[]) => Omit<ChangeAccessRulesCommand, 'kind'>,
): Promise<ReadonlyMap<AccessRule, Failure>> {
  const failures = new Map<AccessRule, Failure>();
  for (let from = 0; from < rules.length; from += maxSecurityChanges) {
    const some = rules.slice(from, from + maxSecurityChanges);
    try {
      await store.changeAccessRules(changeOf(some));
    } catch (thrown) {
      if (!(thrown instanceof MetadataError)) throw thrown;
      const failed = failure(metadataErrorName(thrown), thrown.message);
      for (const rule of some) failures.set(rule, failed);
    }
  }
  return failures;
}
