import { type AccessClient, formatPrincipal, parsePrincipal } from '@streambus/security';

/**
 * The client of a request that a broker forwards, encoded for the client id in the header. Brokers without ACLs send no
 * client id and ignore this one.
 */
export function formatClient({ principal, remoteAddress }: AccessClient): string {
  return `${remoteAddress.host} ${formatPrincipal(principal)}`;
}

/** @returns undefined for a request from a broker without ACLs, or of the broker itself */
export function parseClient(text: string | null): AccessClient | undefined {
  const space = text?.indexOf(' ') ?? -1;
  const principal = parsePrincipal(text?.slice(space + 1) ?? '');
  if (text === null || space < 0 || principal === undefined) return undefined;
  return { principal, remoteAddress: { host: text.slice(0, space) } };
}
