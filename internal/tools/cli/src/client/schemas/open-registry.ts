import { fallbackTo } from '@streambus/runtime';
import { CliError } from '../../base/errors.ts';
import type { ClientConnection } from '../client-connection.ts';
import { requireBroker } from '../first-contact.ts';
import { RegistryClient } from './registry-client.ts';

/** Opens the registry that an option names, with the credentials for brokers. Default: the brokers' own registry. */
export function openRegistry(option: string, given: string | undefined, connection: ClientConnection): RegistryClient {
  const { bootstrapBrokers, security } = connection;
  const scheme = security?.tls === undefined ? 'http' : 'https';
  const urls =
    given === undefined ? bootstrapBrokers.map((address) => `${scheme}://${address}`) : [checkUrl(option, given)];
  // The brokers serve both protocols on one port, and Kafka's tells more about a mistake in TLS or credentials.
  const diagnose =
    given === undefined ? () => requireBroker(connection, 'cannot reach the schema registry') : undefined;
  // A silent first address would otherwise cost a whole timeout.
  const findUrl = async (): Promise<string | undefined> => {
    const reached = urls.length > 1 ? await diagnose?.().catch(fallbackTo(undefined)) : undefined;
    return reached && `${scheme}://${reached.bootstrapBrokers[0]}`;
  };
  return new RegistryClient({ urls, findUrl, diagnose, credentials: security?.credentials, tls: security?.tls });
}

/** @throws CliError CLI_USAGE */
export function checkUrl(option: string, url: string): string {
  if (URL.canParse(url) && /^https?:$/.test(new URL(url).protocol)) return url;
  throw new CliError(
    'CLI_USAGE',
    `${option} ${url} is not a schema registry URL; allowed: http://HOST:PORT and https://HOST`,
  );
}
