import type { SocketAddress } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';

/** `HOST:PORT`, or `[IPv6]:PORT`. Without a port, 9092. */
const pattern = /^(?:\[([^\]\s]+)\]|([^:\s,/]+))(?::(\d{1,5}))?$/;

/**
 * Parses the bootstrap addresses.
 *
 * @param brokers - one or more addresses, optionally separated by commas as in other clients' configurations
 * @throws ClientError `CLIENT_INVALID`
 */
export function parseBrokers(brokers: string | readonly string[]): readonly SocketAddress[] {
  const texts = typeof brokers === 'string' ? [brokers] : brokers;
  if (!Array.isArray(texts)) throw invalid(String(brokers));
  const addresses = texts
    .flatMap((text) => {
      if (typeof text !== 'string') throw invalid(String(text));
      return text.split(',');
    })
    .map((text) => text.trim())
    .filter((text) => text !== '')
    .map(parseOne);
  if (addresses.length === 0) throw invalid(typeof brokers === 'string' ? JSON.stringify(brokers) : 'an empty array');
  return addresses;
}

function parseOne(text: string): SocketAddress {
  const [, ipv6, name, digits = '9092'] = pattern.exec(text) ?? [];
  const host = ipv6 ?? name;
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65_535) throw invalid(JSON.stringify(text));
  return { host, port };
}

function invalid(shown: string): ClientError {
  return new ClientError(
    'CLIENT_INVALID',
    `the address of a broker is ${shown}; it must be HOST:PORT, such as localhost:9092`,
  );
}
