import { readWholeFile, toError } from '@streambus/runtime';
import type { ClientTlsOptions } from '@streambus/runtime/node';
import type { SaslCredentials, SaslMechanism } from '@streambus/security';
import { didYouMean, parseProperties } from '@streambus/settings';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import type { ClientSecurity } from './client-security.ts';
import { parseJaas } from './jaas.ts';
import { decodeProperties } from './java-properties.ts';
import { readToken } from './oauth-token.ts';
import { readOwnCertificate, readTrustedCas, storeProperties } from './stores.ts';

/** The properties of Kafka's clients that have an effect here. All others are ignored, as Kafka's tools do. */
const used = [
  'bootstrap.servers',
  'security.protocol',
  'sasl.mechanism',
  'sasl.jaas.config',
  'sasl.oauthbearer.token.endpoint.url',
  ...storeProperties,
  'ssl.endpoint.identification.algorithm',
] as const;

type UsedProperty = (typeof used)[number];

/** Unused properties whose names resemble a used property. */
const harmless = ['ssl.protocol', 'ssl.provider', 'security.providers', 'ssl.enabled.protocols'];

/** Reads a property, or undefined if it is missing or empty. */
type GetProperty = (key: UsedProperty) => string | undefined;

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;

/** The login module of each mechanism. */
const modules: Readonly<Record<SaslMechanism, string>> = {
  PLAIN: 'PlainLoginModule',
  'SCRAM-SHA-256': 'ScramLoginModule',
  'SCRAM-SHA-512': 'ScramLoginModule',
  OAUTHBEARER: 'OAuthBearerLoginModule',
};
const mechanisms = Object.keys(modules) as readonly SaslMechanism[];

/** The connection settings of a properties file. */
export interface CommandConfig extends ClientSecurity {
  readonly bootstrap: string | undefined;
}

/**
 * Reads a Java properties file as Kafka's tools use it.
 *
 * @param option - that names the file, for messages
 * @throws CliError that names the file and the property, and never shows a secret
 */
export async function readCommandConfig(
  context: Pick<CliContext, 'disk'>,
  path: string,
  option = '--command-config',
): Promise<CommandConfig> {
  const fail = (problem: string): CliError => new CliError('CLI_USAGE', `${option} ${path}: ${problem}`);
  let bytes: Uint8Array;
  try {
    bytes = await readWholeFile(context.disk, path);
  } catch (thrown) {
    throw fail(`cannot be read: ${toError(thrown).message}`);
  }
  const properties = parseProperties(decodeProperties(bytes));
  for (const key of properties.keys()) {
    const isKnown = (used as readonly string[]).includes(key) || harmless.includes(key);
    const suggestion = isKnown || !/^(ssl|sasl|security)\./.test(key) ? '' : didYouMean(key, used);
    if (suggestion !== '') throw fail(`there is no property ${key}${suggestion}`);
  }
  const get: GetProperty = (key) => properties.get(key)?.trim() || undefined;
  const given = get('security.protocol') ?? 'PLAINTEXT';
  const protocol = protocols.find((each) => each === given.toUpperCase());
  if (protocol === undefined) throw fail(`security.protocol is ${given}; allowed: ${protocols.join(', ')}`);
  try {
    return {
      bootstrap: get('bootstrap.servers'),
      ...(protocol.startsWith('SASL') ? await readCredentials(context, get) : {}),
      tls: protocol.endsWith('SSL') ? await readTls(context, get, properties) : undefined,
    };
  } catch (thrown) {
    throw fail(toError(thrown).message);
  }
}

async function readTls(
  context: Pick<CliContext, 'disk'>,
  get: GetProperty,
  properties: ReadonlyMap<string, string>,
): Promise<ClientTlsOptions> {
  // Only an empty value switches the check of the host name off.
  const isChecked = properties.get('ssl.endpoint.identification.algorithm')?.trim() !== '';
  return {
    ...(await readTrustedCas(context, get)),
    ...(await readOwnCertificate(context, get)),
    ...(isChecked ? {} : { checkServerIdentity: () => undefined }),
  };
}

/** @throws Error whose message does not contain the value of `sasl.jaas.config` */
async function readCredentials(
  context: Pick<CliContext, 'disk'>,
  get: GetProperty,
): Promise<{ readonly credentials: SaslCredentials; readonly mechanism: SaslMechanism }> {
  // Kafka's default is GSSAPI, which fails without Kerberos.
  const given = get('sasl.mechanism') ?? 'GSSAPI';
  const mechanism = mechanisms.find((each) => each === given);
  if (mechanism === undefined) throw new Error(`sasl.mechanism is ${given}; allowed: ${mechanisms.join(', ')}`);
  const entry = parseJaas(get('sasl.jaas.config') ?? '');
  const module = modules[mechanism];
  const options =
    mechanism === 'OAUTHBEARER' ? 'clientId="ID" clientSecret="SECRET"' : 'username="NAME" password="PASSWORD"';
  const allowed = `allowed: ${module} required ${options};`;
  if (entry === undefined) throw new Error(`sasl.jaas.config is missing or cannot be read; ${allowed}`);
  if (entry.module !== module)
    throw new Error(`sasl.jaas.config has the module ${entry.module}, and sasl.mechanism is ${mechanism}; ${allowed}`);
  if (mechanism === 'OAUTHBEARER') {
    const endpoint = get('sasl.oauthbearer.token.endpoint.url');
    if (endpoint === undefined)
      throw new Error('sasl.oauthbearer.token.endpoint.url is missing; allowed: file: and https:');
    return { mechanism, credentials: { token: await readToken(context, endpoint, entry.options) } };
  }
  const [user = '', password = ''] = [entry.options.get('username'), entry.options.get('password')];
  if (user === '' || password === '') throw new Error(`sasl.jaas.config lacks a user or a password; ${allowed}`);
  return { mechanism, credentials: { user, password } };
}
