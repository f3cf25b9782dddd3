import type { ConfState } from '@streambus/raft';
import {
  checkArgument,
  checkResult,
  defineOptions,
  is,
  type LogFields,
  type Logger,
  type OptionsReader,
  type SocketAddress,
  silentLogger,
  toError,
  type WarningCode,
  type WithDefaults,
  warnOnce,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import type { UnknownNode } from '../api/membership.ts';
import type { RaftNode } from '../api/raft-node.ts';
import { invalidOptions } from '../errors/errors.ts';
import { memberIds } from '../storage/member-ids.ts';
import { addressExchangeOf } from './address-exchange.ts';
import { FounderWatch } from './founder-watch.ts';
import { GuestList } from './guest-list.ts';
import { parseAddress } from './parse-address.ts';
import {
  type DiscoveryTransport,
  discoverPeers,
  type PeerAddress,
  peerList,
  unusableAddress,
} from './peer-discovery.ts';

export interface ConnectMembersOptions {
  /**
   * The transport's initial peers. They are tried besides the replicated addresses. Include this node, so that it can
   * announce its address before it knows the membership, and after it has moved.
   */
  readonly peers?: readonly PeerAddress[];
  /**
   * Whether a node may connect that is not a member, is not in `peers`, and is not connected with one of those. It
   * is also asked about removed members. A node still needs the transport's `clusterId`, and with TLS a valid
   * certificate. An admitted node can propose entries and membership changes.
   *
   * Default: such a node is only a guest, which cannot propose, read or use the application's channels. If it shows
   * that it has met a member that this node has met, it can lead this node after two election timeouts without a leader.
   * Any guest can stop a sole founder that has never met a member, by reporting that it knows it with another directory.
   * A joining node without other nodes in `peers` admits all nodes until it has joined. With this option there are no
   * guests.
   */
  readonly admitsUnknown?: (node: UnknownNode) => boolean;
  /** Reads a member's address. Default: `host:port`, with an IPv6 address in brackets. */
  readonly parse?: (address: string) => SocketAddress;
  /** Gets an error when an address cannot be used. Default: silent. */
  readonly logger?: Logger;
}

/** Time for a removed node to learn of its removal, and to get the result of a change that it has proposed. */
const noticeTicks = 30;

const readOptions: OptionsReader<
  ConnectMembersOptions,
  WithDefaults<ConnectMembersOptions, 'admitsUnknown'>
> = defineOptions(
  'connectMembers',
  () =>
    z.object({
      peers: z._default(z.custom<readonly PeerAddress[]>(...peerList), []),
      admitsUnknown: z.optional(z.custom<ConnectMembersOptions['admitsUnknown']>(...is.function)),
      parse: z._default(z.custom<typeof parseAddress>(...is.function), () => parseAddress),
      logger: z._default(z.custom<Logger>(...is.logger), () => silentLogger),
    }),
  invalidOptions,
);

/**
 * Keeps a transport connected with a node's cluster: {@link discoverPeers} with the addresses that are replicated with
 * the membership. Call it when both run. Members and `peers` can then connect, and the nodes that they are connected
 * with, so that a node which is new or lags behind reaches members that it does not know yet.
 *
 * A removed member stays among the peers for as long as this process lives, so that it can learn that it was removed.
 * If `admitsUnknown` refuses it, it is disconnected after 30 ticks instead, unless it is in `peers`.
 * Members that `forceNewCluster` has removed are not dialed: a copy of a directory would displace the connections of its
 * original.
 *
 * For a node that has moved, call `changeMembership([{ type: 'update', id, address }])`.
 *
 * @returns a function that stops it; the peers stay as they are
 */
export function connectMembers(
  node: Pick<RaftNode, 'status' | 'subscribe'>,
  transport: DiscoveryTransport,
  options?: ConnectMembersOptions,
): () => void {
  checkArgument('node', node, is.withMethods('a RaftNode', 'status', 'subscribe'));
  const { peers: configured, admitsUnknown, parse, logger } = readOptions(options);
  const exchange = addressExchangeOf(node);
  const { wasLost, isLost, provisional } = exchange;
  const peers = configured.filter(({ id }) => !wasLost(id));
  /** The configured addresses of lost members. They may be the originals', so a recorded address replaces them. */
  const withheld = configured.filter(({ id }) => wasLost(id));
  const recorded = new Map<number, SocketAddress>();
  /** A member whose address is invalid keeps its previous one. */
  const record = (members: ConfState): readonly PeerAddress[] => {
    for (const id of memberIds(members)) {
      if (isLost(id)) continue;
      const text = members.addresses?.[id];
      if (text === undefined) {
        for (const peer of withheld) if (peer.id === id) recorded.set(id, peer.address);
        continue;
      }
      try {
        recorded.set(id, checkResult('parse', parse(text), is.address));
      } catch (thrown) {
        logger.error({ err: toError(thrown), member: id }, unusableAddress);
      }
    }
    return Array.from(recorded, ([id, address]) => ({ id, address }));
  };
  const admits = (unknown: UnknownNode): boolean => {
    const { nodeId, members } = node.status();
    const ids = memberIds(members);
    // A node that waits to be added has no other way to learn of its cluster.
    const admitsAll = admitsUnknown === undefined && ids.length === 0 && configured.every(({ id }) => id === nodeId);
    if (admitsAll || (unknown.isReferred && !provisional.isEmpty)) provisional.add(unknown.id);
    if (admitsAll || unknown.isReferred || ids.some((id) => id === unknown.id)) return true;
    return admitsUnknown === undefined ? false : admitsUnknown(unknown);
  };
  const checkProvisional = (): void => {
    const { nodeId, leader, members } = node.status();
    const ids = memberIds(members);
    // Until the applied entries name the leader, it would be taken for a stranger.
    if (ids.includes(nodeId) && ids.includes(leader)) exchange.onStrangers?.(provisional.takeStrangers(ids));
  };
  const warned = new Set<WarningCode>();
  const warn = (message: string, fields: LogFields & { code: WarningCode }): void => {
    if (warned.has(fields.code)) return;
    warned.add(fields.code);
    if (logger === silentLogger) warnOnce(message, fields.code);
    else logger.warn(fields, message);
  };
  const onStranger = (id: number): void => {
    const message = `node ${id} may not connect, because it is not a member; add it with changeMembership, or admit it with admitsUnknown`;
    warn(message, { peer: id, code: 'SB_RAFT_UNKNOWN_NODE' });
  };
  const founder = new FounderWatch({ node, transport, exchange, warn });
  const guests = new GuestList({ transport, exchange, logger, onStranger });
  exchange.onNotAdmitted = admitsUnknown === undefined ? (peer) => guests.add(peer) : undefined;
  exchange.isExcluded = (id) => exchange.wasRemoved(id) && !isAdmittedBy(admitsUnknown, id);
  const members = record(node.status().members);
  const discovery = discoverPeers(node, transport, { peers, members, admitsUnknown: admits, logger });
  const unsubscribe = node.subscribe((event) => {
    if (event.type !== 'membership') return;
    discovery.setMembers(record(event.members));
    guests.promote(memberIds(event.members));
  });
  const excludedTicks = new Map<number, number>();
  exchange.onTick = () => {
    guests.onTick();
    founder.onTick();
    if (!provisional.isEmpty) checkProvisional();
    if (admitsUnknown === undefined) return;
    for (const id of [...recorded.keys()]) {
      const ticks = exchange.isExcluded(id) ? (excludedTicks.get(id) ?? 0) + 1 : 0;
      excludedTicks.set(id, ticks);
      if (ticks !== noticeTicks) continue;
      excludedTicks.delete(id);
      recorded.delete(id);
      discovery.setMembers(record(node.status().members));
    }
  };
  return () => {
    exchange.onTick = undefined;
    exchange.onNotAdmitted = undefined;
    guests.clear();
    unsubscribe();
    discovery.stop();
  };
}

/** A callback that fails admits no node. The discovery logs its error when that node dials. */
export function isAdmittedBy(admitsUnknown: ConnectMembersOptions['admitsUnknown'], id: number): boolean {
  try {
    return checkResult('admitsUnknown', admitsUnknown?.({ id, isReferred: false }) ?? false, is.boolean);
  } catch {
    return false;
  }
}
