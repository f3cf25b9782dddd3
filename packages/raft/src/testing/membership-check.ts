import { assert } from '@streambus/runtime';
import { EntryType } from '../types/entry.ts';
import type { LogIndex } from '../types/identifiers.ts';
import type { MemoryNode } from './memory-node.ts';

/**
 * Checks the two conditions under which the quorums of different nodes overlap. A node that breaks one can become a
 * second leader, but a schedule would rarely go on to show that.
 */
export class MembershipCheck {
  readonly #memberships = new Map<LogIndex, string>();
  readonly #validatesChanges: boolean;

  constructor(validatesChanges: boolean) {
    this.#validatesChanges = validatesChanges;
  }

  check(node: MemoryNode): void {
    if (!node.running) return;
    this.#checkAgreement(node);
    if (this.#validatesChanges && node.raft.role === 'candidate') checkCandidate(node);
  }

  /** The membership depends only on the index: the applied one, or that of a snapshot which is not installed yet. */
  #checkAgreement({ id, raft, appliedIndex, firstIndex }: MemoryNode): void {
    const index = Math.max(appliedIndex, firstIndex - 1) as LogIndex;
    const membership = JSON.stringify(raft.status().confState);
    const known = this.#memberships.get(index) ?? membership;
    assert(known === membership, () => `Membership: node ${id} has ${membership} at ${index}, another had ${known}`);
    this.#memberships.set(index, membership);
  }
}

/** A candidate is at most one change behind its log. */
function checkCandidate(node: MemoryNode): void {
  const changes = node.log().filter(({ index, type }) => index > node.appliedIndex && type !== EntryType.normal);
  assert(changes.length <= 1, () => `Membership: node ${node.id} campaigns ${changes.length} changes behind its log`);
}
