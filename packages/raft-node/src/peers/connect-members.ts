import type { ConfState } from '@streambus/raft';
import { type Logger, type SocketAddress, silentLogger, toError } from '@streambus/runtime';
import type { Peer, Transport } from '@streambus/transport';
import type { RaftNode } from '../api/raft-node.ts';
import { memberIds } from '../storage/member-ids.ts';

export interface ConnectMembersOptions {
  /**
   * The transport's initial peers. They stay until this node knows the membership. After that they are used for members
   * without a replicated address.
   */
  readonly peers?: readonly Peer[];
  /** Reads a member's address. Default: `host:port`, with an IPv6 address in brackets. */
  readonly parse?: (address: string) => SocketAddress;
  /** Gets an error when an address cannot be used. Default: silent. */
  readonly logger?: Logger;
}

/**
 * Keeps a transport connected with the members of a node's cluster, at the addresses that are replicated with the
 * membership. Call it when both run.
 *
 * A removed member stays among the peers for as long as this process lives, so that it can learn that it was removed.
 *
 * @returns a function that stops it; the peers stay as they are
 */
export function connectMembers(
  node: Pick<RaftNode, 'status' | 'subscribe'>,
  transport: Pick<Transport, 'setPeers'>,
  { peers = [], parse = parseAddress, logger = silentLogger }: ConnectMembersOptions = {},
): () => void {
  let known: ReadonlyMap<number, SocketAddress> = new Map(peers.map(({ id, address }) => [id, address]));
  const move = (moved: ReadonlyMap<number, SocketAddress>): void => {
    const next = new Map([...known, ...moved]);
    transport.setPeers([...next].map(([id, address]) => ({ id, address })));
    known = next;
  };
  const refuse = (member: number, thrown: unknown): void => {
    const hint = "correct the address with changeMembership([{ type: 'update', id, address }])";
    logger.error({ err: toError(thrown), member }, `cannot connect with the members: ${hint}`);
  };
  /** If a member's address is invalid, keep its previous address and still connect to the other members. */
  const connect = (members: ConfState): void => {
    const ids = memberIds(members);
    if (ids.length === 0) return;
    const moved = new Map<number, SocketAddress>();
    for (const id of ids) {
      const address = members.addresses?.[id];
      try {
        if (address !== undefined) moved.set(id, parse(address));
      } catch (thrown) {
        refuse(id, thrown);
      }
    }
    try {
      move(moved);
    } catch {
      for (const [id, address] of moved) {
        try {
          move(new Map([[id, address]]));
        } catch (thrown) {
          refuse(id, thrown);
        }
      }
    }
  };
  connect(node.status().members);
  return node.subscribe((event) => {
    if (event.type === 'membership') connect(event.members);
  });
}

/** @throws Error when it is not `host:port` */
function parseAddress(address: string): SocketAddress {
  const match = /^(?:\[([^\]]+)\]|([^:]+)):([0-9]{1,5})$/.exec(address);
  const host = match?.[1] ?? match?.[2];
  if (host === undefined) throw new Error(`the address is '${address}'; it must be host:port, or [IPv6 address]:port`);
  return { host, port: Number(match?.[3]) };
}
