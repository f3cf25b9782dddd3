import { toError } from '@streambus/runtime';
import { findMisspelled } from '@streambus/settings';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import type { StrictOption } from '../options/strict.ts';
import { warn } from '../output/warning.ts';
import type { ClientSecurity } from './client-security.ts';
import { type CommandConfig, type IgnoredAddress, readCommandConfig } from './command-config.ts';
import { type FilePassword, promptForPassword, readPasswordFile } from './passwords.ts';
import { readCaCertificates } from './stores.ts';

/** The options for TLS and authentication. */
export interface SecurityOptions extends StrictOption {
  readonly user?: string;
  readonly passwordFile?: string;
  readonly tlsCa?: string;
  readonly commandConfig?: string;
}

/** The parts of a command's process that are read. */
type SecurityContext = Pick<CliContext, 'disk' | 'environment' | 'stdin' | 'stderr'>;

const variables = {
  user: 'STREAMBUS_USER',
  passwordFile: 'STREAMBUS_PASSWORD_FILE',
  tlsCa: 'STREAMBUS_TLS_CA',
  commandConfig: 'STREAMBUS_COMMAND_CONFIG',
} as const;

/**
 * Reads TLS settings and credentials from options, the environment and `--command-config`, in this order.
 * @throws CliError
 */
export async function readSecurity(
  options: SecurityOptions,
  context: SecurityContext,
): Promise<CommandConfig & Pick<FilePassword, 'untrimmedPassword'>> {
  const ofVariable = checkVariables(context);
  const given = (name: keyof typeof variables): string | undefined =>
    options[name] ?? (context.environment[variables[name]] || undefined);
  const path = given('commandConfig');
  const config: CommandConfig =
    path === undefined ? { bootstrap: undefined } : await readCommandConfig(context, path, '--command-config', options);
  const ignoredAddress = config.ignoredAddress ?? ofVariable;
  const authorities = given('tlsCa');
  const tls = authorities === undefined ? config.tls : await readTls(context, authorities);
  const user = given('user');
  if (user === undefined) {
    if (options.passwordFile !== undefined) throw new CliError('CLI_USAGE', '--password-file needs --user NAME');
    return { ...config, ignoredAddress, tls };
  }
  const file = given('passwordFile');
  const { password, ...otherForm } =
    file === undefined
      ? { password: await readPassword(context, user) }
      : await readPasswordFile(context, '--password-file', file, options);
  return {
    bootstrap: config.bootstrap,
    ignoredAddress,
    tls,
    mechanism: config.mechanism,
    credentials: { user, password },
    ...otherForm,
  };
}

/** Warns of misspelled variables. @returns the one that is meant to name the cluster */
function checkVariables(context: SecurityContext): IgnoredAddress | undefined {
  const known = [...Object.values(variables), 'STREAMBUS_BOOTSTRAP', 'STREAMBUS_PASSWORD', 'STREAMBUS_STRICT'];
  let ignored: IgnoredAddress | undefined;
  for (const [name, address] of Object.entries(context.environment)) {
    const meant = findMisspelled(name, known);
    if (meant === undefined) continue;
    warn(context, `${name} is ignored; did you mean ${meant}?`, 'SB_VARIABLE_IGNORED');
    if (meant === 'STREAMBUS_BOOTSTRAP' && address)
      ignored = { problem: `${name} is set instead of ${meant}`, address };
  }
  return ignored;
}

async function readTls(context: SecurityContext, path: string): Promise<ClientSecurity['tls']> {
  if (path === 'system') return {};
  try {
    return { ca: await readCaCertificates(context, '--tls-ca', path) };
  } catch (thrown) {
    throw new CliError('CLI_USAGE', `${toError(thrown).message}, or "system"`);
  }
}

async function readPassword(context: SecurityContext, user: string): Promise<string> {
  const password = context.environment['STREAMBUS_PASSWORD'] || undefined;
  if (password !== undefined) return password;
  if (context.stdin.isTTY === true) return promptForPassword(context, `password of ${user}`);
  throw new CliError(
    'CLI_USAGE',
    `the password of ${user} is missing; allowed: --password-file FILE, STREAMBUS_PASSWORD, or a terminal to ask on`,
  );
}
