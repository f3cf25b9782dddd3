import { apis } from '@streambus/kafka';
import type { AccessRule, Operation, ResourceType } from '@streambus/security';
import { CliError } from '../base/errors.ts';
import { errorNameOf } from './error-name.ts';
import type { CallBroker } from './protocol-call.ts';

/** Kafka's codes. */
const any = 1;
const patterns = { matching: 2, literal: 3, prefixed: 4 } as const;
const permissions = { deny: 2, allow: 3 } as const;
const operations = {
  all: 2,
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
} as const satisfies Readonly<Record<Operation, number>>;

/** The types of resources, with the operations that brokers check. `all` is allowed for each. */
export const resourceTypes: Readonly<
  Record<ResourceType, { readonly code: number; readonly operations: readonly Operation[] }>
> = {
  topic: {
    code: 2,
    operations: ['read', 'write', 'create', 'delete', 'alter', 'describe', 'describeConfigs', 'alterConfigs'],
  },
  group: { code: 3, operations: ['read', 'describe', 'delete', 'describeConfigs', 'alterConfigs'] },
  cluster: {
    code: 4,
    operations: ['create', 'clusterAction', 'describeConfigs', 'alterConfigs', 'idempotentWrite', 'alter', 'describe'],
  },
  transactionalId: { code: 5, operations: ['describe', 'write', 'twoPhaseCommit'] },
  delegationToken: { code: 6, operations: ['describe'] },
  user: { code: 7, operations: ['createTokens', 'describeTokens'] },
  // Of StreamBus.
  subject: {
    code: 100,
    operations: ['read', 'write', 'delete', 'describe', 'describeConfigs', 'alterConfigs'],
  },
  registry: { code: 101, operations: ['describeConfigs', 'alterConfigs'] },
};

/** The operations in the order of Kafka's codes. */
export const operationNames = Object.keys(operations) as readonly Operation[];

/** Selects rules by the fields that it has. */
export type RuleFilter = {
  readonly [Field in Exclude<keyof AccessRule, 'pattern'>]?: AccessRule[Field] | undefined;
} & {
  /** `matching`: the literal, prefixed and wildcard rules that apply to the resource. Default: any. */
  readonly pattern?: keyof typeof patterns | undefined;
};

/** Brokers have it since Kafka 2.0. */
const version = 1;

/** Creates rules; those that exist already are left as they are. @throws CliError for the first that the broker refuses */
export async function createRules(call: CallBroker, rules: readonly AccessRule[]): Promise<void> {
  const creations = rules.map((rule) => ({
    resourceType: resourceTypes[rule.resourceType].code,
    resourceName: rule.resourceName,
    resourcePatternType: patterns[rule.pattern],
    principal: rule.principal,
    host: rule.host,
    operation: operations[rule.operation],
    permissionType: permissions[rule.permission],
  }));
  const { results } = await call(apis.createAcls, { creations }, version);
  throwRefusal('cannot add ACLs', results);
}

/** Lists the rules that a filter selects. */
export async function listRules(call: CallBroker, filter: RuleFilter): Promise<readonly AccessRule[]> {
  const { resources } = await call(apis.describeAcls, toRequest(filter), version);
  return inOrder(resources.flatMap(({ acls, ...resource }) => acls.map((acl) => fromAnswer({ ...resource, ...acl }))));
}

/** Deletes the rules that any of the filters selects, and returns them. @throws CliError for the first error */
export async function deleteRules(call: CallBroker, filters: readonly RuleFilter[]): Promise<readonly AccessRule[]> {
  const { filterResults } = await call(apis.deleteAcls, { filters: filters.map(toRequest) }, version);
  throwRefusal('cannot remove ACLs', [...filterResults, ...filterResults.flatMap((each) => each.matchingAcls)]);
  const deleted = filterResults.flatMap(({ matchingAcls }) => matchingAcls.map(fromAnswer));
  // A rule may match several filters.
  return inOrder([...new Map(deleted.map((rule) => [JSON.stringify(rule), rule])).values()]);
}

function toRequest(filter: RuleFilter) {
  return {
    resourceTypeFilter: filter.resourceType === undefined ? any : resourceTypes[filter.resourceType].code,
    resourceNameFilter: filter.resourceName ?? null,
    patternTypeFilter: filter.pattern === undefined ? any : patterns[filter.pattern],
    principalFilter: filter.principal ?? null,
    hostFilter: filter.host ?? null,
    operation: filter.operation === undefined ? any : operations[filter.operation],
    permissionType: filter.permission === undefined ? any : permissions[filter.permission],
  };
}

interface AnsweredRule {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

function fromAnswer(answer: AnsweredRule): AccessRule {
  const type = Object.entries(resourceTypes).find(([, { code }]) => code === answer.resourceType)?.[0];
  const operation = operationNames.find((name) => operations[name] === answer.operation);
  return {
    principal: answer.principal,
    permission: answer.permissionType === permissions.allow ? 'allow' : 'deny',
    operation: operation ?? (`operation ${answer.operation}` as Operation),
    resourceType: (type ?? `type ${answer.resourceType}`) as ResourceType,
    pattern: answer.patternType === patterns.prefixed ? 'prefixed' : 'literal',
    resourceName: answer.resourceName,
    host: answer.host,
  };
}

function inOrder(rules: readonly AccessRule[]): readonly AccessRule[] {
  const keyOf = ({ principal, resourceType, resourceName, permission, operation, host }: AccessRule): string =>
    JSON.stringify([principal, resourceType, resourceName, permission, operation, host]);
  return rules.toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
}

function throwRefusal(
  what: string,
  answers: readonly { readonly errorCode: number; readonly errorMessage: string | null }[],
): void {
  const refused = answers.find(({ errorCode }) => errorCode !== 0);
  if (refused === undefined) return;
  const { errorCode, errorMessage } = refused;
  throw new CliError('CLI_FAILED', `${what}: ${errorMessage ?? errorNameOf(errorCode)}`);
}
