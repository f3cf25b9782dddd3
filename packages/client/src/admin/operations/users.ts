import { type AlterUserScramCredentialsRequest, apis, errorCodes } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import type { ScramMechanism } from '@streambus/security';
import { ClientError } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { requireSuccess } from './results.ts';
import type { AdminTransport } from './transport.ts';

/** A user that authenticates with a password. */
export interface UserSummary {
  readonly user: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
}

/** How a password is set. */
export interface PasswordOptions {
  /** Default: both. */
  readonly mechanisms?: readonly ('SCRAM-SHA-256' | 'SCRAM-SHA-512')[] | undefined;
  /** From 4096 to 16,384. Default 8192. */
  readonly iterations?: number | undefined;
  /**
   * For a leaked password: also closes the user's connections on all brokers, and deletes its delegation tokens and all
   * its earlier credentials. Fails without a change if the user does not exist, or a broker is too old for that.
   * Default false.
   */
  readonly disconnect?: boolean | undefined;
}

/** The protocol's codes (KIP-554). */
const mechanismCodes = new Map<ScramMechanism, number>([
  ['SCRAM-SHA-256', 1],
  ['SCRAM-SHA-512', 2],
]);
const scramMechanisms = [...mechanismCodes.keys()];
const saltBytes = 24;
const iterationBounds = { min: 4096, max: 16_384 } as const;

/** Lists users in name order. @param names - default: all; unknown ones are left out @throws ClientError */
export async function listUsers(transport: AdminTransport, names?: readonly string[]): Promise<readonly UserSummary[]> {
  // The protocol reads an empty array as all users.
  if (names?.length === 0) return [];
  const users = names === undefined ? null : Array.from(new Set(names), (name) => ({ name }));
  const response = await transport.call('any', apis.describeUserScramCredentials, { users });
  requireSuccess(response, 'cannot list users');
  const found = response.results.filter(({ errorCode }) => errorCode !== errorCodes.RESOURCE_NOT_FOUND);
  for (const entry of found) requireSuccess(entry, `cannot read the user ${entry.user}`);
  return found
    .map(({ user, credentialInfos }) => ({
      user,
      credentials: credentialInfos
        .toSorted((one, other) => one.mechanism - other.mechanism)
        .map(({ mechanism, iterations }) => ({ mechanism: mechanismName(mechanism), iterations })),
    }))
    .sort((one, other) => (one.user < other.user ? -1 : 1));
}

/** Creates a user or changes its password. Only a salted hash is sent. @throws ClientError */
export async function setPassword(
  transport: AdminTransport,
  random: Pick<Random, 'bytes'>,
  user: string,
  password: string,
  { mechanisms = scramMechanisms, iterations = 8192, disconnect = false }: PasswordOptions = {},
): Promise<void> {
  const { min, max } = iterationBounds;
  if (!Number.isInteger(iterations) || iterations < min || iterations > max)
    throw new ClientError('CLIENT_INVALID', `iterations is ${iterations}; it must be an integer from ${min} to ${max}`);
  if (!Array.isArray(mechanisms))
    throw new ClientError('CLIENT_INVALID', `mechanisms is ${JSON.stringify(mechanisms)}; it must be an array`);
  if (mechanisms.length === 0)
    throw new ClientError('CLIENT_INVALID', 'mechanisms is empty; it must name at least one');
  if (typeof disconnect !== 'boolean') throw new ClientError('CLIENT_INVALID', 'disconnect must be true or false');
  const coded = Array.from(new Set(mechanisms), (mechanism) => ({ mechanism, code: mechanismCode(mechanism) }));
  // Loading the SASL code would slow down the start of every program.
  const { revokingSaltPrefix, saltPassword } = await import('@streambus/security');
  const upsertions: Upsertion[] = [];
  for (const { mechanism, code } of coded) {
    const salt = random.bytes(saltBytes);
    if (disconnect) salt.set(Buffer.from(revokingSaltPrefix));
    const saltedPassword = await saltPassword(password, { mechanism, salt, iterations });
    upsertions.push({ name: user, mechanism: code, iterations, salt, saltedPassword });
  }
  if (disconnect) return replaceCredentials(transport, user, upsertions);
  const what = `cannot set the password of ${user}`;
  const store = async (some: readonly Upsertion[]) => {
    const request = { deletions: [], upsertions: some };
    return (await transport.call('controller', apis.alterUserScramCredentials, request)).results;
  };
  const results = await store(upsertions);
  // StreamBus stores both credentials atomically. For Kafka and older brokers, a request may name a user only once.
  if (results.some(({ errorCode }) => errorCode === errorCodes.DUPLICATE_RESOURCE)) {
    for (const upsertion of upsertions) requireSuccess((await store([upsertion]))[0], what);
  } else {
    requireSuccess(results.find(({ errorCode }) => errorCode !== errorCodes.NONE) ?? results[0], what);
  }
}

type Upsertion = AlterUserScramCredentialsRequest['upsertions'][number];

/** StreamBus reads mechanism 0 as all credentials and sessions of the user. To other brokers, the request is invalid. */
async function replaceCredentials(
  transport: AdminTransport,
  user: string,
  upsertions: readonly Upsertion[],
): Promise<void> {
  const what = `cannot set the password of ${user}`;
  const request = { deletions: [{ name: user, mechanism: 0 }], upsertions };
  const [result] = (await transport.call('controller', apis.alterUserScramCredentials, request)).results;
  const unsupported = (outcome: string): ClientError =>
    protocolError(
      what,
      errorCodes.INVALID_REQUEST,
      `the broker is too old to disconnect a user, or is not StreamBus, ${outcome}; change the password without disconnecting, and restart every broker`,
    );
  if (result?.errorCode === errorCodes.DUPLICATE_RESOURCE) throw unsupported('so nothing was changed');
  if (result?.errorCode === errorCodes.UNSUPPORTED_SASL_MECHANISM) throw unsupported('and has refused the request');
  requireSuccess(result, what);
  if (result.errorMessage !== 'disconnected') throw unsupported('but may have changed the password');
}

/**
 * Deletes all credentials of a user, also those missing from `credentials`: a broker's list may lag behind the controller.
 *
 * @throws ClientError; `RESOURCE_NOT_FOUND` if there were none
 */
export async function deleteUser(transport: AdminTransport, { user, credentials }: UserSummary): Promise<void> {
  const what = `cannot delete the user ${user}`;
  let hasDeleted = false;
  for (const mechanism of new Set([...scramMechanisms, ...credentials.map((each) => each.mechanism)])) {
    const request = { deletions: [{ name: user, mechanism: mechanismCode(mechanism) }], upsertions: [] };
    const [result] = (await transport.call('controller', apis.alterUserScramCredentials, request)).results;
    if (result?.errorCode === errorCodes.RESOURCE_NOT_FOUND) continue;
    requireSuccess(result, what);
    hasDeleted = true;
  }
  if (!hasDeleted) throw protocolError(what, errorCodes.RESOURCE_NOT_FOUND);
}

function mechanismCode(name: string): number {
  const code = mechanismCodes.get(name as ScramMechanism);
  if (code !== undefined) return code;
  throw new ClientError('CLIENT_INVALID', `the mechanism is ${name}; it must be one of ${scramMechanisms.join(', ')}`);
}

function mechanismName(code: number): string {
  return scramMechanisms.find((name) => mechanismCodes.get(name) === code) ?? `mechanism ${code}`;
}
