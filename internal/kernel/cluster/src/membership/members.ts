import type { MetadataState } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import type { SocketAddress } from '@streambus/runtime';
import { peerAddressOf } from './peer-listener.ts';

/** Ids of all members of the cluster: registered brokers, and initial voters that have not started yet. */
export function memberIds({ brokers }: MetadataState, node: Pick<RaftNode, 'status'>): ReadonlySet<number> {
  const { voters, votersOutgoing, learners } = node.status().members;
  return new Set<number>([...voters, ...votersOutgoing, ...learners, ...brokers.keys()]);
}

/**
 * Addresses for connections between brokers, voters first.
 *
 * @param known - last known address of a broker that is not registered
 */
export function memberAddresses(
  state: MetadataState,
  node: Pick<RaftNode, 'status'>,
  known: (id: number) => SocketAddress | undefined,
): ReadonlyMap<number, SocketAddress> {
  const addresses = new Map<number, SocketAddress>();
  for (const id of memberIds(state, node)) {
    const address = peerAddressOf(state.brokers.get(id)) ?? known(id);
    if (address !== undefined) addresses.set(id, address);
  }
  return addresses;
}
