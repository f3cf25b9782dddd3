import { apis, errorCodes } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import { type ScramMechanism, saltPassword, scramMechanisms } from '@streambus/security';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError, requireSuccess } from '../http/console-error.ts';
import type { UserList } from '../schemas/access.ts';

/** Kafka's codes. */
const mechanismCodes: Readonly<Record<ScramMechanism, number>> = { 'SCRAM-SHA-256': 1, 'SCRAM-SHA-512': 2 };

/** As `streambus users add` has them. */
const iterations = 8192;
const saltBytes = 24;

/** Lists users with a password, sorted by name. @throws ConsoleError */
export async function listUsers(cluster: ClusterClient, names: readonly string[] | null): Promise<UserList['users']> {
  const request = { users: names === null ? null : names.map((name) => ({ name })) };
  const { errorCode, errorMessage, results } = await cluster.call(apis.describeUserScramCredentials, request);
  requireSuccess(errorCode, 'users', 'Describe on the cluster', errorMessage);
  const found = results.filter((each) => each.errorCode !== errorCodes.RESOURCE_NOT_FOUND);
  for (const each of found)
    requireSuccess(each.errorCode, `user ${each.user}`, 'Describe on the cluster', each.errorMessage);
  return found
    .map(({ user, credentialInfos }) => ({
      user,
      mechanisms: scramMechanisms.filter((name) =>
        credentialInfos.some(({ mechanism }) => mechanism === mechanismCodes[name]),
      ),
    }))
    .sort((one, other) => (one.user < other.user ? -1 : 1));
}

/** Adds a user, or changes the password of one. Only a salted hash of it is sent. @throws ConsoleError */
export async function setPassword(
  cluster: ClusterClient,
  random: Pick<Random, 'bytes'>,
  user: string,
  password: string,
): Promise<void> {
  for (const mechanism of scramMechanisms) {
    const salt = random.bytes(saltBytes);
    const saltedPassword = await saltPassword(password, { mechanism, salt, iterations });
    const upsertion = { name: user, mechanism: mechanismCodes[mechanism], iterations, salt, saltedPassword };
    // A request may name each user once.
    await alter(cluster, { deletions: [], upsertions: [upsertion] });
  }
}

/** @throws ConsoleError */
export async function removeUser(cluster: ClusterClient, user: string): Promise<void> {
  const [found] = await listUsers(cluster, [user]);
  if (found === undefined) throw new ConsoleError(404, 'RESOURCE_NOT_FOUND', `there is no user ${user}`);
  const present = scramMechanisms.filter((each) => found.mechanisms.includes(each));
  for (const [index, name] of present.entries()) {
    const deletion = { deletions: [{ name: user, mechanism: mechanismCodes[name] }], upsertions: [] };
    // Credentials with the same password go with the first one.
    await alter(cluster, deletion, index > 0 ? errorCodes.RESOURCE_NOT_FOUND : undefined);
  }
}

async function alter(
  cluster: ClusterClient,
  request: Parameters<typeof cluster.call<typeof apis.alterUserScramCredentials>>[1],
  expectedError = 0,
): Promise<void> {
  const { results } = await cluster.call(apis.alterUserScramCredentials, request);
  for (const { user, errorCode, errorMessage } of results) {
    if (errorCode !== expectedError) requireSuccess(errorCode, `user ${user}`, 'Alter on the cluster', errorMessage);
  }
}
