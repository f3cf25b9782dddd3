import type { Rule } from '@streambus/runtime';
import { tryParseAddress } from './parse-address.ts';

const wildcardHost = /^[0.:]+$/;

/** Undefined unless the value is an address. */
function hostOf(value: unknown, minPort: number): string | undefined {
  const address = typeof value === 'string' ? tryParseAddress(value) : undefined;
  return address !== undefined && address.port >= minPort && address.port <= 65_535 ? address.host : undefined;
}

const isDialable = (host: string | undefined): boolean => host !== undefined && !wildcardHost.test(host);

const form = '"host:port", with an IPv6 address in brackets';
const dialableForm = `${form}, that other nodes can dial; a wildcard such as 0.0.0.0 belongs in listen`;

export const listenRule: Rule = [(value) => hostOf(value, 1) !== undefined, form];

/** An address that peers dial. */
export const addressRule: Rule = [(value) => isDialable(hostOf(value, 1)), dialableForm];

/** As {@link addressRule}, or with port 0, which only a node's own address may have. */
export const peerAddressRule: Rule = [(value) => isDialable(hostOf(value, 0)), dialableForm];
