/**
 * Every kind of durable state, and what a backup and a mirror do with it. No broker loads this file at its start.
 *
 * @packageDocumentation
 */
import {
  delaysTopicName,
  offsetsTopicName,
  schemasTopicName,
  shareStateTopicName,
  transactionsTopicName,
} from '@streambus/kafka';
import type { ConfiguredKind, MetadataContent } from '@streambus/metadata';

/** A part of the metadata's snapshot. */
export type MetadataPart = Exclude<keyof MetadataContent, 'resourceConfigs'> | `resourceConfigs.${ConfiguredKind}`;

/** The kinds that a mirror copies. It has a table with these keys, which does not compile until it handles a new one. */
export type MirroredKind =
  | 'topic'
  | 'records'
  | 'settings'
  | 'groups'
  | 'group-settings'
  | 'users'
  | 'acls'
  | 'quotas'
  | 'client-metrics'
  | 'queues'
  | 'schedule'
  | 'delayed'
  | 'schemas'
  | 'remote-storage';

/** The kind belongs to one cluster, for this reason. Otherwise a copy has each item, or names it. */
interface Local {
  readonly local: string;
}

/** `name` is for programs, as the `kind` of a difference. */
export type StateKind = Storage &
  ({ readonly name: MirroredKind; readonly mirror: 'copied' } | { readonly name: string; readonly mirror: Local });

interface Storage {
  /** For people, in the plural. */
  readonly title: string;
  readonly metadata?: readonly MetadataPart[];
  /** Topics that brokers write. */
  readonly topics?: readonly string[];
  /** Topic and broker settings with a meaning for this kind. A name that ends with a dot is a prefix. */
  readonly settings?: readonly string[];
  readonly backup: 'copied' | Local;
}

const copied = { backup: 'copied', mirror: 'copied' } as const;
const local = (reason: string) => ({ backup: { local: reason }, mirror: { local: reason } }) as const;
const restoredOnly = (reason: string) => ({ backup: 'copied', mirror: { local: reason } }) as const;

/** The kinds of the kernel and of each service. Like settings and APIs, they are known whether or not a service runs. */
export const kindsByOwner: Readonly<Record<string, readonly StateKind[]>> = {
  kernel: [
    { name: 'topic', title: 'topics', metadata: ['topics'], ...copied },
    { name: 'records', title: 'records', ...copied },
    {
      name: 'settings',
      title: 'topic settings',
      settings: ['streambus.deletion.protection', 'streambus.flush', 'internal.segment.bytes'],
      ...copied,
    },
    { name: 'groups', title: 'group offsets', topics: [offsetsTopicName, shareStateTopicName], ...copied },
    { name: 'group-settings', title: 'group settings', metadata: ['resourceConfigs.group'], ...copied },
    { name: 'users', title: 'users', metadata: ['scramCredentials'], ...copied },
    { name: 'acls', title: 'ACLs', metadata: ['accessRules'], ...copied },
    { name: 'quotas', title: 'quotas', metadata: ['clientQuotas'], ...copied },
    {
      name: 'client-metrics',
      title: 'subscriptions to client metrics',
      metadata: ['resourceConfigs.clientMetrics'],
      ...copied,
    },
    {
      name: 'transactions',
      title: 'transactional ids and producer ids',
      metadata: ['nextProducerId'],
      topics: [transactionsTopicName],
      ...restoredOnly(
        'producers get new ids in the target; the outcome of each transaction is copied with its records',
      ),
    },
    {
      name: 'tokens',
      title: 'delegation tokens',
      metadata: ['delegationTokens'],
      ...restoredOnly('a token is signed with the key of the cluster that issued it'),
    },
    {
      name: 'cluster-settings',
      title: 'cluster settings and feature levels',
      metadata: ['clusterConfigs', 'featureLevels', 'version'],
      ...restoredOnly('they fit the brokers of one cluster; defaults for topics are copied as topic settings'),
    },
    { name: 'brokers', title: 'brokers', metadata: ['brokers'], ...local('a copy runs on its own brokers') },
  ],
  queues: [{ name: 'queues', title: 'job queues', settings: ['streambus.queue.'], ...copied }],
  delays: [
    { name: 'schedule', title: 'schedules', topics: [delaysTopicName], ...copied },
    { name: 'delayed', title: 'delayed records', topics: [delaysTopicName], settings: ['streambus.delay.'], ...copied },
  ],
  mirror: [
    {
      name: 'mirrors',
      title: 'mirrors',
      metadata: ['resourceConfigs.mirror'],
      settings: ['mirror.', 'streambus.mirror.'],
      ...restoredOnly('a copy of a mirror could lead back to its own cluster'),
    },
  ],
  registry: [
    {
      name: 'schemas',
      title: 'schemas',
      topics: [schemasTopicName],
      settings: ['confluent.', 'streambus.schema.'],
      ...copied,
    },
  ],
  // It only reports on the state of the others.
  budgets: [],
  balancer: [
    {
      name: 'placement',
      title: 'placement of replicas',
      settings: ['balance.', 'leader.replication.throttled.', 'follower.replication.throttled.'],
      ...local('it names the brokers of one cluster'),
    },
  ],
  backup: [
    { name: 'remote-storage', title: 'settings of remote storage', settings: ['remote.', 'local.'], ...copied },
    {
      name: 'backup-location',
      title: 'identity of the backup location',
      settings: ['streambus.backup.'],
      ...restoredOnly('each cluster has its own backup'),
    },
  ],
};

export const inventory: readonly StateKind[] = Object.values(kindsByOwner).flat();

/** The kind that claims a topic or broker setting, if any does. */
export function kindOfSetting(setting: string): StateKind | undefined {
  const claims = (claimed: string): boolean =>
    claimed.endsWith('.') ? setting.startsWith(claimed) : setting === claimed;
  return inventory.find(({ settings }) => settings?.some(claims));
}
