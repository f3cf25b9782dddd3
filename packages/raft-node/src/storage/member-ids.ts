import type { ConfState, NodeId } from '@streambus/raft';

export function memberIds({ voters, votersOutgoing, learners }: ConfState): readonly NodeId[] {
  return [...new Set([...voters, ...votersOutgoing, ...learners])].sort((one, other) => one - other);
}
