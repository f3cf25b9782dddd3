import {
  type AccessRule,
  type Broker,
  contentOf,
  type DelegationToken,
  type MetadataState,
  type Partition,
  type ScramCredential,
  type SecurityCommand,
  stateFromContent,
  type Topic,
} from '@streambus/metadata';
import { atLevel, createTopic, partitionOf, run, setting, topicOf } from './cluster.ts';

export const rule: AccessRule = {
  resourceType: 'topic',
  pattern: 'literal',
  resourceName: 't',
  principal: 'User:ann',
  host: '*',
  operation: 'read',
  permission: 'allow',
};

export const credential: ScramCredential = {
  mechanism: 'SCRAM-SHA-256',
  iterations: 4096,
  salt: new Uint8Array(24),
  storedKey: Uint8Array.of(1),
  serverKey: Uint8Array.of(2),
};

export const token: DelegationToken = {
  tokenId: 'k',
  owner: 'User:ann',
  requester: 'User:bob',
  renewers: [],
  issuedMs: 1,
  expiresMs: 5,
  maxMs: 9,
};

export const quota = { entity: { user: 'ann' }, key: 'producer_byte_rate', value: 1 };

/** For each kind of security entry, a command that adds one. */
export const additions = {
  accessRules: { kind: 'changeAccessRules', add: [rule], remove: [] },
  scramCredentials: { kind: 'changeScramCredentials', set: [{ user: 'ann', ...credential }], remove: [] },
  clientQuotas: { kind: 'configureClientQuotas', changes: [quota] },
  delegationTokens: { kind: 'createDelegationToken', ...token },
} as const satisfies Record<string, SecurityCommand>;

export const securityKinds = Object.keys(additions) as (keyof typeof additions)[];
export const resourceKinds = ['group', 'clientMetrics', 'mirror'] as const;

/** Three brokers, and topic `t` on all of them. */
export function smallState(level = 16): MetadataState {
  return run(atLevel(level), createTopic('t', 1, [[1, 2, 3]]));
}

/** {@link smallState} with an entry of every other kind. */
export function fullState(): MetadataState {
  const changes = [setting('a', '1'), setting('b', '1')];
  const resources = resourceKinds.flatMap((resource) =>
    ['one', 'two'].map((name) => ({ kind: 'configureResource', resource, name, changes }) as const),
  );
  const commands = [...Object.values(additions), ...resources, { kind: 'configureBroker', changes } as const];
  return run(smallState(), { kind: 'batch', commands });
}

/** Values for some fields, which need not be valid. */
export type Fields<Value> = { readonly [Field in keyof Value]?: unknown };

export function withTopic(state: MetadataState, fields: Fields<Topic>): MetadataState {
  return stateFromContent({ ...contentOf(state), topics: [{ ...topicOf(state, 't'), ...fields } as Topic] });
}

export function withPartition(state: MetadataState, fields: Fields<Partition>): MetadataState {
  return withTopic(state, { partitions: [{ ...partitionOf(state, 't'), ...fields }] });
}

/** Changes broker 2. */
export function withBroker(state: MetadataState, fields: Fields<Broker>): MetadataState {
  return { ...state, brokers: state.brokers.set(2, { ...state.brokers.get(2), ...fields } as Broker) };
}
