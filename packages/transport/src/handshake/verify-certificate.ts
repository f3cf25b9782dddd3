import type { TlsPeer } from '@streambus/runtime';
import type { NodeId } from '../api/options.ts';
import type { Refusal } from '../wire/hello.ts';

/**
 * Checks whether the certificate of a peer belongs to this node id.
 *
 * @param id - the id in the hello; undefined without a hello
 * @param names - the names of which the certificate must have one
 * @returns the reason for a refusal; undefined when the certificate is valid
 */
export function checkPeerCertificate(peer: TlsPeer, id?: NodeId, names?: readonly string[]): Refusal | undefined {
  if (!peer.verified) return { reason: 'certificate', detail: peer.problem };
  if (names === undefined || names.some((name) => peer.names.includes(name))) return undefined;
  return {
    reason: 'certificate-name',
    detail: `${id === undefined ? 'the node' : `node ${id}`} needs a certificate with the name ${quoted(names)}; this one has: ${peer.names.join(', ') || 'none'}`,
  };
}

/** `'node-1'`, or `'node-1001' or 'node-1'`. */
export function quoted(names: readonly string[]): string {
  return names.map((name) => `'${name}'`).join(' or ');
}
