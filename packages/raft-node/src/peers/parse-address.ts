import type { SocketAddress } from '@streambus/runtime';

/** @throws Error when it is not `host:port` */
export function parseAddress(address: string): SocketAddress {
  const parsed = tryParseAddress(address);
  if (parsed !== undefined) return parsed;
  throw new Error(`the address is '${address}'; it must be host:port, or [IPv6 address]:port`);
}

export function tryParseAddress(address: string): SocketAddress | undefined {
  const match = /^(?:\[([^\]]+)\]|([^:]+)):([0-9]{1,5})$/.exec(address);
  const host = match?.[1] ?? match?.[2];
  return host === undefined ? undefined : { host, port: Number(match?.[3]) };
}
