import {
  type AccessRule,
  accessRuleKey,
  accessRuleProblem,
  type ConfigValues,
  copiedOffsetsOf,
  type MetadataState,
  type Topic,
} from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import { mayApplyTo } from '../acls/handed-over.ts';
import { createRuleFilter, describeRule, isHandedOver, planRules } from '../acls/rule-copier.ts';
import { describeOtherSource, needsAcceptance } from '../acls/source-marks.ts';
import { copiedRulesKey, type MirrorDefinition, readDefinition } from '../definition/mirror-definition.ts';
import { uncoveredPatterns } from '../definition/name-patterns.ts';
import type { MirrorDependencies, Missing, ReportedPartition } from '../ports/dependencies.ts';
import { unsharedLosses } from '../returning/find-returning.ts';
import type { SourceTopic } from '../source/source-cluster.ts';
import { identityProblem, isOverridden, isOwn, remoteSettings } from '../topics/plan-topics.ts';
import { keepingMore, retentionSettings } from '../topics/retention.ts';
import { isStopping, topicMarks, unknownTopicId } from '../topics/topic-marks.ts';
import { allowEveryoneSetting, type SourceState } from './read-source.ts';

export const wait = 'wait until the mirror has copied the change';
const refusedValue = 'this cluster does not allow that value; change it in the source cluster';
const noRemoteStorage = 'this cluster needs remote.log.storage.system.enable=true and a backup.location';

/** Something that the target cluster lacks. */
export interface Difference extends Missing {
  /** Whether a running mirror may remove it without the operator. */
  readonly isTemporary: boolean;
}

/** The state of the target cluster. */
export interface TargetState
  extends Pick<
    MirrorDependencies,
    'effectiveSetting' | 'hasAuthorizer' | 'allowsWithoutRule' | 'isLockoutSafe' | 'isSetting' | 'allowsRemoteSettings'
  > {
  readonly definition: MirrorDefinition;
  readonly metadata: Pick<MetadataState, 'topics' | 'accessRules' | 'resourceConfigs'>;
  /** The topics of the mirror that are compared. */
  readonly topics: readonly Topic[];
  /** The partitions as reported by their leaders, by `topic-partition`. */
  readonly partitions: ReadonlyMap<string, ReportedPartition>;
  /** Whether they were reported before the source cluster was read, so that none can be ahead of it. */
  readonly isOlderThanSource?: boolean;
  /** Whether the mirror may have further topics. */
  readonly isPartial?: boolean;
}

/** The location and size of a {@link Difference}. */
type Details = Partial<Pick<Difference, 'topic' | 'partition' | 'offsets' | 'isTemporary' | 'item' | 'remedy'>>;

/** Creates a difference whose message begins with its topic or partition. */
export function difference(kind: string, text: string, details: Details = {}): Difference {
  const { topic = '', partition = -1, offsets = 0, isTemporary = false, item = '', remedy = '' } = details;
  const place = partition < 0 ? topic : `${topic}-${partition}`;
  return {
    kind,
    topic,
    partition,
    offsets,
    isTemporary,
    item,
    remedy,
    message: place === '' ? text : `${place}: ${text}`,
  };
}

/**
 * Compares the topics and ACLs of both clusters. What cannot be verified counts as missing.
 *
 * @param source - undefined if it cannot be read: the result then has only what the leaders remember
 */
export function findMissing(source: SourceState | undefined, target: TargetState): readonly Difference[] {
  const copied = target.topics.flatMap((topic) => compareCopy(topic, source, target));
  if (source === undefined) return copied;
  const names = new Set(target.topics.map(({ name }) => name));
  const others = [...source.topics.values()].filter(({ name }) => !names.has(name));
  const doubt = 'too few brokers of the source cluster respond, so its metadata may be out of date';
  return [
    ...(source.isUnconfirmed ? [difference('source', doubt, { isTemporary: true })] : []),
    ...Array.from(source.unreadable, ([topic, problem]) => difference('topic', problem, { topic })),
    ...others.flatMap((topic) => compareOther(topic, source, target)),
    ...copied,
    ...Array.from(source.delayed, ([topic, problem]) =>
      difference('delayed', problem, {
        topic,
        item: topic,
        remedy: remedyForDelays(target.definition, 'wait until they are delivered'),
      }),
    ),
    ...source.undecided
      .filter((topic) => names.has(topic) && !source.delayed.has(topic) && !copied.some((one) => one.topic === topic))
      .map((topic) =>
        difference('delayed', 'a transaction that has just ended may have delayed records', {
          topic,
          isTemporary: true,
        }),
      ),
    ...source.schedules.map(({ name, topic }) =>
      difference('schedule', `schedule ${name} is not copied`, {
        topic,
        item: name,
        remedy: remedyForDelays(target.definition, 'delete it there, and create it here after the stop'),
      }),
    ),
    ...compareEnforcement(source, target),
    ...compareRules(source, target),
  ];
}

/** Compares a topic that the mirror copies. */
function compareCopy(topic: Topic, source: SourceState | undefined, target: TargetState): readonly Difference[] {
  const { name, configs } = topic;
  const there = source?.topics.get(name);
  const changed = source && identityProblem({ name, id: configs.get(topicMarks.topicId) ?? '' }, there);
  if (changed !== undefined) return [{ ...difference('topic', changed), topic: name }];
  const partitions = topic.partitions.flatMap((_, partition) => comparePartition(topic, partition, source, target));
  if (source === undefined || there === undefined) return partitions;
  const count = `it has ${there.partitionCount} partitions in the source cluster, and ${topic.partitions.length} here`;
  const isSmaller = topic.partitions.length < there.partitionCount;
  return [
    ...(isSmaller ? [difference('topic', count, { topic: name, isTemporary: true })] : []),
    ...compareSettings(topic, source, target),
    ...partitions,
  ];
}

function comparePartition(
  { name: topic, configs }: Topic,
  partition: number,
  source: SourceState | undefined,
  { definition, partitions, isOlderThanSource }: TargetState,
): readonly Difference[] {
  const where = { topic, partition, isTemporary: true };
  const here = partitions.get(`${topic}-${partition}`);
  if (here === undefined) return [difference('partition', 'it has no leader that responds', where)];
  // An interrupted stop may have appended control batches.
  const storedEnd = isStopping(configs) ? copiedOffsetsOf(configs)?.ends[partition] : undefined;
  const endOffset = storedEnd ?? here.endOffset;
  const found =
    source === undefined
      ? compareEnds(where, endOffset, here.sourceEndOffset)
      : compareWithSource(where, endOffset, source);
  if (here.problem !== '') return [difference('partition', here.problem, where), ...found];
  const sourceEnd = source?.endOffsets.get(`${topic}-${partition}`) ?? endOffset;
  // The leader notices this only with its next fetch. The source may have got other records at the lost offsets.
  if (isOlderThanSource && endOffset > sourceEnd && here.state !== 'returning')
    return [difference('partition', `the source cluster has lost records: it ends at offset ${sourceEnd}`, where)];
  // A stop stores the end after its comparison, and cannot be undone from then on.
  if (here.isCompared || storedEnd !== undefined) return found;
  // The verdict already names a source that cannot be read, a pause, or the records of a copy that has yet to begin.
  if (source === undefined || definition.state === 'paused' || (found.length > 0 && here.sourceEndOffset < 0))
    return found;
  return [difference('partition', 'its leader has not compared its last batch with the source yet', where), ...found];
}

function compareWithSource(where: Details, endOffset: number, source: SourceState): readonly Difference[] {
  const key = `${where.topic}-${where.partition}`;
  const [highWatermark, logEnd] = [source.endOffsets.get(key), source.logEndOffsets.get(key)];
  if (highWatermark === undefined || logEnd === undefined)
    return [difference('partition', 'its end in the source cluster is unknown', where)];
  const readable = compareEnds(where, endOffset, highWatermark, source.stableOffsets.get(key));
  const from = Math.max(endOffset, highWatermark);
  if (from >= logEnd) return readable;
  const text = `offsets ${from} to ${logEnd - 1} are not copied; the source cluster has not replicated them yet (check its in-sync replicas and min.insync.replicas)`;
  return [...readable, difference('records', text, { ...where, offsets: logEnd - from })];
}

function compareEnds(where: Details, endOffset: number, sourceEnd: number, stable = sourceEnd): readonly Difference[] {
  if (endOffset >= sourceEnd) return [];
  const reason = stable < sourceEnd ? `; a transaction is open in the source cluster at offset ${stable}` : '';
  const text = `offsets ${endOffset} to ${sourceEnd - 1} are not copied${reason}`;
  return [difference('records', text, { ...where, offsets: sourceEnd - endOffset })];
}

function compareSettings({ name: topic, configs }: Topic, source: SourceState, target: TargetState): Difference[] {
  const there = source.settings.get(topic);
  if (there === undefined) return [difference('settings', source.problems.get(topic) ?? '', { topic })];
  const { also } = target.definition;
  const here = (name: string): string | undefined => target.effectiveSetting(configs, name);
  const describe = (name: string): string =>
    `${name} is ${here(name)} here and ${there.effective.get(name)} in the source cluster`;
  const shorter = keepingMore(there.effective, here);
  const remote = also.includes('all') ? remoteSettings(there.configured) : new Map<string, string>();
  const follows = also.includes('settings');
  const named = (kind: string, name: string, remedy: string | undefined): Difference =>
    difference(kind, describe(name), {
      topic,
      item: `${topic}:${name}`,
      remedy: remedy ?? wait,
      isTemporary: remedy === undefined,
    });
  // Unless the mirror follows the settings, the operator may add some here, and keep more records.
  const names = follows
    ? [...there.own.keys(), ...configs.keys()]
    : [...there.own.keys()].filter((name) => !retentionSettings.includes(name));
  const differs = (name: string): boolean => {
    const value = there.effective.get(name);
    if (value === undefined || here(name) === undefined || shorter.has(name)) return false;
    // It depends on the number of replicas here.
    if (name === 'min.insync.replicas') return false;
    return ![configs.get(name), here(name)].some((own) => own?.trim().toLowerCase() === value.trim().toLowerCase());
  };
  return [
    ...Array.from(shorter.keys(), (name) =>
      difference('settings', `${describe(name)}, so the copy keeps fewer records`, { topic }),
    ),
    ...[...new Set(names)]
      .filter((name) => !isOwn(name) && !isOverridden(name, configs) && differs(name))
      .map((name) =>
        follows
          ? named('settings', name, target.isSetting(name, there.effective.get(name) ?? '') ? undefined : refusedValue)
          : named('settings', name, 'change it with "streambus topics alter", or add --settings to the mirror'),
      ),
    ...[...remote.keys()].filter(differs).map((name) => {
      const isAllowed = target.allowsRemoteSettings(new Map([...configs, ...remote]), configs);
      return named('remote-storage', name, isAllowed ? undefined : noRemoteStorage);
    }),
  ];
}

/** Compares a topic that matches the mirror's patterns but is not copied. */
function compareOther(there: SourceTopic, source: SourceState, target: TargetState): readonly Difference[] {
  const { name: topic } = there;
  const { metadata, definition } = target;
  const configs = metadata.topics.get(topic)?.configs;
  const settings = source.settings.get(topic);
  if (settings === undefined) return [difference('topic', `not copied: ${source.problems.get(topic)}`, { topic })];
  if (settings.effective.get(topicMarks.name))
    return configs === undefined ? [difference('topic', 'not copied: it is a copy itself', { topic })] : [];
  if (configs === undefined) return [difference('topic', 'it is not created here yet', { topic, isTemporary: true })];
  const other = copyingMirror(there, configs, target);
  if (other !== undefined) {
    // That mirror verifies the records, but copies the offsets of its own groups only.
    const uncovered = uncoveredPatterns(definition.groups, other.groups);
    const text = `it is copied by the mirror ${other.name}, whose --groups do not include ${nameSome(uncovered)}`;
    return uncovered.length === 0 ? [] : [difference('groups', text, { topic })];
  }
  const ends = sharedEnds(metadata.topics.get(topic), there, settings.effective);
  if (ends === undefined) return [difference('topic', 'not copied: another topic has its name here', { topic })];
  const lost = unsharedLosses(configs, settings.effective)
    .filter(({ partition, fromOffset }) => fromOffset < (ends[partition] ?? 0))
    .map(({ partition, fromOffset, toOffset }) => {
      const text = `a restore of this cluster lost records between offsets ${fromOffset} and ${toOffset - 1}, which the source cluster may have`;
      return difference('partition', text, { topic, partition });
    });
  // Producers may have continued in the source cluster after the stop.
  const later = Array.from({ length: there.partitionCount }, (_, partition) =>
    compareStopped(there, partition, ends[partition] ?? 0, source),
  );
  return [...lost, ...later.flat()];
}

/** The other mirror that copies a source topic. Without a topic id, only the address shows that it is the same topic. */
function copyingMirror(
  { id }: SourceTopic,
  configs: ConfigValues,
  { metadata, definition }: TargetState,
): MirrorDefinition | undefined {
  const name = configs.get(topicMarks.name);
  if (name === undefined || (configs.get(topicMarks.topicId) ?? '') !== id) return undefined;
  const other = readDefinition(name, metadata.resourceConfigs.mirror.get(name) ?? new Map());
  return id !== '' || other.from === definition.from ? other : undefined;
}

function compareStopped(
  { name: topic, id }: SourceTopic,
  partition: number,
  sharedEnd: number,
  source: SourceState,
): readonly Difference[] {
  const where = { topic, partition };
  const sourceEnd = source.endOffsets.get(`${topic}-${partition}`) ?? 0;
  if (id !== '' || sourceEnd === 0 || sourceEnd >= sharedEnd) return compareWithSource(where, sharedEnd, source);
  // Without a topic id, this is the only sign that the topic was created again and has got new records.
  const text = `it ends at offset ${sourceEnd} in the source cluster and was copied up to ${sharedEnd}, so it has other records there`;
  return [difference('partition', text, where)];
}

/**
 * The offsets up to which both clusters share records, if a stopped mirror has copied the topic in either direction.
 */
function sharedEnds(
  here: Topic | undefined,
  there: SourceTopic,
  settings: ConfigValues,
): readonly number[] | undefined {
  if (here === undefined || here.configs.has(topicMarks.name)) return undefined;
  const fromSource = copiedOffsetsOf(here.configs);
  const copied = fromSource?.topicId === (there.id || unknownTopicId) ? fromSource.ends : undefined;
  const fromHere = copiedOffsetsOf(settings);
  if (fromHere?.topicId !== here.topicId) return copied;
  // That stop has appended a control batch to each partition with records. After a failback both stops are known.
  return fromHere.ends.map((end, partition) => Math.max(end === 0 ? 0 : end + 1, copied?.[partition] ?? 0));
}

/** Equal ACLs grant more here if the brokers enforce less. */
function compareEnforcement(
  { accessRules, deniesWithoutRule }: SourceState,
  target: TargetState,
): readonly Difference[] {
  const describe = (text: string, item: string, value: string): readonly Difference[] => [
    difference('acls', text, { item, remedy: `restart the brokers of this cluster with ${item}=${value}` }),
  ];
  if (accessRules === undefined) return [];
  if (!target.hasAuthorizer && (accessRules.length > 0 || deniesWithoutRule))
    return describe(
      'ACLs are not enforced: this cluster has no authorizer',
      'authorizer.class.name',
      'StandardAuthorizer',
    );
  return target.allowsWithoutRule && deniesWithoutRule
    ? describe(
        'a resource without ACLs is open to all here, and closed in the source cluster',
        allowEveryoneSetting,
        'false',
      )
    : [];
}

function compareRules({ accessRules, identity }: SourceState, target: TargetState): readonly Difference[] {
  const { definition, metadata } = target;
  const isAll = definition.also.includes('all');
  if (accessRules === undefined)
    return isAll || !definition.also.includes('acls')
      ? []
      : [difference('acls', 'ACLs cannot be compared: the source cluster has no authorizer')];
  const marks = new Set(definition.settings.get(copiedRulesKey)?.split(','));
  const isCopied = createRuleFilter(definition, metadata, target);
  const isCompared = (rule: AccessRule): boolean =>
    !isHandedOver(rule, metadata) && (!target.isPartial || mayApplyTo(rule, target.topics));
  const { add, remove } = planRules(
    accessRules,
    metadata.accessRules,
    marks,
    (one) => isCopied(one) && isCompared(one),
  );
  if (add.length + remove.length > 0 && needsAcceptance(identity, marks, { add, remove }))
    return [difference('acls', describeOtherSource(definition.name, { add, remove }))];
  const describe = (rule: AccessRule, text: string, remedy: string, isTemporary = true): Difference =>
    difference('acls', `the ACL "${describeRule(rule)}" ${text}`, { item: describeRule(rule), remedy, isTemporary });
  const adding = new Set(add);
  const isLeft = (rule: AccessRule): boolean =>
    isCompared(rule) && !adding.has(rule) && !metadata.accessRules.has(accessRuleKey(rule));
  const remedyOf = (rule: AccessRule): string => {
    if (isCopied(rule)) return 'it was deleted here; add it again, or delete it in the source cluster';
    return rule.resourceType === 'cluster'
      ? 'it could lock out the operator; set super.users or admin.user in this cluster'
      : 'add --schemas to the mirror';
  };
  return [
    ...add.map((rule) => describe(rule, 'is not copied', accessRuleProblem(rule) ?? wait)),
    ...remove.map((rule) => describe(rule, 'was deleted in the source cluster', wait)),
    ...(isAll ? accessRules.filter(isLeft) : []).map((rule) => describe(rule, 'is not copied', remedyOf(rule), false)),
  ];
}

/** A mirror copies schedules and delayed records only with `--all`, and only from a source that exports them. */
function remedyForDelays({ also }: MirrorDefinition, otherwise: string): string {
  return `${also.includes('all') ? 'upgrade the source cluster' : 'add --all to the mirror'}, or ${otherwise}`;
}
