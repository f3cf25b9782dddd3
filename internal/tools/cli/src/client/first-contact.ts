import { apis } from '@streambus/kafka';
import { type Network, toError } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import type { SaslMechanism } from '@streambus/security';
import { isLoopback, parseSocketAddress } from '@streambus/settings';
import { CliError } from '../base/errors.ts';
import type { ClientSecurity } from '../security/client-security.ts';
import { AccessError } from './access-error.ts';
import { otherBroker } from './client-error.ts';
import type { ClientConnection } from './connection.ts';
import { withClient } from './exchange.ts';
import { MechanismError } from './login.ts';

/** A starting broker accepts connections, and responds when it is ready. */
const answerWithinMs = 15_000;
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
  const network = createNodeNetwork();
  const patient = { ...connection, requestTimeout: answerWithinMs };
  try {
    const contacts = connection.bootstrapBrokers.map((address) => contact(network, address, patient));
    const mechanism = await Promise.any(contacts);
    return mechanism === undefined ? connection : { ...connection, security: { ...connection.security, mechanism } };
  } catch (thrown) {
    const failures: readonly unknown[] = thrown instanceof AggregateError ? thrown.errors : [thrown];
    const found = failures.map((failure) => toError(failure).message).join('; ');
    // These brokers are there, and another one would say the same.
    const isAnswered = failures.every((failure) => failure instanceof AccessError);
    const message = isAnswered ? `${what}: ${found}` : `${what}: no Kafka broker responds: ${found}; ${otherBroker}`;
    throw new CliError('CLI_FAILED', message, { cause: thrown });
  }
}

/** @returns the SASL mechanism, if the connection authenticates */
async function contact(
  network: Network,
  address: string,
  connection: ClientConnection,
): Promise<SaslMechanism | undefined> {
  const { security = {} } = connection;
  if (security.credentials === undefined) {
    await withClient(network, address, connection, async (client) => {
      await client.call(apis.apiVersions, 0, {});
      // Brokers that require authentication respond to the first request, and close the connection after this one.
      await client.call(apis.metadata, metadataVersion, { topics: [] });
    });
    return undefined;
  }
  return findMechanism(security, address, (mechanism) => {
    const attempt = { ...connection, security: { ...security, mechanism } };
    return withClient(network, address, attempt, (client) => client.call(apis.apiVersions, 0, {}));
  });
}

/** Tries mechanisms until authentication succeeds. */
async function findMechanism(
  security: ClientSecurity,
  address: string,
  logIn: (mechanism: SaslMechanism) => Promise<unknown>,
): Promise<SaslMechanism> {
  const refused: SaslMechanism[] = [];
  let offered: readonly string[] | undefined;
  for (const mechanism of mechanismsFor(security, address)) {
    if (offered?.includes(mechanism) === false) continue;
    try {
      await logIn(mechanism);
      return mechanism;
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
 * to everybody in between, unless the connection is encrypted.
 */
function mechanismsFor({ mechanism, tls }: ClientSecurity, address: string): readonly SaslMechanism[] {
  if (mechanism !== undefined) return [mechanism];
  const isPrivate = tls !== undefined || isLoopback(parseSocketAddress(address)?.host ?? '');
  return ['SCRAM-SHA-512', 'SCRAM-SHA-256', ...(isPrivate ? (['PLAIN'] as const) : [])];
}
