import { type ApiVersionsRow, apis } from '@streambus/kafka';
import { type Network, toError } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import type { SaslMechanism } from '@streambus/security';
import { isLoopback, parseSocketAddress } from '@streambus/settings';
import { CliError } from '../base/errors.ts';
import type { ClientSecurity } from '../security/client-security.ts';
import { AccessError } from './access-error.ts';
import { MechanismError } from './authenticate.ts';
import { otherBroker } from './client-error.ts';
import type { ClientConnection } from './connection.ts';
import { withClient } from './exchange.ts';

/** A starting broker accepts connections, and responds when it is ready. */
const responseTimeoutMs = 15_000;
/** The lowest version in which an empty list stands for no topic. */
const metadataVersion = 1;

/**
 * Connects to all addresses at once, authenticates, and sends ApiVersions, which every Kafka broker supports. A client
 * library would retry a web server, or a broker that refuses the credentials, for half a minute, and could not say what
 * is wrong.
 *
 * @param what - the beginning of the error message
 * @returns the connection with the mechanism that has worked
 * @throws CliError if no Kafka broker responds; the message describes each address
 */
export async function requireBroker(connection: ClientConnection, what: string): Promise<ClientConnection> {
  return (await contactBroker(connection, what)).connection;
}

/** The first broker that responded. */
interface Contact {
  /** The connection, with the SASL mechanism that succeeded. */
  readonly connection: ClientConnection;
  readonly address: string;
  readonly apiKeys: readonly ApiVersionsRow[];
}

/** Like {@link requireBroker}, and also returns the versions of the broker. */
export async function contactBroker(connection: ClientConnection, what: string): Promise<Contact> {
  const network = createNodeNetwork();
  try {
    return await Promise.any(connection.bootstrapBrokers.map((address) => contact(network, address, connection)));
  } catch (thrown) {
    const failures: readonly unknown[] = thrown instanceof AggregateError ? thrown.errors : [thrown];
    const found = failures.map((failure) => toError(failure).message).join('; ');
    // These brokers responded, and any other broker would return the same error.
    const hasResponse = failures.every((failure) => failure instanceof AccessError);
    const message = hasResponse ? `${what}: ${found}` : `${what}: no Kafka broker responds: ${found}; ${otherBroker}`;
    throw new CliError('CLI_FAILED', message, { cause: thrown });
  }
}

function contact(network: Network, address: string, given: ClientConnection): Promise<Contact> {
  const { security = {} } = given;
  const attempt = (connection: ClientConnection): Promise<Contact> =>
    withClient(network, address, { ...connection, requestTimeout: responseTimeoutMs }, async (client) => {
      const { apiKeys } = await client.call(apis.apiVersions, 0, {});
      // A broker that requires authentication responds to ApiVersions, and closes the connection at the next request.
      if (security.credentials === undefined) await client.call(apis.metadata, metadataVersion, { topics: [] });
      return { connection, address, apiKeys };
    });
  if (security.credentials === undefined) return attempt(given);
  return tryMechanisms(security, address, (mechanism) => attempt({ ...given, security: { ...security, mechanism } }));
}

/** Tries mechanisms until authentication succeeds. */
async function tryMechanisms(
  security: ClientSecurity,
  address: string,
  authenticate: (mechanism: SaslMechanism) => Promise<Contact>,
): Promise<Contact> {
  const refused: SaslMechanism[] = [];
  let offered: readonly string[] | undefined;
  for (const mechanism of mechanismsFor(security, address)) {
    if (offered?.includes(mechanism) === false) continue;
    try {
      return await authenticate(mechanism);
    } catch (thrown) {
      if (!(thrown instanceof MechanismError)) throw thrown;
      offered = thrown.offered ?? offered;
      if (thrown.offered === undefined) refused.push(mechanism);
    }
  }
  throw new AccessError(`${address} ${describeRefusal(security, refused, offered ?? [])}`);
}

function describeRefusal(
  { credentials, mechanism }: ClientSecurity,
  refused: readonly SaslMechanism[],
  offered: readonly string[],
): string {
  const user = credentials !== undefined && 'user' in credentials ? ` as ${credentials.user}` : '';
  if (refused.length > 0) return `refused authentication${user}: wrong user or password (${refused.join(', ')})`;
  return `does not support ${mechanism ?? 'a SASL mechanism that is safe on this connection'}; it supports ${offered.join(', ')}`;
}

/**
 * The mechanisms to try, strongest first: a user may have a password for some of them only. PLAIN reveals the password
 * to any eavesdropper, unless the connection is encrypted.
 */
function mechanismsFor({ mechanism, tls }: ClientSecurity, address: string): readonly SaslMechanism[] {
  if (mechanism !== undefined) return [mechanism];
  const isPrivate = tls !== undefined || isLoopback(parseSocketAddress(address)?.host ?? '');
  return ['SCRAM-SHA-512', 'SCRAM-SHA-256', ...(isPrivate ? (['PLAIN'] as const) : [])];
}
