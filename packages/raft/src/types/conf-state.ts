import type { NodeId } from './identifiers.ts';

/**
 * The membership in snapshots and storage (`raftpb.ConfState`). All lists are sorted by id.
 *
 * Invariants, which the core checks:
 * 1. `votersOutgoing` is empty unless the configuration is joint.
 * 2. No learner is in `voters` or `votersOutgoing`.
 * 3. `learnersNext` is a subset of `votersOutgoing`.
 * 4. `autoLeave` is false unless the configuration is joint.
 */
export interface ConfState {
  /** Voters; in a joint configuration the incoming ones. */
  readonly voters: readonly NodeId[];
  /** Members that receive the log and do not vote (dissertation, section 4.2.1). */
  readonly learners: readonly NodeId[];
  /** Outgoing voters of a joint configuration. */
  readonly votersOutgoing: readonly NodeId[];
  /** Outgoing voters that become learners when the joint configuration ends. */
  readonly learnersNext: readonly NodeId[];
  /** Whether the leader leaves the joint configuration automatically. */
  readonly autoLeave: boolean;
  /**
   * How members are reached, by id; absent where no member has an address. The caller adds them to the membership of a
   * snapshot, which carries them to followers. The core does not read them, and no membership that it returns has them.
   */
  readonly addresses?: MemberAddresses;
}

/** The addresses of nodes, by node id. */
export type MemberAddresses = Readonly<Record<number, string>>;

/** The membership of a node that is not in a cluster yet. */
export const emptyConfState: ConfState = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
};

/** Creates a membership that is not joint. */
export function createConfState(voters: readonly NodeId[], learners: readonly NodeId[] = []): ConfState {
  const ascending = (ids: readonly NodeId[]): NodeId[] => [...ids].sort((a, b) => a - b);
  return { ...emptyConfState, voters: ascending(voters), learners: ascending(learners) };
}

/** Whether this node is a voter or a learner. */
export function namesMember(state: ConfState, id: NodeId): boolean {
  return state.voters.includes(id) || state.learners.includes(id) || state.votersOutgoing.includes(id);
}
