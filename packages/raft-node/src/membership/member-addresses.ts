import { CodecError, decodeMemberAddresses, encodeMemberAddresses } from '@streambus/codec/raft';
import { type ConfState, emptyBytes, type MemberAddresses, namesMember, nodeId } from '@streambus/raft';
import type { RaftMember } from '../api/membership.ts';

const maxAddressBytes = 1024;

/** @returns why a member's address is refused, if it is */
export function problemOfAddress({ id, address }: RaftMember): string | undefined {
  if (address === undefined) return undefined;
  const bytes = new TextEncoder().encode(address).length;
  if (bytes >= 1 && bytes <= maxAddressBytes && address.isWellFormed()) return undefined;
  return `the address of node ${id} has ${bytes} bytes; it must be 1 to ${maxAddressBytes} bytes of UTF-8`;
}

/** The addresses of the members that have one; undefined if no member does. */
export function addressesOf(members: readonly RaftMember[]): MemberAddresses | undefined {
  const addresses = members.flatMap(({ id, address }) => (address === undefined ? [] : [[id, address] as const]));
  return addresses.length === 0 ? undefined : Object.fromEntries(addresses);
}

/**
 * The context of a membership change. It is empty without addresses, so that the change has the same bytes as in
 * versions without them.
 */
export function encodeAddresses(addresses: MemberAddresses | undefined): Uint8Array {
  return addresses === undefined ? emptyBytes : encodeMemberAddresses(addresses);
}

/** Returns the new membership with its addresses: the existing ones, and those in the change's context. */
export function withAddresses(after: ConfState, before: ConfState, context: Uint8Array): ConfState {
  const all = { ...before.addresses, ...decodeContext(context) };
  const addresses = Object.entries(all).filter(([id]) => namesMember(after, nodeId(Number(id))));
  return addresses.length === 0 ? after : { ...after, addresses: Object.fromEntries(addresses) };
}

/** A context without valid addresses is ignored on every node, so all nodes compute the same membership. */
function decodeContext(context: Uint8Array): MemberAddresses {
  if (context.length === 0) return {};
  try {
    return decodeMemberAddresses(context);
  } catch (thrown) {
    if (thrown instanceof CodecError) return {};
    throw thrown;
  }
}
