import { type Message, MessageType } from '@streambus/raft';
import type { NodeWatch } from '../cluster/node-watch.ts';
import type { SyncedData } from '../disk/synced-data.ts';
import type { CreateInvariant } from './invariant.ts';

/**
 * A node promises nothing to a peer that its disk has not synced. This is checked as each message is sent, because an
 * early promise loses data only if the power fails within the next sync, and usually on several machines.
 */
export const durableBeforePromised: CreateInvariant = (violated) => {
  /** By node, the last entry of the snapshot that it has started from. */
  const restoredUpTo = new Map<number, number>();
  const requireSynced = (node: NodeWatch, isSynced: (synced: SyncedData) => boolean, promise: () => string): void => {
    const { id, synced, blemishes } = node;
    // The frames after injected damage cannot be found.
    if (synced === undefined || blemishes.losses > 0 || blemishes.flipped !== undefined) return;
    if (!isSynced(synced)) violated(`node ${id} ${promise()}, which a power loss would undo now`);
  };
  const requireVote = (node: NodeWatch, term: number, candidate: number): void => {
    const promise = (): string => `gives node ${candidate} its vote in term ${term}`;
    // One record can cover several terms. A node never votes again in a term before its stored one.
    requireSynced(node, (synced) => synced.term > term || synced.hasVote(term, candidate), promise);
  };
  const requireEntry = (node: NodeWatch, { term, index }: Message): void => {
    if (index <= (restoredUpTo.get(node.id) ?? 0)) return;
    // A later leader may have replaced the entry while the acknowledgement waited, even before the entry was written.
    const entryTerm = node.term === term ? node.termAt(index) : undefined;
    const promise = (): string => `acknowledges entry ${index} in term ${term}`;
    requireSynced(
      node,
      (synced) => synced.term > term || (synced.term === term && synced.hasEntry(index, entryTerm)),
      promise,
    );
  };
  const onSent = (node: NodeWatch, message: Message): void => {
    if (message.reject) return;
    if (message.type === MessageType.voteResponse) requireVote(node, message.term, message.to);
    else if (message.type === MessageType.appendResponse) requireEntry(node, message);
  };
  return {
    name: 'Durable Before Promised',
    source: 'Ongaro, dissertation, section 3.8; docs/internals/formats/replication.md',
    onStarted(node) {
      restoredUpTo.set(node.id, node.firstIndex - 1);
    },
    onChange(node, { becameLeader }) {
      // A candidate's own vote is in no message.
      if (becameLeader) requireVote(node, node.term, node.id);
    },
    onSent,
    onBrokerSent: onSent,
    onReplicaReport(node, { via, replica, startOffset, endOffset }) {
      if (endOffset <= startOffset) return;
      const promise = (): string => `reports in a ${via} that it has ${replica} up to offset ${endOffset}`;
      requireSynced(node, (synced) => synced.hasBatch(replica, endOffset), promise);
    },
  };
};
