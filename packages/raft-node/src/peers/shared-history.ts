import { createHash } from 'node:crypto';
import type { Introduce } from '../messages/introduction.ts';
import type { KnownPeers } from '../storage/known-peers.ts';

/** Keeps an introduction small. One common member is enough. */
const maxDigests = 32;

/**
 * Evidence of the cluster that a node belongs to: digests of the storage ids of the members that it has met. These ids
 * are random, so another cluster with the same `clusterId` and first voters has none of them. A digest does not reveal
 * the id, and is valid only from this sender to this receiver, so it can be neither returned nor passed on.
 */
export function historyDigests(known: KnownPeers, from: number, to: number): string[] {
  return known
    .storageIds()
    .slice(0, maxDigests)
    .map((storageId) => digest(storageId, from, to));
}

/** Whether the receiver has met the sender as a member, or both have met the same member. */
export function sharesHistory(known: KnownPeers, from: number, to: number, { storageId, history }: Introduce): boolean {
  return known.storageIds().some((id) => id === storageId || history?.includes(digest(id, from, to)));
}

function digest(storageId: string, from: number, to: number): string {
  return createHash('sha256').update(`${from} ${to} ${storageId}`).digest().toString('base64url', 0, 16);
}
