import type { SocketAddress } from '@streambus/runtime';
import { type BrokerConfig, formatSocketAddress } from '@streambus/settings';

/** A browser cannot open a wildcard address, so use the loopback address. */
const loopback: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': '::1' };

/** The console's URL for a browser on this machine; undefined if the broker has no console. */
export function consoleUrlOf(
  { adminConsole, adminTls }: BrokerConfig,
  admin: SocketAddress | undefined,
): string | undefined {
  if (admin === undefined || !adminConsole) return undefined;
  const host = loopback[admin.host] ?? admin.host;
  return `${adminTls ? 'https' : 'http'}://${formatSocketAddress({ ...admin, host })}/`;
}

/** The console's part of the ready line. */
export function consoleField(url: string | undefined): string {
  return url === undefined ? '' : ` console=${url}`;
}
