import { describeConfigs, listUsers, readMetadata } from '@streambus/client/admin';
import { fallbackTo, manualPage, reportIfProgrammingError } from '@streambus/runtime';
import { atBootstrap, type CommandTransport } from './transport.ts';

/** How a broker authenticates the clients of its listeners. */
interface AuthenticationMethods {
  readonly byPassword: boolean;
  /** Whether the user is the whole subject of a certificate, such as `CN=billing`. */
  readonly bySubject: boolean;
}

const authenticationKeys = [
  'listeners',
  'listener.security.protocol.map',
  'ssl.client.auth',
  'ssl.principal.mapping.rules',
];

/** Says why a new user cannot use Kafka clients; undefined if it can, or the caller may not know. */
export async function noteOnNewUser(transport: CommandTransport, user: string): Promise<string | undefined> {
  const methods = await readAuthenticationMethods(transport);
  if (methods === undefined || methods.byPassword) return undefined;
  return `no listener for Kafka clients accepts passwords, so ${user} can log in at the console and the admin listener only; a listener with SASL_SSL accepts them`;
}

/** Warns that ACLs may match no user, because the principal of a certificate is its whole subject. */
export async function noteOnRules(transport: CommandTransport, principal: string): Promise<string | undefined> {
  const user = principal.replace(/^User:/, '');
  if (user === '*' || user === 'ANONYMOUS' || user.includes('=')) return undefined;
  if ((await readAuthenticationMethods(transport))?.bySubject !== true) return undefined;
  const hasPassword = await listUsers(transport, [user]).then((users) => users.length > 0, fallbackTo(true));
  if (hasPassword) return undefined;
  return `${user} has no password, and the principal of a client certificate is its whole subject: ACLs for the certificate ${user} need the name "CN=${user}"`;
}

/** Warns if these users include the last super user that has a password; undefined if the caller may not know. */
export async function noteOnRemoval(
  transport: CommandTransport,
  users: readonly string[],
): Promise<string | undefined> {
  const settings = await readSettings(transport, ['admin.user', 'super.users']);
  const principals = settings?.get('super.users')?.split(';') ?? [];
  const administrators = [
    settings?.get('admin.user') ?? '',
    ...principals.map((text) => text.trim().replace(/^User:/, '')),
  ];
  const removed = users.filter((user) => administrators.includes(user));
  if (removed.length === 0) return undefined;
  const all = await listUsers(transport);
  if (all.some(({ user }) => administrators.includes(user) && !users.includes(user))) return undefined;
  return `without ${removed.join(', ')} no super user has a password; the way back needs a restart: ${manualPage('guides/passwords')}`;
}

async function readAuthenticationMethods(transport: CommandTransport): Promise<AuthenticationMethods | undefined> {
  const settings = await readSettings(transport, authenticationKeys);
  return settings && authenticationMethodsOf(settings);
}

async function readSettings(
  transport: CommandTransport,
  keys: readonly string[],
): Promise<ReadonlyMap<string, string> | undefined> {
  try {
    const ids = Array.from((await readMetadata(transport, [])).brokers.keys(), String);
    // A broker describes only itself, and the id of the bootstrap broker is not known.
    const [configs] = (await describeConfigs(atBootstrap(transport), 'broker', ids, { keys })).values.values();
    return configs && new Map(configs.map(({ name, value }) => [name, value ?? '']));
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    // A note must not fail the command.
    return undefined;
  }
}

function authenticationMethodsOf(settings: ReadonlyMap<string, string>): AuthenticationMethods {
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
