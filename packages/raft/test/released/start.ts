import type { Random } from '@streambus/runtime';
import {
  type ConfState,
  createConfState,
  type Entry,
  EntryType,
  emptyBytes,
  emptyHardState,
  emptySnapshot,
  type HardState,
  logIndex,
  type NodeId,
  nodeId,
  noLimit,
  noNode,
  type RaftOptions,
  type Snapshot,
  term,
} from '../../src/index.ts';
import { oneIn, pick, somePayload } from './choices.ts';

export type SharedOptions = Omit<RaftOptions, 'id' | 'applied' | 'confState' | 'strict'>;

/** The content of a node's storage. A snapshot at index 0 holds only the membership. */
export interface Stored {
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
}

/** Chooses limits that a short schedule reaches. An undefined option tests the default. */
export function someOptions(random: Random): SharedOptions {
  const flag = () => pick(random, [undefined, true, false]);
  const rareFlag = () => pick(random, [undefined, undefined, undefined, false, false, true]);
  const readOnlyMode = pick(random, [undefined, 'safe', 'leaseBased'] as const);
  const maxMessageBytes = pick(random, [undefined, 0, 0, 16, 24, 64, noLimit]);
  const hasSmallMessages = maxMessageBytes !== undefined && maxMessageBytes !== noLimit;
  const options = {
    electionTimeoutTicks: pick(random, [3, 3, 4, 6]),
    heartbeatTimeoutTicks: pick(random, [1, 1, 2]),
    asyncStorageWrites: pick(random, [undefined, false, true, true]),
    maxMessageBytes,
    maxCommittedBytesPerReady: pick(random, [undefined, undefined, 1, 18, 40, noLimit]),
    maxUncommittedBytes: pick(random, [undefined, undefined, 1, 8, 44]),
    maxInflightMessages: pick(random, [undefined, 1, 2, 4]),
    maxInflightBytes: hasSmallMessages && oneIn(random, 2) ? maxMessageBytes + pick(random, [0, 4, 20]) : undefined,
    probeTimeoutTicks: pick(random, [undefined, 0, 1, 3]),
    maxPendingReads: pick(random, [undefined, undefined, 1, 2]),
    checkQuorum: readOnlyMode === 'leaseBased' ? pick(random, [undefined, true]) : flag(),
    preVote: flag(),
    guardCommitted: flag(),
    readOnlyMode,
    disableProposalForwarding: rareFlag(),
    disableConfChangeValidation: rareFlag(),
    stepDownOnRemoval: flag(),
  } satisfies Record<keyof SharedOptions, unknown>;
  return options as SharedOptions;
}

function idsFrom(first: number, count: number): NodeId[] {
  return Array.from({ length: count }, (_, at) => nodeId(first + at));
}

function someMembership(random: Random, voters: number, nodes: number): ConfState {
  const others = idsFrom(voters + 1, nodes - voters);
  const learners = others.filter(() => oneIn(random, 3));
  const plain = createConfState(idsFrom(1, voters), learners);
  if (oneIn(random, 16)) return { ...plain, addresses: { 1: 'first' } };
  if (!oneIn(random, 6)) return plain;
  const leaving = others.filter((id) => !learners.includes(id));
  const votersOutgoing = [...plain.voters.filter((id) => id === 1 || oneIn(random, 2)), ...leaving];
  return {
    ...plain,
    votersOutgoing,
    learnersNext: leaving.filter(() => oneIn(random, 2)),
    autoLeave: oneIn(random, 2),
  };
}

/**
 * Entries of the main log have terms that are multiples of this. The entries that only node N has are of terms with the
 * remainder N. Equal index and term then imply equal logs up to there, as Log Matching requires.
 */
const termStride = 8;

function someEntries(random: Random, count: number, after: { index: number; term: number }): Entry[] {
  let current = after.term;
  return Array.from({ length: count }, (_, at) => {
    if (current === 0 || oneIn(random, 3)) current += termStride;
    const index = logIndex(after.index + 1 + at);
    return { term: term(current), index, type: EntryType.normal, data: somePayload(random) };
  });
}

/** What a cluster has agreed on before the schedule begins. */
interface Past {
  readonly snapshot: Snapshot;
  readonly log: readonly Entry[];
  /** How many entries of `log` are committed. */
  readonly committed: number;
}

function someStored(random: Random, { snapshot, log, committed }: Past, id: number, lags: boolean): Stored {
  const base = snapshot.metadata;
  const shared = lags ? random.below(committed + 1) : committed + random.below(log.length - committed + 1);
  const fork = log[shared - 1] ?? base;
  // A node that lacks committed entries must not be electable, so its terms stay below that of the last of them.
  const termLimit = shared < committed ? (log[committed - 1]?.term ?? 0) : Number.POSITIVE_INFINITY;
  const own = someEntries(random, pick(random, [0, 0, 1, 4]), { index: fork.index, term: fork.term + id });
  const entries = [...log.slice(0, shared), ...own.filter((entry) => entry.term < termLimit)];
  const known = random.below(Math.min(shared, committed) + 1);
  // A quorum has seen the highest term that any log can have, so that no term gets a second leader.
  const highestTerm = (log.at(-1) ?? base).term + 5 * termStride;
  const hardState = {
    term: lags ? (entries.at(-1) ?? base).term : term(highestTerm),
    vote: noNode,
    commit: logIndex(base.index + known),
  };
  const compacted = oneIn(random, 3) ? entries[known - 1] : undefined;
  if (compacted === undefined) return { snapshot, entries, hardState };
  const metadata = { ...base, index: compacted.index, term: compacted.term };
  return { snapshot: { data: compacted.data, metadata }, entries: entries.slice(known), hardState };
}

/**
 * The storage of each node, from node 1 on. Most clusters have a past, with logs that diverge, lag or are compacted,
 * because a short schedule would rarely get there from empty logs.
 */
export function someCluster(random: Random): Stored[] {
  const voters = pick(random, [1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 5]);
  const nodes = voters + pick(random, [0, 0, 1, 1, 2]);
  const confState = someMembership(random, voters, nodes);
  // The encoded size of an entry grows at index 128.
  const index = logIndex(pick(random, [0, 1, 1, 1, 5, 122]));
  const isNew = oneIn(random, 5);
  const firstTerm = term(Math.min(index, 1) * (isNew ? 1 : termStride));
  const snapshot = { data: emptyBytes, metadata: { confState, index, term: firstTerm } };
  const log = someEntries(random, random.below(8), snapshot.metadata);
  const past = { snapshot, log, committed: random.below(log.length + 1) };
  const laggingVoter = voters >= 3 && confState.votersOutgoing.length === 0 ? 1 + random.below(voters) : 0;
  return idsFrom(1, nodes).map((id) => {
    const isVoter = id <= voters || confState.votersOutgoing.includes(id);
    // A node that joins later learns the membership from a snapshot, so it can be empty only if the log has one.
    if (!isVoter && index > 0 && !oneIn(random, 3)) return joining;
    if (isNew) return { snapshot, entries: [], hardState: emptyHardState };
    return someStored(random, past, id, !isVoter || id === laggingVoter);
  });
}

const joining: Stored = { snapshot: emptySnapshot, entries: [], hardState: emptyHardState };
