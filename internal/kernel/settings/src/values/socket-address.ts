import type { SocketAddress } from '@streambus/runtime';

/**
 * Parses `HOST:PORT`, with an IPv6 address in brackets: `127.0.0.1:9092`, `broker-1.example:9092`, `[::1]:0`.
 *
 * @returns undefined if the text has another format
 */
export function parseSocketAddress(text: string): SocketAddress | undefined {
  const match = /^(?:\[([0-9A-Fa-f:.%a-zA-Z]*:[0-9A-Fa-f:.%a-zA-Z]*)\]|([A-Za-z0-9._-]+)):([0-9]{1,5})$/.exec(text);
  if (match === null) return undefined;
  const host = match[1] ?? match[2];
  const port = Number(match[3]);
  return host === undefined || port > 65535 ? undefined : { host, port };
}

/** The inverse of {@link parseSocketAddress}. */
export function formatSocketAddress(address: SocketAddress): string {
  return address.host.includes(':') ? `[${address.host}]:${address.port}` : `${address.host}:${address.port}`;
}

/** Whether an address is reachable only from this machine. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^(?:::ffff:)?127(?:\.[0-9]{1,3}){3}$/i.test(host);
}

/** The addresses that stand for all addresses of a machine, as the URL parser writes them: IPv4, IPv6, and IPv4 in IPv6. */
const wildcards: readonly string[] = ['0.0.0.0', '[::]', '[::ffff:0:0]'];

/** Whether an address stands for all addresses of a machine: a server can listen on it, and no client can connect to it. */
export function isWildcard(host: string): boolean {
  // The URL parser knows all notations of an address, such as 0 and 0:0:0:0:0:0:0:0.
  const url = URL.parse(`http://${host.includes(':') ? `[${host}]` : host}/`);
  return url !== null && wildcards.includes(url.hostname);
}
