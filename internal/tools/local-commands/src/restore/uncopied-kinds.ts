import { describeRule, type Rule } from '@streambus/backup';
import type { QuotaEntity } from '@streambus/client';
import type { Pending } from '@streambus/delays';
import { isQueue, type MetadataState } from '@streambus/metadata';
import { fallbackTo } from '@streambus/runtime';
import { inventory, type MirroredKind } from '@streambus/service/inventory';
import type { ClusterAccess } from './cluster-access.ts';
import type { TopicPlan } from './plan-topic.ts';
import { type Lacking, localKind, type RestoredKind, restoredKind } from './restored-kinds.ts';

/** A finished copy of topics into a running cluster. */
export interface FinishedCopy {
  readonly metadata: MetadataState;
  readonly pending: Pending;
  readonly plans: readonly TopicPlan[];
  readonly copied: readonly {
    readonly name: string;
    readonly groups: readonly string[];
    readonly activeGroups: readonly string[];
  }[];
  /** Set with `--jobs`: what the queue lacks. */
  readonly lackingOfQueue: readonly string[] | undefined;
  /** The losses of the backup. */
  readonly problems: readonly string[];
  /** The schema ids in the records that the target does not have with the same schema. */
  readonly schemaIds: readonly string[];
  /** False with `--topic`, which leaves out what belongs to no topic. */
  readonly isWholeCluster: boolean;
  readonly target: ClusterAccess;
}

const viaBroker = 'restore with --data-dir, start that broker, and';

/** What a copy lacks of each kind. Whatever the user may not read in the target counts as missing. */
const findLacking: Readonly<Record<MirroredKind, (copy: FinishedCopy) => Lacking | Promise<Lacking>>> = {
  // A topic that cannot be copied fails the command.
  topic: () => ({ items: [] }),
  records: ({ problems }) => ({ items: problems }),
  settings: ({ plans }) => ({ items: plans.flatMap(({ notes }) => notes) }),
  'remote-storage': ({ plans }) => ({ items: plans.flatMap(({ remoteNote }) => remoteNote ?? []) }),
  groups: ({ copied }) => ({
    items: copied.flatMap(({ name, activeGroups }) => activeGroups.map((group) => `${group} in ${name}`)),
    remedy: 'these groups have members; stop them, and run "streambus groups reset"',
  }),
  'group-settings': async (copy) => ({ items: await findGroupSettings(copy), remedy: 'set them again' }),
  users: async ({ metadata, isWholeCluster, target }) => {
    const saved = isWholeCluster ? [...metadata.scramCredentials.keys()] : [];
    const present = await readIfNeeded(saved, () => target.admin.users());
    return { items: saved.filter((name) => !present.some(({ user }) => user === name)), remedy: 'create them again' };
  },
  acls: async (copy) => ({
    items: await findAcls(copy),
    remedy: 'add them again, above all those that deny, and check which other ACLs match the new topics',
  }),
  quotas: async ({ metadata, isWholeCluster, target }) => {
    const saved = isWholeCluster
      ? Array.from(metadata.clientQuotas.values(), ({ entity }) => describeEntity(entity))
      : [];
    const present = new Set((await readIfNeeded(saved, () => target.admin.quotas())).map(describeEntity));
    return { items: saved.filter((entity) => !present.has(entity)), remedy: 'set them again' };
  },
  'client-metrics': ({ metadata, isWholeCluster }) => ({
    items: isWholeCluster ? [...metadata.resourceConfigs.clientMetrics.keys()] : [],
    remedy: 'create them again',
  }),
  queues: ({ metadata, plans, lackingOfQueue }) =>
    lackingOfQueue
      ? { items: lackingOfQueue }
      : {
          items: plans
            .map(({ topic }) => topic)
            .filter((topic) => isQueue(metadata.topics.get(topic)?.configs ?? new Map())),
          remedy: `their copies are ordinary topics without the states of jobs; --topic with --jobs restores the unfinished jobs. To get a queue back with all states, ${viaBroker} mirror the queue from it`,
        },
  schedule: ({ pending }) => ({ items: pending.schedules.map(({ name }) => name), remedy: 'create them again' }),
  delayed: ({ metadata, pending }) => ({
    items: Array.from(
      Map.groupBy(pending.records, ({ topicId, partition }) => `${metadata.topicNamesById.get(topicId)}-${partition}`),
      ([name, { length }]) => `${length} of ${name}`,
    ),
    remedy: `to get them, ${viaBroker} run "streambus delayed list" there`,
  }),
  schemas: ({ schemaIds }) => ({
    items: schemaIds,
    remedy: `before clients register others, ${viaBroker} run "streambus schemas import" from it`,
  }),
};

/** The inventory of a copy. It has the same scope as a mirror, which also writes into a running cluster. */
export function kindsOfCopy(copy: FinishedCopy): Promise<RestoredKind[]> {
  return Promise.all(
    inventory.map(async (kind) =>
      kind.mirror === 'copied'
        ? restoredKind(kind, await findLacking[kind.name](copy))
        : localKind(kind, kind.mirror.local),
    ),
  );
}

const describeEntity = ({ user, clientId, ip }: QuotaEntity): string => JSON.stringify({ user, clientId, ip });

async function readIfNeeded<T>(saved: readonly unknown[], read: () => Promise<readonly T[]>): Promise<readonly T[]> {
  return saved.length === 0 ? [] : read().catch(fallbackTo([]));
}

async function findGroupSettings({ metadata, copied, isWholeCluster, target }: FinishedCopy): Promise<string[]> {
  const own = new Set(copied.flatMap(({ groups, activeGroups }) => [...groups, ...activeGroups]));
  const items: string[] = [];
  for (const [group, saved] of metadata.resourceConfigs.group) {
    if (!isWholeCluster && !own.has(group)) continue;
    const present = await target.admin.config({ group }).catch(fallbackTo(undefined));
    for (const [key, value] of saved) if (present?.get(key)?.value !== value) items.push(`${key}=${value} of ${group}`);
  }
  return items;
}

/** A topic's ACL is present if the target has the same one for the new name, under any pattern. */
async function findAcls({ metadata, plans, isWholeCluster, target }: FinishedCopy): Promise<string[]> {
  const saved = [...metadata.accessRules.values()];
  const present = (await readIfNeeded(saved, () => target.admin.accessRules())).map(
    ({ resource, name, pattern = 'literal', host = '*', ...rest }): Rule => {
      return { ...rest, resourceType: resource, resourceName: name, pattern, host };
    },
  );
  if (isWholeCluster) {
    const known = new Set(present.map(describeRule));
    return saved.map(describeRule).filter((rule) => !known.has(rule));
  }
  return plans.flatMap(({ topic, name }) => {
    const forCopy = (rule: Rule): string => describeRule({ ...rule, pattern: 'literal', resourceName: name });
    const known = new Set(present.filter((rule) => coversTopic(rule, name)).map(forCopy));
    return [...new Set(saved.filter((rule) => coversTopic(rule, topic)).map(forCopy))].filter(
      (rule) => !known.has(rule),
    );
  });
}

function coversTopic({ resourceType, pattern, resourceName }: Rule, topic: string): boolean {
  if (resourceType !== 'topic') return false;
  return pattern === 'prefixed' ? topic.startsWith(resourceName) : resourceName === topic || resourceName === '*';
}
