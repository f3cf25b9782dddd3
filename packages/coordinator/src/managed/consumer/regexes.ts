import { Deadline } from '../../state/deadlines.ts';
import type { DeadlineEvent, Group } from '../../state/group.ts';
import type { PartitionState, Turn } from '../../state/partition-state.ts';
import { compileTopicPattern } from '../assignors/topic-pattern.ts';
import { type Change, nextEpoch, storeChange } from './change.ts';
import { ConsumerGroup, type RegexSearch } from './consumer-group.ts';
import { regexRecord } from './records.ts';

/** The shortest time between two searches for the topics of a group's regular expressions, as in Kafka. */
const minIntervalMs = 10_000;
/** As in Kafka, patterns are resolved again after this time, because permissions may have changed. */
const maxIntervalMs = 600_000;
/**
 * Number of topic names matched per event-loop turn. The first names take longest, because the library builds its
 * automaton lazily.
 */
const firstMatches = 8;
const maxMatches = 1000;
const nextStepDelayMs = 1;

/** Whether members subscribe by regular expression. */
export function hasRegexes({ groups }: PartitionState): boolean {
  for (const { managed } of groups.values()) {
    if (managed instanceof ConsumerGroup && managed.subscriptions.regexes.size > 0) return true;
  }
  return false;
}

/** Starts a search if the topics of the group's regular expressions are unknown or may have changed. */
export function refreshRegexes({ turn, group, consumers }: Change, maySee: RegexSearch['maySee'] = () => true): void {
  const { subscriptions, topics, search } = consumers;
  if (subscriptions.regexes.size === 0 || search !== undefined) return;
  const { wallTimeMs, monotonicMs } = turn.moment;
  const { isComplete, searchedAtMs } = subscriptions.regexProgress;
  const elapsedMs = searchedAtMs === undefined ? maxIntervalMs : wallTimeMs - searchedAtMs;
  if (elapsedMs >= 0 && elapsedMs < minIntervalMs) return;
  const isOutdated = elapsedMs < 0 || elapsedMs >= maxIntervalMs || consumers.searchedVersion !== topics.version;
  if (!isOutdated && isComplete) return;
  const timer = new Deadline<DeadlineEvent>({ type: 'managed', group, timer: { kind: 'topics' } });
  consumers.search = {
    topicNames: Array.from(topics.all(), ({ name }) => name),
    topicsVersion: topics.version,
    maySee,
    patterns: Array.from(subscriptions.regexes.keys(), (topicRegex) => ({
      topicRegex,
      pattern: compileTopicPattern(topicRegex),
      matches: new Set(),
    })),
    timer,
    position: 0,
    stepSize: firstMatches,
  };
  turn.state.deadlines.set(timer, monotonicMs + nextStepDelayMs);
}

/** Continues the search. */
export function continueSearch(turn: Turn, group: Group, consumers: ConsumerGroup): void {
  const { search } = consumers;
  if (search === undefined) return;
  const { topicNames, patterns, maySee, timer } = search;
  for (let matches = 0; search.position < topicNames.length && matches < search.stepSize; search.position++) {
    const name = topicNames[search.position] ?? '';
    for (const { pattern, matches: found } of patterns) if (pattern?.matches(name) === true) found.add(name);
    matches += patterns.length;
  }
  if (search.position < topicNames.length) {
    search.stepSize = Math.min(2 * search.stepSize, maxMatches);
    turn.state.deadlines.set(timer, turn.moment.monotonicMs + nextStepDelayMs);
    return;
  }
  consumers.search = undefined;
  for (const { matches } of patterns) for (const name of matches) if (!maySee(name)) matches.delete(name);
  finishSearch({ turn, group, consumers, records: [] }, search);
}

function finishSearch(change: Change, { patterns, topicsVersion }: RegexSearch): void {
  const { turn, consumers, records } = change;
  const { subscriptions } = consumers;
  consumers.searchedVersion = topicsVersion;
  let hasChanged = false;
  for (const { topicRegex, matches: topicNames } of patterns) {
    if (!subscriptions.regexes.has(topicRegex)) continue;
    const known = subscriptions.resolved.get(topicRegex);
    const resolved = { topicNames, resolvedAtMs: turn.moment.wallTimeMs };
    subscriptions.resolve(topicRegex, resolved);
    hasChanged ||= !isSameSet(known?.topicNames ?? new Set(), topicNames);
    records.push(regexRecord(consumers, topicRegex, resolved));
  }
  if (hasChanged) nextEpoch(change);
  if (records.length > 0) storeChange(change, undefined);
}

function isSameSet(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  if (one.size !== other.size) return false;
  for (const name of one) if (!other.has(name)) return false;
  return true;
}
