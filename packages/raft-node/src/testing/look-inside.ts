import { assert } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { Replica, type ReplicaInside } from '../driver/replica.ts';

export type { ReplicaInside } from '../driver/replica.ts';

/**
 * Exposes a node's internals, for tests that compare the logs and terms of several nodes.
 *
 * @returns undefined while the node is not running
 */
export function lookInside(node: RaftNode): ReplicaInside | undefined {
  assert(node instanceof Replica, 'only nodes of createRaftNode can be looked into');
  return node.inside;
}
