import { type ConfState, namesMember, type ProgressStatus, type Raft } from '@streambus/raft';
import { memberIds } from '../storage/member-ids.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';
import type { SnapshotExchange } from './snapshot-exchange.ts';
import type { SnapshotFollowers } from './snapshotter.ts';

export interface SnapshotFollowersDependencies {
  readonly raft: Raft;
  readonly storage: ReplicaStorage;
  readonly exchange: SnapshotExchange;
  readonly members: () => ConfState;
}

/** Reports which parts of a leader's snapshot and log its followers still need. Other nodes have no followers. */
export function createSnapshotFollowers({
  raft,
  storage,
  exchange,
  members,
}: SnapshotFollowersDependencies): SnapshotFollowers {
  return {
    areReceiving: () => exchange.isSending,
    areUnnamed() {
      if (raft.role !== 'leader') return false;
      const { confState } = storage.view.snapshot().metadata;
      return memberIds(members()).some((id) => !namesMember(confState, id));
    },
    lackAfter() {
      let index = Number.MAX_SAFE_INTEGER;
      for (const [id, progress] of raft.status().progress) {
        if (id !== raft.id && progress.recentActive) index = Math.min(index, hasUpTo(progress));
      }
      return index;
    },
  };
}

/** The last index that a follower has, or will have after its snapshot. */
function hasUpTo({ state, match, next }: ProgressStatus): number {
  return state === 'replicate' ? match : next - 1;
}
