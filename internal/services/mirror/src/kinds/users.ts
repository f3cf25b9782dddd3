import { exportUsers } from '@streambus/broker-api';
import { type AdminTransport, listUsers } from '@streambus/client/admin';
import { protocolError } from '@streambus/client/parts';
import { errorCodes, type ResponseOf } from '@streambus/kafka';
import type { NamedScramCredential } from '@streambus/metadata';
import { handedOverPrincipals } from '../acls/handed-over.ts';
import { hasExports } from '../source/has-exports.ts';
import type { ItemKind, Items, Unreadable } from './item-kind.ts';

type Credential = Omit<ResponseOf<typeof exportUsers>['credentials'][number], 'user' | 'isOutdated'> & {
  readonly isOutdated?: boolean;
};
type Encoded = readonly [
  mechanism: NamedScramCredential['mechanism'],
  iterations: number,
  secrets: readonly [salt: string, storedKey: string, serverKey: string],
  isOutdated: boolean,
];

const notExported: Unreadable = {
  remedy: 'the source cluster does not export passwords, so create each user here with "streambus users add"',
  isReplaceable: true,
};
const denied: Unreadable = {
  remedy:
    "grant the mirror's user the ClusterAction permission on the source cluster, and add it to scram.export.users there",
};

/** The SCRAM credentials of users. A super user of this cluster keeps its own, so an operator can always authenticate. */
export const users: ItemKind = {
  permission: 'Describe',
  grantsAccess: true,
  async there(broker, source) {
    const hasExport = await hasExports(source);
    const exported = hasExport ? await readCredentials(broker) : undefined;
    return exported ?? new Map((await listUsers(broker)).map(({ user }) => [user, hasExport ? denied : notExported]));
  },
  here: ({ scramCredentials }) => new Map(Array.from(scramCredentials, ([user, own]) => [user, encode(own)])),
  write({ store }, user, value) {
    const remove = (store.state.scramCredentials.get(user) ?? []).map(({ mechanism }) => ({ user, mechanism }));
    return store.changeScramCredentials({ set: value === undefined ? [] : decode(user, value), remove });
  },
  kept(state) {
    const principals = handedOverPrincipals(state);
    return (user) => principals.has(`User:${user}`);
  },
  protection: ({ superUsers }, user) =>
    superUsers.has(`User:${user}`) ? 'it is a super user here, so create it with "streambus users add"' : undefined,
};

/** @returns undefined if the mirror's user may not read them */
async function readCredentials(broker: AdminTransport): Promise<Items | undefined> {
  const found = new Map<string, string>();
  for (let after = ''; ;) {
    const { errorCode, credentials } = await broker.call('any', exportUsers, { after }, { version: 0 });
    if (errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return undefined;
    if (errorCode !== 0) throw protocolError('cannot read the credentials of users', errorCode);
    if (credentials.length === 0) return found;
    for (const [user, own] of Map.groupBy(credentials, (one) => one.user)) {
      found.set(user, encode(own));
      after = user;
    }
  }
}

/** In the order in which they have to be stored: storing a credential makes the earlier ones outdated. */
function encode(credentials: readonly Credential[]): string {
  const ordered = credentials.toSorted((one, other) => Number(!one.isOutdated) - Number(!other.isOutdated));
  const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');
  return JSON.stringify(
    ordered.map(({ mechanism, iterations, salt, storedKey, serverKey, isOutdated = false }, index) => [
      ...[mechanism, iterations, [salt, storedKey, serverKey].map(text)],
      isOutdated || index < ordered.length - 1,
    ]),
  );
}

function decode(user: string, value: string): readonly NamedScramCredential[] {
  const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'));
  return (JSON.parse(value) as Encoded[]).map(([mechanism, iterations, [salt, storedKey, serverKey], isOutdated]) => ({
    user,
    mechanism,
    iterations,
    salt: bytes(salt),
    storedKey: bytes(storedKey),
    serverKey: bytes(serverKey),
    ...(isOutdated && { isOutdated }),
  }));
}
