import { type ClusterLink, protocolError } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  ResourcePatternTypes,
} from '../constants/constants.ts';
import { protocolErrorOf } from '../errors/convert-error.ts';
import type { AclEntry, AclFilter, Admin, MatchingAcl } from './admin-types.ts';
import { askController } from './ask-controller.ts';
import { checkList, checkMember, checkText } from './check.ts';

/** Validates the enum fields that ACL entries and filters share. @throws KafkaJSNonRetriableError */
function checkKinds(rule: Omit<AclEntry | AclFilter, 'resourceName' | 'principal' | 'host'>): void {
  checkMember(rule.operation, AclOperationTypes, 'operation type');
  checkMember(rule.resourcePatternType, ResourcePatternTypes, 'resource pattern type');
  checkMember(rule.permissionType, AclPermissionTypes, 'permission type');
  checkMember(rule.resourceType, AclResourceTypes, 'resource type');
}

/** @throws KafkaJSNonRetriableError */
function toFilter(filter: AclFilter) {
  const { principal, host, resourceName } = filter;
  for (const [what, text] of Object.entries({ principal, host, resourceName }))
    if (text !== undefined && text !== null) checkText(text, what);
  checkKinds(filter);
  return {
    resourceTypeFilter: filter.resourceType,
    resourceNameFilter: resourceName ?? null,
    patternTypeFilter: filter.resourcePatternType,
    principalFilter: principal ?? null,
    hostFilter: host ?? null,
    operation: filter.operation,
    permissionType: filter.permissionType,
  };
}

export async function createAcls(link: ClusterLink, { acl }: { readonly acl: AclEntry[] }): Promise<boolean> {
  for (const entry of checkList(acl, 'ACL array', false)) {
    checkText(entry.principal, 'principal');
    checkText(entry.host, 'host');
    checkText(entry.resourceName, 'resourceName');
    checkKinds(entry);
  }
  const { response } = await askController(link, 'create ACLs', apis.createAcls, { creations: acl }, ({ results }) =>
    results.map(({ errorCode }) => errorCode),
  );
  const refused = response.results.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) throw protocolErrorOf(refused.errorCode, refused.errorMessage);
  return true;
}

export async function describeAcls(link: ClusterLink, filter: AclFilter): ReturnType<Admin['describeAcls']> {
  const request = toFilter(filter);
  const what = 'list ACLs';
  const { resources } = await link.retry(what, async () => {
    const answer = await link.call('any', apis.describeAcls, request);
    if (answer.errorCode !== 0) throw protocolError(`cannot ${what}`, answer.errorCode, answer.errorMessage);
    return answer;
  });
  return {
    throttleTime: 0,
    errorCode: 0,
    resources: resources.map(({ resourceType, resourceName, patternType, acls }) => ({
      resourceType: resourceType as AclResourceTypes,
      resourceName,
      resourcePatternType: patternType as ResourcePatternTypes,
      acls: acls.map(({ principal, host, operation, permissionType }) => ({
        principal,
        host,
        operation: operation as AclOperationTypes,
        permissionType: permissionType as AclPermissionTypes,
      })),
    })),
  };
}

export async function deleteAcls(
  link: ClusterLink,
  { filters }: { readonly filters: AclFilter[] },
): ReturnType<Admin['deleteAcls']> {
  const request = { filters: checkList(filters, 'ACL Filter array', false).map(toFilter) };
  const { response } = await askController(link, 'delete ACLs', apis.deleteAcls, request, (answer) =>
    answer.filterResults.map(({ errorCode }) => errorCode),
  );
  const filterResponses = response.filterResults.map(({ errorCode, errorMessage, matchingAcls }) => {
    if (errorCode !== 0) throw protocolErrorOf(errorCode, errorMessage);
    return {
      errorCode,
      matchingAcls: matchingAcls.map(
        ({ patternType, errorMessage: message, ...rule }) =>
          ({
            ...rule,
            ...(message !== null && { errorMessage: message }),
            resourcePatternType: patternType,
          }) as MatchingAcl,
      ),
    };
  });
  return { throttleTime: 0, filterResponses };
}
