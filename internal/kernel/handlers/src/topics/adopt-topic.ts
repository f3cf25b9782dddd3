import type { TopicToCreate } from '@streambus/coordination';
import {
  applyCommand,
  type CallOptions,
  type CommandOf,
  type ConfigValues,
  isQueue,
  MetadataError,
  type MetadataState,
  type Topic,
  targetReplicas,
  tryCommand,
} from '@streambus/metadata';
import { provisionalKey } from '@streambus/metadata/internal';
import { delay, randomUuid } from '@streambus/runtime';
import { clusterResource } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import type { TopicServices } from './topic-changes.ts';

export type AdoptionServices = TopicServices & Pick<BrokerServices, 'random' | 'replicaPositions'>;

type Command = CommandOf<'batch'>['commands'][number];

/** What the adoption of a provisional topic changes. */
export interface Adoption {
  readonly topic: Topic;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The topic's own settings afterwards. */
  readonly configs: ConfigValues;
  /** The settings whose value in effect changes. */
  readonly changed: readonly { readonly key: string; readonly before: string; readonly after: string }[];
  /** The first removes the mark, and fails if another request has done so. */
  readonly commands: readonly Command[];
}

const offsetsTimeoutMs = 5000;
const offsetsRetryMs = 100;

/**
 * Plans to change a provisional topic in place, because clients may use it already. Partitions cannot be removed.
 *
 * @throws MetadataError if no new topic could be placed as wanted
 */
export function planAdoption(
  { random, topicConfigs }: AdoptionServices,
  state: MetadataState,
  topic: Topic,
  { placement, configs: settings = {} }: TopicToCreate,
): Adoption {
  const { name, partitions } = topic;
  const present = partitions.map(targetReplicas);
  // A trial with another name finds the replicas that a new topic would get.
  const trialId = randomUuid(random);
  const trial = applyCommand(state, { kind: 'createTopic', name: trialId, topicId: trialId, placement });
  if (trial.answer.status !== 'applied')
    throw new MetadataError(trial.answer.refusal.code, trial.answer.refusal.message);
  const placed = trial.state.topics.get(trialId)?.partitions.map(({ replicas }) => replicas) ?? [];
  const partitionCount = Math.max(placed.length, present.length);
  const replicationFactor = placed[0]?.length ?? 0;
  const moves = Array.from({ length: partitionCount }, (_, partition): readonly Command[] => {
    const target = placed[partition % placed.length] ?? [];
    // An added partition gets as many replicas as the first one has.
    const hasCount = (present[partition] ?? partitions[0]?.replicas)?.length === replicationFactor;
    const stays = placement.kind === 'automatic' ? hasCount : `${present[partition]}` === `${target}`;
    return stays ? [] : [{ kind: 'beginReassignment', name, partition, targetReplicas: target }];
  });
  const entries = Object.entries(settings);
  const configure: Command = {
    kind: 'configureTopic',
    name,
    changes: [
      { operation: 'delete', key: provisionalKey },
      ...entries.map(([key, value]) => ({ operation: 'set', key, value }) as const),
    ],
    expected: Object.fromEntries(
      [provisionalKey, ...Object.keys(settings)].map((key) => [key, topic.configs.get(key) ?? '']),
    ),
  };
  const growth: readonly Command[] =
    partitionCount > present.length ? [{ kind: 'addPartitions', name, totalCount: partitionCount }] : [];
  const configs = new Map([...topic.configs, ...entries].filter(([key]) => key !== provisionalKey));
  const effective = (own: ConfigValues, key: string): string =>
    topicConfigs.effective(state, own, [key])[0]?.value ?? '';
  const changed = entries
    .map(([key]) => ({ key, before: effective(topic.configs, key), after: effective(configs, key) }))
    .filter(({ before, after }) => before !== after);
  const commands = [configure, ...growth, ...moves.flat()];
  return { topic, partitionCount, replicationFactor, configs, changed, commands };
}

/** Whether the topic differs from what is wanted, apart from having more partitions. */
export function changesTopic({ changed, commands }: Adoption): boolean {
  return changed.length > 0 || commands.length > 1;
}

/** Returns why a topic must stay as it is, or undefined. */
export async function findObstacle(
  services: AdoptionServices,
  adoption: Adoption,
  context: RequestContext,
): Promise<string | undefined> {
  const { topic, configs } = adoption;
  if (isQueue(configs) || isQueue(topic.configs)) return 'a queue is not created in place of another topic';
  if (topic.configs.has('mirror.name')) return 'a mirror copies it';
  return (
    missingPermission(services, adoption, context) ??
    conflictOf(adoption) ??
    replicaLossOf(services, adoption) ??
    (await usageOf(services, topic))
  );
}

/** Each change needs the permission of the request that would make it separately. */
function missingPermission(
  { authorizer }: AdoptionServices,
  { topic: { name }, commands }: Adoption,
  context: RequestContext,
): string | undefined {
  const setsValues = commands.some((command) => command.kind === 'configureTopic' && command.changes.length > 1);
  const has = (kind: Command['kind']): boolean => commands.some((command) => command.kind === kind);
  if (setsValues && !authorizer.allows(context, 'alterConfigs', 'topic', name))
    return 'its settings need the AlterConfigs permission on the topic';
  if (has('addPartitions') && !authorizer.allows(context, 'alter', 'topic', name))
    return 'more partitions need the Alter permission on the topic';
  if (has('beginReassignment') && !authorizer.allows(context, 'alter', 'cluster', clusterResource))
    return 'other replicas need the Alter permission on the cluster';
  return undefined;
}

/** Whoever has configured the topic relies on those settings, and on the retention that they have seen. */
function conflictOf({ topic: { configs }, changed }: Adoption): string | undefined {
  if (configs.size === 1) return undefined;
  const limitOf = (value: string): number => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  const conflict = changed.find(({ key, before, after }) => {
    const mayKeepLess = key === 'cleanup.policy' || (key.includes('retention') && limitOf(after) < limitOf(before));
    return configs.has(key) || mayKeepLess;
  });
  return conflict && `it has been configured since, so it keeps its ${conflict.key}`;
}

/** Replicas are removed only from a topic that is still as the broker has created it. */
function replicaLossOf({ config }: AdoptionServices, { topic, replicationFactor }: Adoption): string | undefined {
  const most = topic.partitions.reduce((count, partition) => Math.max(count, targetReplicas(partition).length), 0);
  const isChanged = topic.configs.size > 1 || most > config.defaultReplicationFactor;
  return isChanged && replicationFactor < most
    ? `it has been changed since, so it keeps its ${most} replicas`
    : undefined;
}

/** A record that arrives after this check is as if it had followed the creation. */
async function usageOf({ clock, replicaPositions }: AdoptionServices, topic: Topic): Promise<string | undefined> {
  const partitions = topic.partitions.map((_, partition) => ({ name: topic.name, partition }));
  for (const endMs = clock.monotonicMs() + offsetsTimeoutMs; clock.monotonicMs() < endMs;) {
    const ends = await replicaPositions.logEndOffsets(partitions);
    if ([...ends.values()].some((offset) => offset > 0)) return 'records have been written to it';
    if (ends.size === partitions.length) return undefined;
    await delay(clock, offsetsRetryMs);
  }
  return 'a partition has no leader that confirms that it is empty';
}

/** Makes all changes or none. @throws MetadataError `STALE_CONFIG` if another request has changed the topic first */
export async function applyAdoption(
  { store }: AdoptionServices,
  { commands }: Adoption,
  { validateOnly, ...call }: CallOptions & { readonly validateOnly: boolean },
): Promise<void> {
  const batch = { kind: 'batch', commands } as const;
  const answer = validateOnly ? tryCommand(store.state, batch) : await store.submit(batch, call);
  if (answer.status !== 'applied') throw new MetadataError(answer.refusal.code, answer.refusal.message);
}
