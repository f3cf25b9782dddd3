import { type ConfigureTopicCommand, type ConfigValues, hasRemoteStorage, type Topic } from '@streambus/metadata';
import { isProtected, protectionKey } from '@streambus/metadata/internal';
import { kindOfSetting } from '@streambus/service/inventory';
import { copyAgainAdvice } from '../ports/advice.ts';
import type { SourceSettings, SourceTopic } from '../source/source-cluster.ts';
import { topicMarks } from './topic-marks.ts';

/** The changes that give this cluster the topics of the source cluster. */
export interface TopicPlan {
  readonly create: readonly SourceTopic[];
  readonly grow: readonly SourceTopic[];
  /** The reasons why other topics are unintentionally not copied. */
  readonly problems: readonly string[];
}

/**
 * Compares the topics of both clusters. A topic that exists here and belongs to no mirror stays as it is: it was
 * stopped, or has records of its own.
 */
export function planTopics(
  mirror: string,
  wanted: Iterable<SourceTopic>,
  present: { get(name: string): Topic | undefined },
): TopicPlan {
  const create: SourceTopic[] = [];
  const grow: SourceTopic[] = [];
  const problems: string[] = [];
  for (const source of wanted) {
    const own = present.get(source.name);
    if (own === undefined) {
      create.push(source);
      continue;
    }
    const owner = own.configs.get(topicMarks.name);
    if (owner !== undefined && owner !== mirror) problems.push(`${own.name} is copied by the mirror ${owner}`);
    if (owner !== mirror) continue;
    const id = own.configs.get(topicMarks.topicId) ?? '';
    const isSame = identityProblem({ name: own.name, id }, source) === undefined;
    if (isSame && own.partitions.length < source.partitionCount) grow.push(source);
  }
  return { create, grow, problems };
}

/**
 * Why a topic must no longer be copied: unrelated records would follow those that are here.
 *
 * @param id - the topic's id in the source cluster when copying began; empty if unknown
 */
export function identityProblem(
  { name, id }: { readonly name: string; readonly id: string },
  source: SourceTopic | undefined,
): string | undefined {
  // A source leaves topics that the user may not describe out of its list.
  if (source === undefined)
    return `${name} no longer exists in the source cluster, or the mirror's user has no Describe permission on it; the copy keeps its records`;
  if (id === '' || source.id === '' || id === source.id) return undefined;
  return `${name} was deleted and created again in the source cluster, or the mirror now reads another cluster; ${copyAgainAdvice(name)}`;
}

const isRemote = (name: string): boolean => kindOfSetting(name)?.name === 'remote-storage';

/** Whether a setting belongs to one cluster. Those of remote storage are copied apart: see {@link remoteSettings}. */
export function isOwn(name: string): boolean {
  return isRemote(name) || (kindOfSetting(name)?.mirror ?? 'copied') !== 'copied';
}

/**
 * The settings of remote storage for a copy. None if the source topic has no remote storage: turning it off would
 * delete records here, so that is left to the operator, with the setting that confirms it.
 */
export function remoteSettings(there: ConfigValues): ConfigValues {
  const isCopied = (name: string): boolean => isRemote(name) && name !== 'remote.log.delete.on.disable';
  return new Map(hasRemoteStorage(there) ? [...there].filter(([name]) => isCopied(name)) : []);
}

/** The changes that give a topic the {@link remoteSettings} of the source, and its settings after them. */
export function changedRemoteSettings(
  present: ConfigValues,
  there: ConfigValues,
  isAllowed: (name: string, value: string) => boolean,
): { readonly changes: ConfigureTopicCommand['changes']; readonly after: ConfigValues } {
  const wanted = new Map([...remoteSettings(there)].filter(([name, value]) => isAllowed(name, value)));
  const gone = hasRemoteStorage(wanted) ? [...remoteSettings(present).keys()].filter((key) => !wanted.has(key)) : [];
  const set = [...wanted].filter(([key, value]) => present.get(key) !== value);
  return {
    changes: [
      ...set.map(([key, value]) => ({ operation: 'set', key, value }) as const),
      ...gone.map((key) => ({ operation: 'delete', key }) as const),
    ],
    after: new Map([...present, ...wanted].filter(([key]) => !gone.includes(key))),
  };
}

/** The settings for a copy of a topic, from those in the source cluster. */
export function copiedSettings(
  settings: ReadonlyMap<string, string>,
  replicationFactor: number,
  isAllowed: (name: string, value: string) => boolean,
): Readonly<Record<string, string>> {
  const own = [...settings].filter(([name, value]) => {
    if (isOwn(name) || (name === protectionKey && !isProtected(settings))) return false;
    // A value above the replication factor would make the topic refuse all records.
    if (name === 'min.insync.replicas' && Number(value) > replicationFactor) return false;
    return isAllowed(name, value);
  });
  return Object.fromEntries(own);
}

/**
 * The configured settings of a source topic, without a `min.insync.replicas` of its brokers that is lower than the
 * default here. Kafka's controller sets one for the cluster (KIP-966), even if no operator has.
 */
export function withoutLowerMinIsr(
  { configured, own }: Pick<SourceSettings, 'configured' | 'own'>,
  defaultHere: number,
  replicationFactor: number,
): ReadonlyMap<string, string> {
  const name = 'min.insync.replicas';
  const isLower = !own.has(name) && Number(configured.get(name)) < defaultHere && defaultHere <= replicationFactor;
  return isLower ? new Map([...configured].filter(([key]) => key !== name)) : configured;
}

/**
 * A copy inherits the protection from deletion only while it has no value for it. So a mistake in the source cluster
 * cannot expose the copy, and an operator can lift the protection to copy the topic again.
 */
export function isOverridden(name: string, present: ConfigValues): boolean {
  return name === protectionKey && present.has(name);
}

/** Returns the changes that give a topic these settings, leaving its mirror settings alone. */
export function changedSettings(
  present: ReadonlyMap<string, string>,
  wanted: Readonly<Record<string, string>>,
): ConfigureTopicCommand['changes'] {
  const gone = [...present.keys()].filter((key) => !isOwn(key) && wanted[key] === undefined);
  return [
    ...Object.entries(wanted).flatMap(([key, value]) =>
      present.get(key) === value ? [] : [{ operation: 'set', key, value } as const],
    ),
    ...gone.map((key) => ({ operation: 'delete', key }) as const),
  ].filter(({ key }) => !isOverridden(key, present));
}
