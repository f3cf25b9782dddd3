import { deepStrictEqual, ok } from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { ListOptions, LookupOptions, Row } from '@streambus/raft-node';
import { type Rank, valueCount } from './definitions.ts';

export type Lookup = Pick<ListOptions, 'limit' | 'reverse'> & LookupOptions<number, 'rank', number>;
/** A lookup is refused while any row cannot be indexed. */
export type LookupResult = readonly Row<number>[] | 'refused';

/** A transaction in which a leader has deleted expired rows. */
export interface Sweep {
  readonly keys: readonly string[];
  /** The highest value that was due when it committed, by that leader's definition. */
  readonly dueUpTo: number;
}

/** The id of a writing run, or a sweep. */
export type Commit = number | Sweep;

/** A call that a function has made on one table, with what it returned. */
export type Step =
  | { readonly type: 'get'; readonly key: string; readonly found: number | undefined }
  | { readonly type: 'list'; readonly options: ListOptions; readonly found: readonly Row<number>[] }
  | { readonly type: 'lookup'; readonly rank: Rank; readonly options: Lookup; readonly found: LookupResult }
  | { readonly type: 'set'; readonly key: string; readonly value: number }
  | { readonly type: 'delete'; readonly key: string };

/** One run of a function. */
export interface Run {
  readonly id: number;
  readonly steps: Step[];
}

/** A call of `transact` or `read`. Its times are from one counter, so no two are equal. */
export interface Call {
  readonly began: number;
  readonly runs: Run[];
  ended?: number;
  /** `wrote` and `observed` name the run whose result or exception reached the caller. */
  outcome?: { readonly type: 'wrote' | 'observed'; readonly run: Run } | { readonly type: 'rejected' | 'unknown' };
}

type Model = ReadonlyMap<string, number>;

/**
 * Checks that a history is strictly serializable, against a plain Map. The order of the writing runs is given, so no
 * search is needed. Each call that wrote nothing gets the earliest state that explains it.
 *
 * @returns the final state
 */
export function checkHistory(calls: readonly Call[], order: readonly Commit[]): Model {
  const runs = new Map(calls.flatMap((call) => call.runs.map((run) => [run.id, run] as const)));
  let last: Model = new Map();
  const states = [last];
  for (const commit of order) {
    const next = typeof commit === 'number' ? replay(runs.get(commit)?.steps ?? [], last) : expire(commit, last);
    ok(next !== undefined, `not serializable: run ${commit} has committed, but has read another state`);
    last = next;
    states.push(last);
  }
  const placed: { readonly ended: number; readonly position: number }[] = [];
  for (const call of calls) {
    const earlier = placed.filter(({ ended }) => ended < call.began);
    const position = place(call, Math.max(0, ...earlier.map((each) => each.position)), order, states);
    if (position !== undefined && call.ended !== undefined) placed.push({ ended: call.ended, position });
  }
  return last;
}

/**
 * @param earliest - the latest state that a call has seen or produced which ended before this one began
 * @returns the state that the call has seen or produced; undefined if it has failed
 */
function place(call: Call, earliest: number, order: readonly Commit[], states: readonly Model[]): number | undefined {
  const { outcome, began } = call;
  ok(outcome !== undefined, `the call at ${began} has never ended`);
  const commits = order.filter((id) => call.runs.some((run) => run.id === id));
  if (outcome.type === 'unknown') ok(commits.length <= 1, `the call at ${began} has committed twice`);
  else
    deepStrictEqual(
      commits,
      outcome.type === 'wrote' ? [outcome.run.id] : [],
      `the outcome of the call at ${began} is false`,
    );
  for (const id of commits) ok(order.indexOf(id) >= earliest, `not strict: run ${id} precedes a call that had ended`);
  if (outcome.type === 'wrote') return order.indexOf(outcome.run.id) + 1;
  if (outcome.type !== 'observed') return undefined;
  const position = states.findIndex((state, at) => at >= earliest && replay(outcome.run.steps, state) !== undefined);
  ok(position >= 0, `not strict: run ${outcome.run.id} has read a state that is outdated or was never committed`);
  return position;
}

/** @returns the state after the steps; undefined if one of them would have returned something else */
function replay(steps: readonly Step[], before: Model): Model | undefined {
  const state = new Map(before);
  for (const step of steps) {
    if (step.type === 'set') state.set(step.key, step.value);
    else if (step.type === 'delete') state.delete(step.key);
    else if (!isDeepStrictEqual(step.found, resultOf(step, state))) return undefined;
  }
  return state;
}

function expire({ keys, dueUpTo }: Sweep, before: Model): Model {
  const state = new Map(before);
  for (const key of keys) {
    const value = state.get(key);
    const isDue = value !== undefined && value >= valueCount && value <= dueUpTo;
    ok(isDue, `not serializable: row ${key} has expired with ${value}, when times up to ${dueUpTo} were due`);
    state.delete(key);
  }
  return state;
}

function resultOf(step: Extract<Step, { readonly found: unknown }>, state: Model): typeof step.found {
  if (step.type === 'get') return state.get(step.key);
  return step.type === 'list' ? listOf(state, step.options) : lookupOf(state, step.rank, step.options);
}

export function lookupOf(state: Model, rank: Rank, { equals, range, cursor, limit, reverse }: Lookup): LookupResult {
  const { from = -Infinity, after = -Infinity, before = Infinity } = range ?? {};
  const matches = (at: number | undefined): boolean =>
    at !== undefined && at === (equals ?? at) && at >= from && at > after && at < before;
  const compare = (one: Row<number>, other: Row<number>): number =>
    (reverse ? -1 : 1) *
    (Number(rank(one.value)) - Number(rank(other.value)) || Number(one.key > other.key) - Number(one.key < other.key));
  try {
    for (const value of state.values()) rank(value);
  } catch {
    return 'refused';
  }
  return listOf(state, {})
    .filter((row) => matches(rank(row.value)) && (cursor === undefined || compare(row, cursor) > 0))
    .sort(compare)
    .slice(0, limit);
}

export function listOf(
  state: Model,
  { prefix = '', from = '', after, before, limit, reverse }: ListOptions,
): Row<number>[] {
  const rows = [...state]
    .map(([key, value]) => ({ key, value }))
    .filter(({ key }) => key.startsWith(prefix) && key >= from)
    .filter(({ key }) => (after === undefined || key > after) && (before === undefined || key < before))
    .sort((one, other) => (one.key < other.key ? -1 : 1));
  return (reverse ? rows.reverse() : rows).slice(0, limit);
}
