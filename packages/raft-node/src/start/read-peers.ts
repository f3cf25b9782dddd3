import type { RaftMember } from '../api/membership.ts';
import { maxNodeId } from '../driver/settings.ts';
import { invalidOptions } from '../errors/errors.ts';
import { parseAddress } from '../peers/parse-address.ts';

/**
 * Reads the option `peers`, whose addresses are checked already.
 *
 * @param what - the public function, for error messages
 * @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID`
 */
export function readPeers(
  what: string,
  addresses: Readonly<Record<number, string>>,
  nodeId: number,
): { readonly members: readonly Required<RaftMember>[]; readonly ownAddress: string } {
  const members = Object.entries(addresses).map(([id, address]) => ({ id: parseId(what, id), address }));
  const portless = members.find(({ id, address }) => id !== nodeId && parseAddress(address).port === 0);
  if (portless !== undefined)
    throw invalidOptions(
      `peers.${portless.id} of ${what} is "${portless.address}"; only this node's own address may have port 0`,
    );
  const ownAddress = addresses[nodeId];
  if (ownAddress !== undefined) return { members, ownAddress };
  const ids = members.map(({ id }) => id).join(', ');
  throw invalidOptions(`peers of ${what} has the ids [${ids}]; it must include nodeId, which is ${nodeId}`);
}

function parseId(what: string, key: string): number {
  const id = Number(key);
  if (/^[1-9][0-9]*$/.test(key) && id <= maxNodeId) return id;
  throw invalidOptions(`peers of ${what} has the key "${key}"; each must be a node id, an integer from 1`);
}
