import {
  type AlterUserScramCredentialsRequest,
  apis,
  type DescribeUserScramCredentialsResponseInput,
  errorCode,
} from '@streambus/kafka';
import {
  type ChangeScramCredentialsCommand,
  highestLevelOf,
  idForOutside,
  MetadataError,
  type ScramMechanism,
  submitEach,
  type UserCredentials,
} from '@streambus/metadata';
import { hasOwnSalt } from '@streambus/metadata/internal';
import { mapInTurns } from '@streambus/runtime';
import { clusterResource, scramKeys, scramMechanisms } from '@streambus/security';
import type { Handler } from '@streambus/server';
import { type Failure, failure, quoted, success } from '../responses/failure.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import type { BrokerServices } from '../services/services.ts';
import { hasRevokingSalt } from './revoking-salt.ts';

type CredentialServices = Pick<BrokerServices, 'authorizer' | 'clock' | 'store'>;

const unthrottled = { throttleTimeMs: 0 } as const;

/** By Kafka's numbers. */
const mechanisms: ReadonlyMap<number, ScramMechanism> = new Map([
  [1, 'SCRAM-SHA-256'],
  [2, 'SCRAM-SHA-512'],
]);
const codes = new Map(Array.from(mechanisms, ([code, mechanism]) => [mechanism, code]));

/** Limit on users whose credentials are changed in one log entry. */
const changesAtOnce = 200;

const minIterations = 4_096;
const maxIterations = 16_384;

type DescribedUser = DescribeUserScramCredentialsResponseInput['results'][number];

/** Lists the credentials of users, without anything secret. */
export function describeUserScramCredentialsHandler({
  authorizer,
  clock,
  store,
}: CredentialServices): Handler<typeof apis.describeUserScramCredentials> {
  return {
    api: apis.describeUserScramCredentials,
    async handle({ users }, context) {
      if (!authorizer.allows(context, 'describe', 'cluster', clusterResource)) {
        const refusal = { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), errorMessage: null };
        // Kafka responds with a nameless entry for each user.
        const results = users?.map(() => ({ user: '', ...refusal, credentialInfos: [] })) ?? [];
        return { ...unthrottled, ...refusal, results };
      }
      let { scramCredentials } = store.state;
      const counts = countNames(users ?? []);
      try {
        // A user may have been added a moment ago on another broker.
        const barrier = [...counts.keys()].some((user) => !scramCredentials.has(user));
        ({ scramCredentials } = await store.read({ barrier }));
      } catch (thrown) {
        return { ...unthrottled, ...failureOf(thrown), results: [] };
      }
      const names = counts.size === 0 ? [...scramCredentials.keys()] : [...counts.keys()].sort();
      const results = await mapInTurns(clock, names, (user) =>
        describeUser(user, scramCredentials.get(user), counts.get(user) ?? 1),
      );
      return { ...unthrottled, ...success, results };
    },
  };
}

function describeUser(user: string, credentials: UserCredentials | undefined, count: number): DescribedUser {
  if (count > 1) {
    return {
      user,
      ...failure('DUPLICATE_RESOURCE', `the request names user ${quoted(user)} ${count} times`),
      credentialInfos: [],
    };
  }
  if (credentials === undefined) {
    return {
      user,
      ...failure('RESOURCE_NOT_FOUND', `user ${quoted(user)} has no SCRAM credentials`),
      credentialInfos: [],
    };
  }
  const credentialInfos = credentials.map(({ mechanism, iterations }) => ({
    mechanism: codes.get(mechanism) ?? 0,
    iterations,
  }));
  return { user, ...success, credentialInfos };
}

type Deletion = AlterUserScramCredentialsRequest['deletions'][number];
type Upsertion = AlterUserScramCredentialsRequest['upsertions'][number];

/** Sets and deletes credentials. The response has one result for each user. */
export function alterUserScramCredentialsHandler(
  services: CredentialServices,
): Handler<typeof apis.alterUserScramCredentials> {
  return {
    api: apis.alterUserScramCredentials,
    async handle({ deletions, upsertions }, context) {
      const counts = countNames([...deletions, ...upsertions]);
      if (!services.authorizer.allows(context, 'alter', 'cluster', clusterResource)) {
        const refusal = failure(
          'CLUSTER_AUTHORIZATION_FAILED',
          'changing SCRAM credentials needs the alter permission on the cluster',
        );
        return { ...unthrottled, results: Array.from(counts.keys(), (user) => ({ user, ...refusal })) };
      }
      const replaced = replacedUser(deletions, upsertions);
      const user = replaced ?? userOfPassword(deletions, upsertions);
      if (user !== undefined) {
        const [problem] = upsertions.flatMap((each) => problemOf(each) ?? []);
        const submit = replaced === undefined ? storePassword : replaceUser;
        const result = problem ?? (await submit(services, user, upsertions).catch(failureOf));
        return { ...unthrottled, results: [{ user, ...result }] };
      }
      const failures = new Map<string, Failure>();
      const valid: (Deletion | Upsertion)[] = [];
      for (const change of [...deletions, ...upsertions]) {
        const { name } = change;
        const problem =
          (counts.get(name) ?? 0) > 1
            ? failure('DUPLICATE_RESOURCE', `the request changes user ${quoted(name)} more than once`)
            : problemOf(change);
        if (problem === undefined) valid.push(change);
        else failures.set(name, problem);
      }
      // Processing thousands of keys at once would cause a long garbage collection pause.
      for (let from = 0; from < valid.length; from += changesAtOnce) {
        await submitSome(services, valid.slice(from, from + changesAtOnce), failures);
      }
      return {
        ...unthrottled,
        results: Array.from(counts.keys(), (user) => ({ user, ...(failures.get(user) ?? success) })),
      };
    },
  };
}

/** The user of a request in which StreamBus's client sets one password for both mechanisms. Kafka allows one at a time. */
function userOfPassword(deletions: readonly Deletion[], upsertions: readonly Upsertion[]): string | undefined {
  if (deletions.length > 0 || upsertions.length !== 2 || !upsertions.every(hasOwnSalt)) return undefined;
  const [first, second] = upsertions;
  return first?.name === second?.name && first?.mechanism !== second?.mechanism ? first?.name : undefined;
}

/** Stores both credentials in one log entry. Replacing one of them deletes the other, which would lock its clients out. */
async function storePassword(
  { store }: CredentialServices,
  user: string,
  upsertions: readonly Upsertion[],
): Promise<Failure | typeof success> {
  // Without placeholders, replacing a user's only credential would delete the new one of the other mechanism.
  const set = [...placeholdersOf(user), ...upsertions.flatMap((each) => commandOf(each).set)];
  await store.changeScramCredentials({ set, remove: [] });
  return success;
}

/** Credentials that exist only within a log entry, and make its result independent of those that the user had. */
function placeholdersOf(user: string): ChangeScramCredentialsCommand['set'] {
  const empty = new Uint8Array();
  const keys = { iterations: 1, salt: empty, storedKey: empty, serverKey: empty };
  return scramMechanisms.map((mechanism) => ({ user, mechanism, ...keys }));
}

/** Brokers that support this metadata level close revoked sessions, even before the level is in force. */
const revocationFromLevel = 18;

/**
 * The user of a request that changes a password and disconnects: it deletes mechanism 0, and sets credentials with
 * revoking salts. Older brokers refuse such a request, and change nothing.
 */
function replacedUser(deletions: readonly Deletion[], upsertions: readonly Upsertion[]): string | undefined {
  const [deletion] = deletions;
  if (deletions.length !== 1 || deletion?.mechanism !== 0) return undefined;
  if (upsertions.length === 0 || upsertions.length > mechanisms.size) return undefined;
  return upsertions.every((each) => each.name === deletion.name && hasRevokingSalt(each)) ? deletion.name : undefined;
}

/** Removes a user, and so its delegation tokens, and creates it again. One log entry does both, so that no failure locks it out. */
async function replaceUser(
  { store }: CredentialServices,
  user: string,
  upsertions: readonly Upsertion[],
): Promise<Failure> {
  const kind = 'changeScramCredentials';
  const commands: readonly ChangeScramCredentialsCommand[] = [
    // Removing a missing credential is refused. With placeholders, no concurrent change can make the batch fail.
    { kind, set: placeholdersOf(user), remove: [] },
    { kind, set: [], remove: scramMechanisms.map((mechanism) => ({ user, mechanism })) },
    ...upsertions.map(commandOf),
  ];
  const { brokers, scramCredentials } = await store.read({ barrier: true });
  // A fenced broker counts too, because it may still have clients.
  for (const [id, broker] of brokers) {
    if (highestLevelOf(broker) >= revocationFromLevel) continue;
    const message = `broker ${idForOutside(id)} is too old to disconnect a user, so nothing was changed; upgrade it, or change the password without disconnecting and restart every broker`;
    return failure('INVALID_REQUEST', message);
  }
  // After a typing error, a success would hide that the leaked password still works.
  if (!scramCredentials.has(user))
    return failure('RESOURCE_NOT_FOUND', `there is no user ${quoted(user)}; to create it, leave out "disconnect"`);
  await store.batch({ commands });
  // Clients require this confirmation.
  return { ...success, errorMessage: 'disconnected' };
}

function countNames(users: readonly { readonly name: string }[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { name } of users) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

function problemOf(change: Deletion | Upsertion): Failure | undefined {
  const { name, mechanism } = change;
  if (!mechanisms.has(mechanism)) {
    return failure(
      'UNSUPPORTED_SASL_MECHANISM',
      `there is no SCRAM mechanism ${mechanism}; use 1 (SCRAM-SHA-256) or 2 (SCRAM-SHA-512)`,
    );
  }
  if (name === '') return failure('UNACCEPTABLE_CREDENTIAL', 'the name of the user is empty');
  if (!('iterations' in change)) return undefined;
  const { iterations } = change;
  if (iterations >= minIterations && iterations <= maxIterations) return undefined;
  return failure(
    'UNACCEPTABLE_CREDENTIAL',
    `the credential of user ${quoted(name)} has ${iterations} iterations; it must have ${minIterations} to ${maxIterations}`,
  );
}

function commandOf(change: Deletion | Upsertion): ChangeScramCredentialsCommand {
  const { name: user } = change;
  const mechanism = mechanisms.get(change.mechanism) ?? 'SCRAM-SHA-256';
  if (!('iterations' in change)) return { kind: 'changeScramCredentials', set: [], remove: [{ user, mechanism }] };
  const { iterations, salt, saltedPassword } = change;
  // Copied, because the request buffer is reused.
  const credential = {
    user,
    mechanism,
    iterations,
    salt: new Uint8Array(salt),
    ...scramKeys(mechanism, saltedPassword),
  };
  return { kind: 'changeScramCredentials', set: [credential], remove: [] };
}

/** Submits changes of different users, and notes the failures by user. */
async function submitSome(
  services: CredentialServices,
  changes: readonly (Deletion | Upsertion)[],
  failures: Map<string, Failure>,
): Promise<void> {
  const commands = await mapInTurns(services.clock, changes, commandOf);
  try {
    const refusals = await submitEach(services, commands);
    for (const [index, refusal] of refusals.entries()) {
      const user = changes[index]?.name;
      if (refusal === undefined || user === undefined) continue;
      failures.set(user, failureOf(new MetadataError(refusal.code, refusal.message)));
    }
  } catch (thrown) {
    for (const { name } of changes) failures.set(name, failureOf(thrown));
  }
}

/** @throws the error, unless it is a MetadataError */
function failureOf(error: unknown): Failure {
  if (!(error instanceof MetadataError)) throw error;
  return failure(metadataErrorName(error), error.message);
}
