import { assert } from '@streambus/runtime';
import type { Proposal, ReadRequest, TransferRequest } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import { noNode } from '../types/identifiers.ts';
import { createMessage } from '../types/message.ts';
import { proposalDropped } from './proposals.ts';

/** Passes a request on to the leader (section 6.2), or drops it if none is known. `from` keeps naming its origin. */
export function forward(node: NodeState, { kind, original }: Proposal | ReadRequest | TransferRequest): void {
  assert(node.role.kind !== 'leader', 'a leader forwards a request');
  if (node.leader === noNode) return;
  const from = original.from === noNode ? node.id : original.from;
  // A transfer is meant for this term's leader only.
  const term = kind === 'transferLeader' ? node.term : original.term;
  node.effects.send(createMessage({ ...original, term, from, to: node.leader }));
}

/** As {@link forward}, but the proposer is told when its proposal is dropped. */
export function forwardProposal(node: NodeState, proposal: Proposal): void {
  const { id, leader, term } = node;
  if (leader === noNode) throw proposalDropped('RAFT_NO_LEADER', `node ${id} knows no leader in term ${term}`);
  if (node.settings.disableProposalForwarding) {
    throw proposalDropped('RAFT_NOT_LEADER', `node ${id} follows node ${leader} and must not forward`);
  }
  forward(node, proposal);
}
