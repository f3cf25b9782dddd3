import { apis, errorCodes } from '@streambus/kafka';
import { nodeRandom } from '@streambus/runtime/node';
import { saltPassword } from '@streambus/security';
import { CliError } from '../base/errors.ts';
import { errorNameOf } from './error-name.ts';
import type { CallBroker } from './protocol-call.ts';

/** The SCRAM mechanisms with Kafka's codes. */
export const scramMechanisms = {
  'SCRAM-SHA-256': { code: 1 },
  'SCRAM-SHA-512': { code: 2 },
} as const;

/** One of {@link scramMechanisms}. */
export type ScramMechanism = keyof typeof scramMechanisms;

/** A user with a password. */
export interface ScramUser {
  readonly user: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
}

const saltBytes = 24;

/** Lists users in the order of their names. @param names - undefined: all; unknown ones are left out */
export async function listUsers(call: CallBroker, names?: readonly string[]): Promise<readonly ScramUser[]> {
  // An empty list stands for all.
  if (names?.length === 0) return [];
  const users = names === undefined ? null : [...new Set(names)].map((name) => ({ name }));
  const { results } = await call(apis.describeUserScramCredentials, { users }, 0);
  return results
    .filter(({ user, errorCode, errorMessage }) => {
      if (errorCode === 0 || errorCode === errorCodes.RESOURCE_NOT_FOUND) return errorCode === 0;
      throw failure(`cannot read user ${user}`, errorCode, errorMessage);
    })
    .map(({ user, credentialInfos }) => ({
      user,
      credentials: credentialInfos
        .map(({ mechanism, iterations }) => ({ mechanism: nameOf(mechanism), iterations }))
        .sort((one, other) => (one.mechanism < other.mechanism ? -1 : 1)),
    }))
    .sort((one, other) => (one.user < other.user ? -1 : 1));
}

/**
 * Sets the password of a user. Only a salted hash of it is sent.
 *
 * @throws CliError with the broker's reason
 */
export async function setPassword(
  call: CallBroker,
  user: string,
  password: string,
  { mechanisms, iterations }: { readonly mechanisms: readonly ScramMechanism[]; readonly iterations: number },
): Promise<void> {
  // A request may name each user once.
  for (const mechanism of mechanisms) {
    const { code } = scramMechanisms[mechanism];
    const salt = nodeRandom.bytes(saltBytes);
    const saltedPassword = await saltPassword(password, { mechanism, salt, iterations });
    const upsertions = [{ name: user, mechanism: code, iterations, salt, saltedPassword }];
    await alter(call, { deletions: [], upsertions }, `cannot set the password of ${user}`);
  }
}

/** Removes all credentials of a user. @throws CliError with the broker's reason */
export async function removeUser(call: CallBroker, { user, credentials }: ScramUser): Promise<void> {
  for (const [index, { mechanism }] of credentials.entries()) {
    const code = scramMechanisms[mechanism as ScramMechanism].code;
    const deletion = { deletions: [{ name: user, mechanism: code }], upsertions: [] };
    // Credentials with the same password go with the first one.
    await alter(call, deletion, `cannot remove ${user}`, index > 0 ? errorCodes.RESOURCE_NOT_FOUND : undefined);
  }
}

async function alter(
  call: CallBroker,
  request: Parameters<typeof call<typeof apis.alterUserScramCredentials>>[1],
  what: string,
  expectedError = 0,
): Promise<void> {
  const { results } = await call(apis.alterUserScramCredentials, request, 0);
  for (const { errorCode, errorMessage } of results) {
    if (errorCode !== 0 && errorCode !== expectedError) throw failure(what, errorCode, errorMessage);
  }
}

function failure(what: string, errorCode: number, errorMessage: string | null): CliError {
  return new CliError('CLI_FAILED', `${what}: ${errorMessage ?? errorNameOf(errorCode)}`);
}

function nameOf(code: number): string {
  return Object.entries(scramMechanisms).find(([, mechanism]) => mechanism.code === code)?.[0] ?? `mechanism ${code}`;
}
