import { checkArgument, is } from '@streambus/runtime';
import { canonicalAddress } from '../quotas/address.ts';

/**
 * Parses a subnet in CIDR notation, as in the host of an ACL (KIP-1276). Bits after the prefix are ignored.
 *
 * @returns a test for IP addresses; undefined if the string is not a subnet
 */
export function parseSubnet(text: string): ((address: string) => boolean) | undefined {
  checkArgument('text', text, is.string);
  const [, base = '', length] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  const network = bitsOf(base);
  // An IPv4 subnet in IPv6 notation is refused, because its prefix length is ambiguous.
  if (network?.length !== (base.includes(':') ? 128 : 32) || Number(length) > network.length) return undefined;
  const prefix = network.slice(0, Number(length));
  return (address) => {
    // Link-local clients have a zone, as in `fe80::1%eth0`.
    const bits = bitsOf(address.replace(/%.*/, ''));
    return bits?.length === network.length && bits.startsWith(prefix);
  };
}

/** The binary digits of an IP address: 32 or 128. */
function bitsOf(text: string): string | undefined {
  const address = canonicalAddress(text);
  if (address === undefined) return undefined;
  const digits = (parts: readonly string[], radix: number, width: number): string =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
  if (!address.includes(':')) return digits(address.split('.'), 10, 8);
  const [head = '', tail = ''] = address.split('::').map((half) => digits(half.match(/[^:]+/g) ?? [], 16, 16));
  return head.padEnd(128 - tail.length, '0') + tail;
}
