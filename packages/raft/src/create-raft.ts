import { assert, checkArgument, checkFields, is, warnOnce } from '@streambus/runtime';
import type { RaftOptions } from './api/options.ts';
import type { Raft, RaftDependencies, SnapshotStatus } from './api/raft.ts';
import type { Ready, Role } from './api/ready.ts';
import type { Status } from './api/status.ts';
import { Batches } from './batches.ts';
import { encodeConfChange } from './membership/conf-change-codec.ts';
import { toConfState } from './membership/membership.ts';
import { unplacedEntry } from './messages/wire.ts';
import { NodeState } from './node/node-state.ts';
import { toSettings } from './node/settings.ts';
import { statusOf } from './node/status.ts';
import { campaignOnRequest } from './rules/campaign.ts';
import { resign } from './rules/handover.ts';
import { receive, tick } from './rules/inputs.ts';
import { acceptData } from './rules/proposals.ts';
import { reconfigure } from './rules/reconfiguration.ts';
import * as rules from './types/argument-rules.ts';
import { type ConfChange, type ConfChangeV2, toConfChangeV2 } from './types/conf-change.ts';
import { type ConfState, namesMember } from './types/conf-state.ts';
import { type Entry, EntryType } from './types/entry.ts';
import { RaftError } from './types/errors.ts';
import { isLocalThread, type LogIndex, type NodeId, noNode, type Term } from './types/identifiers.ts';
import {
  createMessage,
  isLocalMessage,
  isResponseMessage,
  type Message,
  MessageType,
  messageTypeName,
} from './types/message.ts';

const dependencyRules = {
  storage: is.withMethods('a Storage', 'initialState', 'entries', 'term', 'firstIndex', 'lastIndex', 'snapshot'),
  random: is.withMethods('a Random', 'below'),
  logger: is.optional(is.logger),
};
const snapshotStatusRule = is.oneOf('finished', 'failed');

/**
 * Creates the core of a node. It starts as a follower without a leader.
 *
 * @throws RaftError `RAFT_OPTIONS_INVALID`
 */
export function createRaft(options: RaftOptions, dependencies: RaftDependencies): Raft {
  return new CheckedRaft(startNode(options, dependencies));
}

/**
 * The first half of {@link createRaft}, for test tools that look at the node's state.
 *
 * @internal
 */
export function startNode(options: RaftOptions, dependencies: RaftDependencies): NodeState {
  checkFields('createRaft', dependencies, dependencyRules);
  return new NodeState(toSettings(options, dependencies.logger), dependencies);
}

/**
 * The public face of a node. It checks arguments and passes them on; the protocol starts in `rules/inputs.ts`.
 *
 * @internal
 */
export class CheckedRaft implements Raft {
  readonly #node: NodeState;
  readonly #batches: Batches;

  constructor(node: NodeState) {
    this.#node = node;
    this.#batches = new Batches(node);
  }

  get id(): NodeId {
    return this.#node.id;
  }

  get role(): Role {
    return this.#node.role.kind;
  }

  get term(): Term {
    return this.#node.term;
  }

  get leader(): NodeId {
    return this.#node.leader;
  }

  get commit(): LogIndex {
    return this.#node.log.commit;
  }

  get lastIndex(): LogIndex {
    return this.#node.log.lastIndex;
  }

  tick(): void {
    tick(this.#node);
  }

  step(message: Message): void {
    rules.checkShape('message', message, rules.message);
    if (!isLocalThread(message.from)) checkPeerMessage(this.#node, message);
    if (message.to === this.#node.id || message.to === noNode) receive(this.#node, message);
    else reportMisrouted(this.#node, message);
  }

  propose(data: readonly Uint8Array[]): void {
    rules.checkShape('data', data, rules.proposals);
    if (data.length === 0) return;
    const node = this.#node;
    if (node.role.kind === 'leader') acceptData(node, node.role, data);
    else this.#propose(data.map((payload) => unplacedEntry(EntryType.normal, payload)));
  }

  proposeConfChange(change: ConfChange | ConfChangeV2): void {
    rules.checkShape('change', change, rules.confChange);
    const { type, data } = encodeConfChange(change);
    this.#propose([unplacedEntry(type, data)]);
  }

  readIndex(context: Uint8Array): void {
    checkArgument('context', context, is.bytes);
    assert(context.length > 0, 'the context of a read is empty; it must tell this read from others');
    const entries = [unplacedEntry(EntryType.normal, context)];
    receive(this.#node, createMessage({ type: MessageType.readIndex, entries }));
  }

  transferLeadership(to: NodeId): void {
    checkArgument('to', to, rules.count);
    // The wire format names the target in `from`, where a follower would replace 0 with its own id.
    if (to === noNode) return;
    receive(this.#node, createMessage({ type: MessageType.transferLeader, from: to }));
  }

  forgetLeader(): void {
    receive(this.#node, createMessage({ type: MessageType.forgetLeader }));
  }

  campaign(): void {
    campaignOnRequest(this.#node);
  }

  resign(): void {
    const { role } = this.#node;
    if (role.kind === 'leader') resign(this.#node, role, 'requested');
  }

  reportUnreachable(id: NodeId): void {
    checkArgument('id', id, rules.count);
    const { role } = this.#node;
    if (role.kind === 'leader') role.replicas.find(id)?.becameUnreachable(role.clock);
  }

  reportSnapshot(id: NodeId, status: SnapshotStatus): void {
    checkArgument('id', id, rules.count);
    checkArgument('status', status, snapshotStatusRule);
    const { role } = this.#node;
    if (role.kind === 'leader') role.replicas.find(id)?.snapshotEnded(status, role.clock);
  }

  applyConfChange(change: ConfChange | ConfChangeV2): ConfState {
    rules.checkShape('change', change, rules.confChange);
    return toConfState(reconfigure(this.#node, toConfChangeV2(change)));
  }

  hasReady(): boolean {
    return this.#batches.hasWork;
  }

  ready(): Ready {
    return this.#batches.take();
  }

  advance(): void {
    this.#batches.advance();
  }

  status(): Status {
    return statusOf(this.#node);
  }

  #propose(entries: readonly Entry[]): void {
    receive(this.#node, createMessage({ type: MessageType.propose, entries }, this.id));
  }
}

/** Refuses what no member would send over the network. */
function checkPeerMessage(node: NodeState, { type, from }: Message): void {
  if (isLocalMessage(type)) {
    const text = `message ${messageTypeName(type)} from node ${from} never crosses the network`;
    throw new RaftError('RAFT_LOCAL_MESSAGE', text);
  }
  if (isResponseMessage(type) && !namesMember(node.membership, from)) {
    const text = `message ${messageTypeName(type)} came from node ${from}, which is not a member`;
    throw new RaftError('RAFT_PEER_UNKNOWN', text);
  }
}

/**
 * A message for another node is ignored. A heartbeat's commit index, for example, holds only for its recipient's log.
 * It is no error, because networks do this when an address is reused, and Raft tolerates the loss.
 */
function reportMisrouted({ id, logger }: NodeState, { from, to, type }: Message): void {
  logger.debug({ from, to, type }, 'raft ignored a message for another node');
  warnOnce(
    `Raft node ${id} ignores messages for other nodes, and has received one. Check the addresses of its peers`,
    'SB_RAFT_WRONG_RECIPIENT',
  );
}
