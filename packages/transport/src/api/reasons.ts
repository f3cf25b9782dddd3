/**
 * Why a handshake was rejected. On the wire a reason is its position in this list plus one, so new reasons go to the
 * end.
 *
 * - `malformed`: the connection does not use this protocol, or breaks its rules; also when only one side uses TLS.
 * - `version`: the nodes have no common protocol version.
 * - `wrong-cluster`: the cluster ids differ.
 * - `unknown-node`: the node is not among the peers.
 * - `wrong-node`: the dialler reached another node than it intended.
 * - `self`: the node connected to itself.
 * - `duplicate-node`: another process with this node id, of the same or an earlier incarnation, is connected.
 * - `certificate`: the certificate is invalid, or its CA is not trusted.
 * - `certificate-name`: the certificate is valid and belongs to another node.
 * - `other-direction`: not an error. The node with the lower id dials; when the other one dials, it is dialled at once.
 * - `timeout`: the handshake took too long.
 * - `too-many`: a newer handshake replaced this one, because too many were unfinished.
 * - `stopping`: the peer is shutting down.
 */
export const refusalReasons = [
  'malformed',
  'version',
  'wrong-cluster',
  'unknown-node',
  'wrong-node',
  'self',
  'duplicate-node',
  'certificate',
  'certificate-name',
  'other-direction',
  'timeout',
  'too-many',
  'stopping',
] as const;

/** One of {@link refusalReasons}. */
export type RefusalReason = (typeof refusalReasons)[number];

/**
 * Why an attempt to connect failed: a rejection by either side ({@link refusalReasons}), or a problem on the network:
 *
 * - `refused`: no process listens at the address.
 * - `unreachable`: no response in time, an unknown host name, or no route.
 * - `lost`: the connection ended during the handshake, for example because only the peer uses TLS.
 * - `tls`: the TLS handshake failed, for example because the peer does not use TLS.
 */
export const connectFailures = [
  'malformed',
  'version',
  'wrong-cluster',
  'unknown-node',
  'wrong-node',
  'self',
  'duplicate-node',
  'certificate',
  'certificate-name',
  'other-direction',
  'timeout',
  'too-many',
  'stopping',
  'refused',
  'unreachable',
  'lost',
  'tls',
] as const;

/** One of {@link connectFailures}. */
export type ConnectFailure = (typeof connectFailures)[number];

/**
 * Why an established connection ended. On the wire a reason is its position in this list plus one, so new reasons go to
 * the end.
 *
 * - `stopped`: the peer is shutting down.
 * - `ended`: the peer closed the connection, as the system does when a process ends.
 * - `reset`: the peer's machine or a device on the path reset the connection.
 * - `silent`: one of the nodes received nothing for its `idleTimeoutMs`.
 * - `replaced`: the peer has a newer connection, because it restarted or closed this one.
 * - `removed`: one of the nodes removed the other from its peers.
 * - `protocol`: one side broke the protocol or did not pause for a slow handler, or a handler threw; see the log.
 * - `local-stop`: this transport was stopped.
 */
export const peerDownReasons = [
  'stopped',
  'ended',
  'reset',
  'silent',
  'replaced',
  'removed',
  'protocol',
  'local-stop',
] as const;

/** One of {@link peerDownReasons}. */
export type PeerDownReason = (typeof peerDownReasons)[number];

/**
 * Why a message was dropped before it was sent.
 *
 * - `queue-full`: `maxQueuedMessages` or `maxQueuedBytes` of the channel is reached.
 * - `too-large`: the message is larger than `maxMessageBytes` of this node or of the peer.
 * - `peer-down`: the peer is not connected, and has been away for `breakerOpensAfterMs` or the channel has
 *   `whilePeerIsDown: 'drop'`.
 * - `no-such-channel`: the peer does not have this channel.
 * - `unknown-peer`: no peer has this id. Counted for the transport, not for a peer.
 * - `stopped`: the transport is not running. Counted for the transport.
 */
export const sendDropCauses = [
  'queue-full',
  'too-large',
  'peer-down',
  'no-such-channel',
  'unknown-peer',
  'stopped',
] as const;

/** One of {@link sendDropCauses}. */
export type SendDropCause = (typeof sendDropCauses)[number];

/**
 * Why a message was dropped on arrival.
 *
 * - `undecodable`: the codec threw.
 * - `no-handler`: this node has no handler for the channel.
 */
export const receiveDropCauses = ['undecodable', 'no-handler'] as const;

/** One of {@link receiveDropCauses}. */
export type ReceiveDropCause = (typeof receiveDropCauses)[number];
