import { toError } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';

/** Returns the broker's error code from a client error; undefined for other errors. */
function brokerErrorOf(error: Error): string | undefined {
  return 'kafkaError' in error && typeof error.kafkaError === 'string' ? error.kafkaError : undefined;
}

/** Advice for when no broker responds. */
export const otherBroker = 'start one with "streambus dev", or name another with --bootstrap';

const advice: Readonly<Record<string, string>> = {
  UNKNOWN_TOPIC_OR_PARTITION: 'the topic or partition does not exist; create it with "streambus topics create"',
  TOPIC_ALREADY_EXISTS: 'the topic already exists; --if-not-exists accepts that',
  INVALID_REPLICATION_FACTOR:
    'the cluster has fewer brokers, or machines with brokers, than --replicas requests, or all brokers are drained',
  LEADER_NOT_AVAILABLE: 'a partition has no leader; "streambus cluster status" shows which brokers are down',
  MESSAGE_TOO_LARGE: 'a record is larger than the topic allows (max.message.bytes)',
  ...Object.fromEntries(
    ['TOPIC', 'GROUP', 'TRANSACTIONAL_ID', 'CLUSTER', 'DELEGATION_TOKEN'].map((resource) => [
      `${resource}_AUTHORIZATION_FAILED`,
      'the user lacks a permission; "streambus acls list USER" shows its ACLs',
    ]),
  ),
  NOT_ENOUGH_REPLICAS: 'fewer replicas are in sync than min.insync.replicas requires',
};

/** Converts an error of a Kafka client into one line with advice. */
export function toCliError(
  thrown: unknown,
  what: string,
  connection: { readonly bootstrapBrokers: readonly string[] },
): CliError {
  if (thrown instanceof CliError) return thrown;
  const errors = flatten(toError(thrown));
  const brokerError = errors.find((error) => brokerErrorOf(error) !== undefined);
  if (brokerError !== undefined)
    return new CliError('CLI_FAILED', `${what}: ${describeBrokerError(brokerError)}`, { cause: thrown });
  const reason = reasonOf(errors);
  const message = isOfNetwork(errors)
    ? `${what}: no Kafka broker responds at ${connection.bootstrapBrokers.join(',')} (${reason}); ${otherBroker}`
    : `${what}: ${reason}`;
  return new CliError('CLI_FAILED', message, { cause: thrown });
}

/** Broker errors that may be caused by another broker being down. */
const errorsOfMissingBrokers = ['LEADER_NOT_AVAILABLE', 'NOT_ENOUGH_REPLICAS', 'REQUEST_TIMED_OUT'];

/** Whether a broker responded with an error that may be caused by another broker being down. */
export function isOfMissingBroker(thrown: unknown): boolean {
  return errorsOfMissingBrokers.some((name) => isBrokerError(thrown, name));
}

/** Describes a network failure, provided that at least one broker responds. */
export function silentLeader(thrown: unknown): string | undefined {
  const errors = flatten(toError(thrown));
  if (errors.some((error) => brokerErrorOf(error) !== undefined) || !isOfNetwork(errors)) return undefined;
  return `the leader of a partition does not respond (${reasonOf(errors)})`;
}

function isOfNetwork(errors: readonly Error[]): boolean {
  return errors.some((error) =>
    /ECONN|ENOTFOUND|EAI_AGAIN|EHOST|ENET|ETIMEDOUT|CLIENT_UNREACHABLE/.test(codeOf(error)),
  );
}

/** Whether a broker responded with this error, at any depth of the causes. */
export function isBrokerError(thrown: unknown, name: string): boolean {
  return flatten(toError(thrown)).some((error) => brokerErrorOf(error) === name);
}

/** Whether a client failed because a topic does not exist. */
export function isUnknownTopic(thrown: unknown): boolean {
  return isBrokerError(thrown, 'UNKNOWN_TOPIC_OR_PARTITION') || isBrokerError(thrown, 'UNKNOWN_TOPIC_ID');
}

function describeBrokerError(error: Error): string {
  const name = String(brokerErrorOf(error));
  // The client prefixes the broker's message with the operation and the error name.
  return describeError(name, error.message.split(`${name}: `).at(-1));
}

/** Returns a broker's error by name, with advice or the broker's message. */
export function describeError(name: string, detail: string = ''): string {
  const text = advice[name] ?? detail.replaceAll('\n', ' ');
  return text === '' ? name : `${name}: ${text}`;
}

/** Returns the innermost message: errors that combine others, or have a code, often have no message. */
function reasonOf(errors: readonly Error[]): string {
  const telling = errors.findLast(({ message }) => message.trim() !== '');
  if (telling !== undefined) return telling.message.replaceAll('\n', ' ');
  const innermost = errors.at(-1);
  return (innermost && (codeOf(innermost) || innermost.name)) ?? 'unknown reason';
}

export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** Yields the error, the errors that it combines and their causes, outermost first. */
function flatten(error: Error, depth = 0): readonly Error[] {
  if (depth > 8) return [error];
  const inner = error instanceof AggregateError ? error.errors : [];
  const causes = [...inner, error.cause].filter((each): each is Error => each instanceof Error);
  return [error, ...causes.flatMap((cause) => flatten(cause, depth + 1))];
}
