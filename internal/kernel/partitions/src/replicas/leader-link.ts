import type { PeerRpc } from '@streambus/broker-api';
import { callPeer, type PeerHandler } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import type { FollowerServer, LeaderLink } from '@streambus/replication';

/** Version 17 identifies topics by id (KIP-516) and has the broker epoch of the follower (KIP-903). */
const fetch = { api: apis.fetch, version: 17 };

/** Fetches from a leader with Kafka's Fetch, over the connection between the two brokers. */
export function createLeaderLink(leaderId: number, peers: Pick<PeerRpc, 'call' | 'streams'>): LeaderLink {
  const { streams } = peers;
  return {
    fetch: (request, signal) => callPeer(peers, leaderId, fetch, request, signal),
    stream: {
      get isAvailable() {
        return streams.isAvailable(leaderId);
      },
      send: (message) => streams.sendToLeader(leaderId, message),
      listen: (listener) => streams.listen(leaderId, listener),
    },
  };
}

/** Handles fetches of followers on other brokers. */
export function followerFetches(server: FollowerServer): PeerHandler<typeof apis.fetch> {
  return { api: apis.fetch, handle: (from, request, signal) => server.answer(from, request, signal) };
}
