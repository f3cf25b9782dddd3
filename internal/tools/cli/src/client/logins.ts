import { apis } from '@streambus/kafka';
import { fallbackTo, reportIfProgrammingError } from '@streambus/runtime';
import type { CallBroker } from './protocol-call.ts';
import { listUsers } from './scram-users.ts';

/** How a broker knows the clients of its listeners. */
interface Logins {
  readonly byPassword: boolean;
  /** Whether the user is the whole subject of a certificate, such as `CN=billing`. */
  readonly bySubject: boolean;
}

const brokerResource = 4;
const keys = ['listeners', 'listener.security.protocol.map', 'ssl.client.auth', 'ssl.principal.mapping.rules'];

/** Says why a new user cannot use Kafka clients; undefined if it can, or the caller may not know. */
export async function noteOnNewUser(call: CallBroker, user: string): Promise<string | undefined> {
  const logins = await readLogins(call);
  if (logins === undefined || logins.byPassword) return undefined;
  return `no listener for Kafka clients accepts passwords, so ${user} can log in at the console and the admin listener only; a listener with SASL_SSL accepts them`;
}

/** Warns that ACLs may match no user, because the principal of a certificate is its whole subject. */
export async function noteOnRules(call: CallBroker, principal: string): Promise<string | undefined> {
  const user = principal.replace(/^User:/, '');
  if (user === '*' || user === 'ANONYMOUS' || user.includes('=')) return undefined;
  if ((await readLogins(call))?.bySubject !== true) return undefined;
  const hasPassword = await listUsers(call, [user]).then((users) => users.length > 0, fallbackTo(true));
  if (hasPassword) return undefined;
  return `${user} has no password, and the principal of a client certificate is its whole subject: ACLs for the certificate ${user} need the name "CN=${user}"`;
}

async function readLogins(call: CallBroker): Promise<Logins | undefined> {
  try {
    const { brokers } = await call(apis.describeCluster, { includeClusterAuthorizedOperations: false });
    // Each broker describes itself only, and any of them may answer.
    const resources = brokers.map(({ brokerId }) => ({
      resourceType: brokerResource,
      resourceName: String(brokerId),
      configurationKeys: keys,
    }));
    const { results } = await call(apis.describeConfigs, { resources });
    const configs = results.find(({ errorCode }) => errorCode === 0)?.configs;
    return configs && loginsOf(new Map(configs.map(({ name, value }) => [name, value ?? ''])));
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    // The change was made. Who may not read settings gets no note.
    return undefined;
  }
}

function loginsOf(settings: ReadonlyMap<string, string>): Logins {
  const textOf = (key: string): string => settings.get(key) ?? '';
  const mapped = new Map(
    textOf('listener.security.protocol.map')
      .split(',')
      .map((entry) => entry.trim().split(':') as [string, string]),
  );
  const names = textOf('listeners').match(/[^\s,:/]+(?=:\/\/)/g) ?? ['PLAINTEXT'];
  const protocols = names.map((name) => mapped.get(name) ?? name);
  const hasCertificates = protocols.includes('SSL') && textOf('ssl.client.auth') !== 'none';
  return {
    byPassword: protocols.some((protocol) => protocol.startsWith('SASL_')),
    bySubject: hasCertificates && textOf('ssl.principal.mapping.rules') === 'DEFAULT',
  };
}
