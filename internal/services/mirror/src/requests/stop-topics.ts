import type { MirrorAction } from '@streambus/broker-api';
import {
  type ConfigureTopicCommand,
  type CopiedOffsets,
  copiedOffsetsOf,
  submitEach,
  type Topic,
} from '@streambus/metadata';
import { delay } from '@streambus/runtime';
import { describeFollowing } from '../acls/handed-over.ts';
import { type Difference, difference } from '../comparison/find-missing.ts';
import {
  type MirrorDefinition,
  type MirrorState,
  mirrorsIn,
  removalCommand,
  stateCommand,
} from '../definition/mirror-definition.ts';
import { createTopicFilter } from '../definition/name-patterns.ts';
import type { ReportedPartition } from '../ports/dependencies.ts';
import { takeoverChanges, takeoversOf } from '../returning/takeovers.ts';
import {
  isTruncating,
  isUntruncated,
  phaseOf,
  topicMarks,
  transitions,
  unknownTopicId,
} from '../topics/topic-marks.ts';
import { Comparison, type ComparisonDependencies, type Verdict } from './comparison.ts';
import { nameOf, type ReportOptions } from './partition-reports.ts';
import { Refusal } from './refusal.ts';

/** How long each step waits for partitions that get another leader. */
const leaderTimeoutMs = 10_000;
/** One request waits this long for a mirror that catches up. The client repeats it. */
const catchUpTimeoutMs = 10_000;
/** A stop no longer waits for a mirror that makes no progress for this time and in {@link minAttempts} comparisons. */
const stallTimeoutMs = 3000;
const minAttempts = 3;
const backoffMs = 100;
/** How often a stop halts the copy if the source's schedules run, or a leader moves, at that moment. */
const maxHalts = 5;
/** A failover must not wait for a source that hangs. A healthy one behind a slow link needs several seconds. */
const failoverStepTimeoutMs = 20_000;

export interface StopOptions {
  /** None for the whole mirror. */
  readonly topics: readonly string[];
  readonly acceptLoss: boolean;
  /** Called before the loss becomes final, because the stop may fail after that. */
  readonly onLoss?: (losses: readonly string[]) => void;
}

/** The result of {@link stopTopics}. */
export interface StopResult extends Verdict {
  readonly isStopped: boolean;
  readonly isCatchingUp: boolean;
  readonly advice?: readonly string[];
}

type Dependencies = ComparisonDependencies;
type Partitions = ReadonlyMap<string, ReportedPartition>;

/**
 * Ends the copy of topics, so that producers can write to them. May be repeated after any step:
 *
 * 1. Waits until nothing is missing. The mirror keeps running.
 * 2. Marks the topics, so that no new leader continues the copy, and lets their leaders halt it.
 * 3. Compares again. Unless the loss is accepted, anything missing undoes step 2. If the operator could not have
 *    prevented it, step 1 follows again.
 * 4. Stores where the copied records end. From here on there is no way back.
 * 5. The leaders end their partitions, and the marks are removed. Topics with a partition that has no leader stay as
 *    they are.
 */
export async function stopTopics(
  dependencies: Dependencies,
  mirror: MirrorDefinition,
  options: StopOptions,
  haltsLeft: number = maxHalts,
): Promise<StopResult> {
  const { store, topicsOf } = dependencies;
  const { topics: patterns, acceptLoss } = options;
  const { name } = mirror;
  const isWhole = patterns.length === 0;
  const stepTimeoutMs = acceptLoss ? failoverStepTimeoutMs : undefined;
  using comparison = new Comparison(dependencies, mirror, { patterns, stepTimeoutMs });
  await comparison.refresh();
  const unknown = comparison.topics.length === 0 ? patterns : unmatched(dependencies, name, patterns);
  if (unknown.length > 0) throw new Refusal('UNKNOWN_TOPIC_OR_PARTITION', `${name} has no topic ${unknown.join(', ')}`);
  const refuse = async (verdict: Verdict, isCatchingUp: boolean): Promise<StopResult> => {
    await configure(dependencies, comparison.topics.filter(isResumable), transitions.resume);
    if (isWhole) await changeState(dependencies, name, 'stopping', 'active');
    return { ...verdict, isStopped: false, isCatchingUp };
  };

  await resumeUncompared(dependencies, name, comparison.topics.filter(isResumable));
  const { verdict: before, isCatchingUp } = await catchUp(dependencies, comparison, acceptLoss);
  if (before.missing.length > 0 && !acceptLoss) return refuse(before, isCatchingUp);

  await comparison.shareRestorePoints();
  const unfinished = comparison.topics.flatMap(unfinishedFailback);
  if (isWhole) await changeState(dependencies, name, 'active', 'stopping');
  await configure(dependencies, comparison.topics, transitions.halt);
  const { topics } = comparison;
  const drained = await collect(dependencies, 'drain', name, topics, { checkRemote: true });
  const after = await comparison.final({ problem: before.problem, partitions: [...drained.values()] });
  const completeUntilMs = unfinished.length > 0 ? -1 : after.completeUntilMs;
  const verdict = { ...after, completeUntilMs, missing: [...after.missing, ...unfinished] };
  if (verdict.missing.length > 0 && !acceptLoss) {
    const refused = await refuse(verdict, false);
    if (haltsLeft === 1 || !isTransient(verdict.missing)) return refused;
    return await stopTopics(dependencies, mirror, options, haltsLeft - 1);
  }

  const advice = isWhole
    ? [...(await comparison.leftOut()), ...(await comparison.surplus())]
    : describeFollowing(name, topics, store.state);
  if (verdict.missing.length > 0) options.onLoss?.(verdict.missing.map(({ message }) => message));
  const stopped = await finishStop(dependencies, name, topics, drained, verdict.missing.length > 0);
  const isStopped = comparison.topics.length === 0;
  if (isWhole && topicsOf(name).length === 0) {
    const [refusal] = await submitEach(dependencies, [removalCommand(mirror)]);
    if (refusal !== undefined && store.state.resourceConfigs.mirror.has(name))
      throw new Refusal('INVALID_REQUEST', `its topics are stopped, but ${refusal.message}; repeat the command`);
  }
  const partitions = verdict.partitions.map((one) => (stopped.has(one.topic) ? { ...one, state: 'stopped' } : one));
  return { ...verdict, partitions, isStopped, isCatchingUp: false, advice };
}

const isResumable = ({ configs }: Topic): boolean => phaseOf(configs) === 'halted';

/** These cannot be verified while a leader or coordinator moves, as they do for some time after a broker's start. */
const unverifiedKinds: ReadonlySet<string> = new Set(['partition', 'groups', 'source']);

/**
 * Whether all differences can occur although the source's applications are stopped: something could not be verified, or
 * a topic is behind whose schedules or delayed records have changed too.
 */
function isTransient(missing: readonly Difference[]): boolean {
  const delivering = new Set(missing.filter(({ kind }) => kind === 'delayed').map(({ topic }) => topic));
  return missing.every(
    ({ kind, topic, isTemporary }) => isTemporary && (unverifiedKinds.has(kind) || delivering.has(topic)),
  );
}

/** Undoes an interrupted stop of the topics that have to be compared again, which only a running copy does. */
async function resumeUncompared(dependencies: Dependencies, mirror: string, halted: readonly Topic[]): Promise<void> {
  if (halted.length === 0) return;
  const names = halted.map(({ name }) => name);
  const { partitions } = await dependencies.reports.ask('report', mirror, names);
  const compared = new Map(partitions.filter(({ isCompared }) => isCompared).map((one) => [nameOf(one), one]));
  const current = dependencies.topicsOf(mirror).filter((topic) => names.includes(topic.name) && isResumable(topic));
  const uncompared = current.filter((topic) => !hasAll(topic, compared));
  await configure(dependencies, uncompared, transitions.resume);
}

/** The patterns that match no topic of the mirror. Stopped topics count, so that a partial stop can be repeated. */
function unmatched({ store }: Dependencies, mirror: string, patterns: readonly string[]): readonly string[] {
  const names = [...store.state.topics.values()]
    .filter(({ configs }) =>
      configs.has(topicMarks.name) ? configs.get(topicMarks.name) === mirror : configs.has(topicMarks.copied),
    )
    .map(({ name }) => name);
  return patterns.filter((pattern) => pattern !== '' && !names.some(createTopicFilter(pattern)));
}

function unfinishedFailback({ name: topic, configs }: Topic): readonly Difference[] {
  // Its own records stand at the offsets of the source's, so a comparison of end offsets understates the loss.
  if (isUntruncated(configs)) {
    const text = 'its failback has not begun, so it keeps its own records and lacks all new ones of the source cluster';
    return [difference('topic', text, { topic })];
  }
  if (!isTruncating(configs)) return [];
  const text =
    'its failback is not finished, so a partition that was offline may keep its own records, and groups that have read truncated records may skip new ones; reset them';
  return [difference('groups', text, { topic })];
}

/** Compares until nothing is missing, or waiting does not help. */
async function catchUp(
  { clock }: Dependencies,
  comparison: Comparison,
  acceptLoss: boolean,
): Promise<{ readonly verdict: Verdict; readonly isCatchingUp: boolean }> {
  const startedMs = clock.monotonicMs();
  const startedWallMs = clock.wallTimeMs();
  let best = { backlog: Number.POSITIVE_INFINITY, atMs: startedMs, attempt: 0 };
  for (let attempt = 0; ; attempt++) {
    const verdict = await comparison.final();
    const nowMs = clock.monotonicMs();
    const temporary = verdict.missing.filter(({ isTemporary }) => isTemporary);
    const isHalted = verdict.missing.some(
      ({ kind, isTemporary }) => kind === 'paused' || (kind === 'source' && !isTemporary),
    );
    if (temporary.length === 0 || isHalted) return { verdict, isCatchingUp: false };
    const backlog = temporary.reduce((sum, { offsets }) => sum + 1 + offsets, 0);
    if (backlog < best.backlog) best = { backlog, atMs: nowMs, attempt };
    if (nowMs - best.atMs > stallTimeoutMs && attempt - best.attempt >= minAttempts)
      return { verdict, isCatchingUp: false };
    if (nowMs - startedMs > catchUpTimeoutMs) {
      // Only newer records are missing, so the source is still being written, and a smaller backlog is no progress.
      const isWritten = verdict.completeUntilMs > startedWallMs && temporary.some(({ kind }) => kind === 'records');
      if (isWritten || acceptLoss || best.attempt > 0)
        return { verdict, isCatchingUp: !isWritten && temporary.length === verdict.missing.length };
    }
    await delay(clock, backoffMs * Math.min(attempt + 1, 10));
  }
}

/** Steps 4 and 5. @returns the topics that are writable now */
export async function finishStop(
  dependencies: Dependencies,
  mirror: string,
  topics: readonly Topic[],
  drained: Partitions,
  acceptLoss: boolean,
): Promise<ReadonlySet<string>> {
  const ready = topics.filter((topic) => hasAll(topic, drained));
  await configure(dependencies, ready, (topic) => {
    // A stop that is repeated, or that cancels a failback, takes nothing over.
    const count = takeoversOf(topic.configs) + Number(!topic.configs.has(topicMarks.copied));
    return transitions.end(topic, sharedOffsets(topic, drained), takeoverChanges(dependencies.store.state, count));
  });
  // Until now, a concurrent stop that was refused could resume the copy. Groups must not skip what it has added.
  const halted = await collect(dependencies, 'drain', mirror, ready);
  const finished = await collect(dependencies, 'finish', mirror, ready, { acceptLoss });
  const over = ready.filter((topic) => hasAll(topic, finished));
  const names = over.map(({ name }) => name);
  const appended = new Map(
    Array.from(finished, ([key, { endOffset }]) => [
      key,
      [halted.get(key)?.endOffset ?? endOffset, endOffset] as const,
    ]),
  );
  if (names.length > 0) await dependencies.reports.ask('advance', mirror, names, { appended });
  await configure(dependencies, over, transitions.release);
  return new Set(names);
}

/** Runs an action on the leaders of all partitions, and retries for partitions that have no leader. */
async function collect(
  { clock, reports }: Dependencies,
  action: MirrorAction,
  mirror: string,
  topics: readonly Topic[],
  options: ReportOptions = {},
): Promise<Partitions> {
  const partitions = new Map<string, ReportedPartition>();
  const untilMs = clock.monotonicMs() + leaderTimeoutMs;
  for (let left = topics; left.length > 0;) {
    const names = left.map(({ name }) => name);
    for (const partition of (await reports.ask(action, mirror, names, options)).partitions)
      if (!partitions.has(nameOf(partition))) partitions.set(nameOf(partition), partition);
    left = left.filter((topic) => !hasAll(topic, partitions));
    if (clock.monotonicMs() > untilMs) break;
    if (left.length > 0) await delay(clock, backoffMs);
  }
  return partitions;
}

function hasAll({ name, partitions }: Topic, collected: Partitions): boolean {
  return partitions.every((_, partition) => collected.has(nameOf({ topic: name, partition })));
}

/**
 * The offsets up to which both clusters have the same records. An interrupted stop may already have ended some
 * partitions.
 */
function sharedOffsets({ name, configs, partitions }: Topic, drained: Partitions): CopiedOffsets {
  const topicId = configs.get(topicMarks.topicId) || unknownTopicId;
  const ends = partitions.map((_, partition) => drained.get(nameOf({ topic: name, partition }))?.endOffset ?? 0);
  return copiedOffsetsOf(configs) ?? { topicId, ends };
}

/** Leaves a mirror alone that a concurrent command changes. Its removal notices that. */
async function changeState(
  dependencies: Dependencies,
  name: string,
  from: MirrorState,
  to: MirrorState,
): Promise<void> {
  const now = mirrorsIn(dependencies.store.state).find((mirror) => mirror.name === name);
  if (now?.state === from) await submitEach(dependencies, [stateCommand(now, to)]);
}

/** @throws Refusal unless each topic is changed, was deleted, or was taken further by a concurrent stop */
async function configure(
  dependencies: Dependencies,
  topics: readonly Topic[],
  commandOf: (topic: Topic) => ConfigureTopicCommand,
): Promise<void> {
  const refusals = await submitEach(dependencies, topics.map(commandOf));
  const refusal = refusals.find(
    (one) => one !== undefined && one.code !== 'UNKNOWN_TOPIC' && one.code !== 'STALE_CONFIG',
  );
  if (refusal !== undefined) throw new Refusal('INVALID_REQUEST', refusal.message);
}
