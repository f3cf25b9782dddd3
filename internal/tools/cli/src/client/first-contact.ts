import { type BrokerConnection, ConnectionError } from '@streambus/client/connection';
import { apis, type MetadataResponse } from '@streambus/kafka';
import { delay, fallbackTo, rethrowProgrammingError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import type { SaslMechanism } from '@streambus/security';
import { formatSocketAddress, isLoopback, parseSocketAddress } from '@streambus/settings';
import { CliError } from '../base/errors.ts';
import type { ClientSecurity } from '../security/client-security.ts';
import type { ClientConnection } from './client-connection.ts';
import { otherBroker } from './client-error.ts';
import { describeFailure, isRefusal, openCheckedBroker } from './open-broker.ts';

/** A starting broker accepts connections, and responds when it is ready. */
const responseTimeoutMs = 15_000;
/** How much later than the fastest broker one may respond, and still be used because it is listed earlier. */
const headStartMs = 250;
/** The lowest version in which an empty list stands for no topic. */
const metadataVersion = 1;
/** The lowest version with the field `isUnconfirmed`. */
const taggedMetadataVersion = 9;
/** For each step of a connection to an advertised broker. After a lost majority, every command waits this long. */
const advertisedTimeoutMs = 1000;
const confirmationBackoffMs = 300;

/**
 * Connects to all addresses at once and authenticates, with fewer retries than the client, so that a mistake shows soon.
 *
 * @param what - the beginning of the error message
 * @returns the connection with the mechanism that has worked, and a responding broker as its first address
 * @throws CliError if no Kafka broker responds; the message describes each address
 */
export async function requireBroker(connection: ClientConnection, what: string): Promise<ClientConnection> {
  const contact = await contactCluster(connection, what);
  contact.broker.close();
  return contact.connection;
}

/**
 * Returns the connection with another form of its password, if brokers accept only that one. The command reports all
 * failures itself, when it connects.
 */
export async function choosePassword(connection: ClientConnection, password: string): Promise<ClientConnection> {
  const { credentials, ...security } = connection.security ?? {};
  if (credentials === undefined || !('user' in credentials)) return connection;
  const other = { ...connection, security: { ...security, credentials: { ...credentials, password } } };
  for (const candidate of [connection, other]) {
    try {
      return await requireBroker(candidate, 'cannot authenticate');
    } catch (thrown) {
      if (!(thrown instanceof CliError)) throw thrown;
      const failures: readonly unknown[] = (thrown.cause as AggregateError).errors;
      if (!failures.some((each) => each instanceof ConnectionError && each.problem === 'wrongCredentials')) break;
    }
  }
  return connection;
}

/** The first broker that responded. */
interface Contact {
  /** The connection, with the SASL mechanism that succeeded. */
  readonly connection: ClientConnection;
  readonly address: string;
  readonly broker: BrokerConnection;
  /** Undefined if nothing depends on it. */
  readonly metadata?: MetadataResponse;
}

/**
 * Like {@link contactBroker}, but leaves a broker that has lost the controller, whose metadata may be stale. If there is
 * no better one, as after a lost majority, that broker is returned with its connection closed.
 *
 * @param confirmWithinMs - refuses such a broker instead, after retrying for this long
 */
export async function contactCluster(
  connection: ClientConnection,
  what: string,
  confirmWithinMs?: number,
): Promise<Contact> {
  const endMs = nodeClock.monotonicMs() + (confirmWithinMs ?? 0);
  for (; ; await delay(nodeClock, confirmationBackoffMs)) {
    const first = await contactBroker(connection, what);
    if (!first.metadata?.isUnconfirmed || connection.onUnconfirmed === undefined) return first;
    // An isolated broker serves only new connections.
    first.broker.close();
    const other = await contactAdvertised(first.metadata, connection);
    if (other !== undefined) return other;
    const problem = `${first.address} has lost contact with the controller, so its data may be out of date; see "streambus cluster status"`;
    if (confirmWithinMs === undefined) {
      connection.onUnconfirmed(problem);
      return first;
    }
    if (nodeClock.monotonicMs() >= endMs) throw new CliError('CLI_FAILED', `${what}: ${problem}`);
  }
}

/** Returns the fastest broker of the same cluster that has contact with the controller. */
async function contactAdvertised(
  { brokers, clusterId }: MetadataResponse,
  given: ClientConnection,
): Promise<Contact | undefined> {
  const quick = { ...given, connectTimeout: advertisedTimeoutMs, contactTimeout: advertisedTimeoutMs };
  const attempts = brokers.map((broker) => contactAddress(formatSocketAddress(broker), quick));
  const confirmed = attempts.map(async (attempt) => {
    const { metadata, address } = await attempt;
    if (metadata?.clusterId === clusterId && !metadata.isUnconfirmed) return attempt;
    throw new Error(`${address} does not know the controller of this cluster`);
  });
  const found = await Promise.any(confirmed).catch(fallbackTo(undefined));
  closeOthers(attempts, found);
  if (found === undefined) return undefined;
  const { security = {} } = found.connection;
  return { ...found, connection: { ...given, security, bootstrapBrokers: withFirst(found.address, given) } };
}

function closeOthers(attempts: readonly Promise<Contact>[], kept: Contact | undefined): void {
  for (const attempt of attempts) attempt.then((other) => other === kept || other.broker.close()).catch(() => {});
}

function withFirst(address: string, { bootstrapBrokers }: ClientConnection): string[] {
  return [...new Set([address, ...bootstrapBrokers])];
}

/** Connects to one of the bootstrap addresses, and leaves the connection open for the caller to close. */
export async function contactBroker(connection: ClientConnection, what: string): Promise<Contact> {
  const attempts = connection.bootstrapBrokers.map((address) => contactAddress(address, connection));
  try {
    const first = await firstInOrder(attempts);
    closeOthers(attempts, first);
    const bootstrapBrokers = withFirst(first.address, connection);
    return { ...first, connection: { ...first.connection, bootstrapBrokers } };
  } catch (thrown) {
    const failures: readonly unknown[] = (thrown as AggregateError).errors;
    const found = failures.map((failure, at) => {
      rethrowProgrammingError(failure);
      return describeFailure(
        connection.bootstrapBrokers[at] ?? '',
        failure,
        connection.contactTimeout ?? responseTimeoutMs,
      );
    });
    // Any other broker would refuse the command too.
    const message = failures.some(isRefusal)
      ? `${what}: ${found.join('; ')}`
      : `${what}: no Kafka broker responds: ${found.join('; ')}; ${otherBroker}`;
    throw new CliError('CLI_FAILED', message, { cause: thrown });
  }
}

/** Keeps to the given order among healthy brokers, so that a command sees what the one before it has changed. */
async function firstInOrder(attempts: readonly Promise<Contact>[]): Promise<Contact> {
  const fastest = await Promise.any(attempts);
  if (attempts.length === 1) return fastest;
  const late = Promise.withResolvers<never>();
  // biome-ignore lint/plugin: all attempts share this timer.
  const timer = nodeClock.setTimer(headStartMs, () => late.reject(new Error('another broker responds sooner')));
  try {
    for (const attempt of attempts) {
      const reached = await Promise.race([attempt, late.promise]).catch(fallbackTo(undefined));
      if (reached !== undefined && !reached.metadata?.isUnconfirmed) return reached;
    }
    return fastest;
  } finally {
    timer.cancel();
  }
}

function contact(address: string, connection: ClientConnection): Promise<Contact> {
  const { contactTimeout: timeoutMs = responseTimeoutMs } = connection;
  return openCheckedBroker(address, connection, timeoutMs, async (broker) => {
    const hasChoice =
      (connection.bootstrapBrokers.length > 1 || connection.onUnconfirmed !== undefined) &&
      broker.versionOf(apis.metadata, taggedMetadataVersion) === taggedMetadataVersion;
    // A broker that requires authentication responds to ApiVersions, and closes the connection at the next request.
    if (!hasChoice && connection.security?.credentials !== undefined) return { connection, address, broker };
    const limits = { version: hasChoice ? taggedMetadataVersion : metadataVersion, timeoutMs };
    const metadata = await broker.call(apis.metadata, { topics: [] }, limits);
    return { connection, address, broker, metadata };
  });
}

/** Connects to one address, and tries mechanisms until authentication succeeds. @throws ClientError */
export async function contactAddress(address: string, given: ClientConnection): Promise<Contact> {
  const { security = {} } = given;
  if (security.credentials === undefined) return contact(address, given);
  const refused: SaslMechanism[] = [];
  let offered: readonly string[] | undefined;
  for (const mechanism of mechanismsFor(security, address)) {
    if (offered?.includes(mechanism) === false) continue;
    try {
      return await contact(address, { ...given, security: { ...security, mechanism } });
    } catch (thrown) {
      if (!(thrown instanceof ConnectionError)) throw thrown;
      if (thrown.problem === 'otherMechanism') offered = thrown.mechanisms;
      else if (thrown.problem === 'wrongCredentials' && 'user' in security.credentials) refused.push(mechanism);
      else throw thrown;
    }
  }
  const message = `${address} ${describeRefusal(security, refused, offered ?? [])}`;
  throw new ConnectionError('CLIENT_LOGIN', message, { problem: 'wrongCredentials' });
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
