import type { Operation, ResourceType } from '@streambus/security';

/** Maps the names of an enumeration to Kafka's numeric codes. */
export interface Codes<Name extends string> {
  /** Undefined for a number that is not in the protocol, and for 0 and 1, which are unknown and any. */
  nameOf(code: number): Name | undefined;
  codeOf(name: Name): number;
}

/** Kafka's number for `any` in filters. */
export const anyCode = 1;

/** The names are in the order of Kafka's numbers, from 2. */
function codes<Name extends string>(names: readonly Name[], first = 2): Codes<Name> {
  return { nameOf: (code) => names[code - first], codeOf: (name) => names.indexOf(name) + first };
}

const kafkaTypes = codes<ResourceType>(['topic', 'group', 'cluster', 'transactionalId', 'delegationToken', 'user']);
/** Kafka has no schema registry, so these codes are specific to StreamBus. */
const registryTypes = codes<ResourceType>(['subject', 'registry'], 100);

export const resourceTypeCodes: Codes<ResourceType> = {
  nameOf: (code) => kafkaTypes.nameOf(code) ?? registryTypes.nameOf(code),
  codeOf: (name) => (isOfRegistry(name) ? registryTypes : kafkaTypes).codeOf(name),
};

/** Whether a resource type belongs to the schema registry, which Kafka's tools do not know. */
export function isOfRegistry(type: ResourceType): boolean {
  return type === 'subject' || type === 'registry';
}

export const operationCodes: Codes<Operation> = codes<Operation>([
  'all',
  'read',
  'write',
  'create',
  'delete',
  'alter',
  'describe',
  'clusterAction',
  'describeConfigs',
  'alterConfigs',
  'idempotentWrite',
  'createTokens',
  'describeTokens',
  'twoPhaseCommit',
]);

export const permissionCodes: Codes<'deny' | 'allow'> = codes(['deny', 'allow']);

/** `match` occurs in filters only: every rule that concerns a resource of this name. */
export const patternCodes: Codes<'match' | 'literal' | 'prefixed'> = codes(['match', 'literal', 'prefixed']);
