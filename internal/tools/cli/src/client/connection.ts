import { randomUuid } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { parseSocketAddress } from '@streambus/settings';
import { type Command, Option } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addAliases } from '../options/kafka-options.ts';
import { warn } from '../output/warning.ts';
import { readSecurity, type SecurityOptions } from '../security/read-security.ts';
import type { ClientConnection } from './client-connection.ts';
import { choosePassword } from './first-contact.ts';

/** The options of {@link addConnectionOptions}. */
export interface ConnectionOptions extends SecurityOptions {
  readonly bootstrap?: string;
}

const defaultBootstrap = '127.0.0.1:9092';

/** Adds the options that every client command has. */
export function addConnectionOptions(command: Command): void {
  addOption(
    command,
    '--bootstrap <HOST:PORT,…>',
    `addresses of one or more brokers (environment: STREAMBUS_BOOTSTRAP; default: ${defaultBootstrap})`,
  );
  addBootstrapAliases(command);
  addSecurityOptions(command);
}

/** Adds the options for TLS and authentication. */
export function addSecurityOptions(command: Command): void {
  addOption(command, '--user <NAME>', 'authenticate as this user (environment: STREAMBUS_USER)');
  addOption(
    command,
    '--password-file <FILE>',
    'file with the password of the user (environment: STREAMBUS_PASSWORD_FILE, or STREAMBUS_PASSWORD with the password itself; default: ask for it)',
  );
  addOption(
    command,
    '--tls-ca <FILE>',
    'use TLS, and trust the CA certificates in this PEM file, or those of Node.js with "system" (environment: STREAMBUS_TLS_CA)',
  );
  addOption(
    command,
    '--command-config <FILE>',
    "properties file of Kafka's clients (environment: STREAMBUS_COMMAND_CONFIG)",
  );
}

function addOption(command: Command, flags: string, description: string): void {
  command.addOption(new Option(flags, description).helpGroup('Connection:'));
}

/** Adds the names that `--bootstrap` has in Kafka's tools, including deprecated ones. */
export function addBootstrapAliases(command: Command): void {
  addAliases(command, { '--bootstrap-server': '--bootstrap', '--broker-list': '--bootstrap' });
}

function isDefaultAddress(list = ''): boolean {
  return list.split(',').some(
    (address) =>
      address
        .trim()
        .replace(/^\w+:\/\//, '')
        .replace('localhost', '127.0.0.1') === defaultBootstrap,
  );
}

/**
 * Reads the connection options of a command, and the files that they name.
 *
 * @throws CliError for an invalid option
 */
export async function readConnection(options: ConnectionOptions, context: CliContext): Promise<ClientConnection> {
  const {
    bootstrap: configured,
    ignoredAddress,
    untrimmedPassword,
    ...security
  } = await readSecurity(options, context);
  const sources = [
    ['--bootstrap', options.bootstrap],
    ['STREAMBUS_BOOTSTRAP', context.environment['STREAMBUS_BOOTSTRAP'] || undefined],
    ['bootstrap.servers', configured],
  ];
  const [source, text = defaultBootstrap] = sources.find(([, value]) => value !== undefined) ?? [];
  if (source === undefined && ignoredAddress !== undefined && !isDefaultAddress(ignoredAddress.address)) {
    const message = `${ignoredAddress.problem}, so the command would go to ${defaultBootstrap}; correct that, or name the cluster with --bootstrap`;
    throw new CliError('CLI_USAGE', message);
  }
  const bootstrapBrokers = text.split(',').map((address) => address.trim().replace(/^PLAINTEXT:\/\//i, ''));
  for (const address of bootstrapBrokers) {
    if ((parseSocketAddress(address)?.port ?? 0) > 0) continue;
    const message = `${source} ${JSON.stringify(address)} is not an address; allowed: HOST:PORT, or several separated by commas, such as ${defaultBootstrap}`;
    throw new CliError('CLI_USAGE', message);
  }
  let hasWarned = false;
  const connection = {
    clientId: `streambus-cli-${randomUuid(nodeRandom).slice(0, 8)}`,
    bootstrapBrokers,
    connectTimeout: 5000,
    requestTimeout: 30_000,
    security,
    onUnconfirmed(problem: string) {
      if (!hasWarned) warn(context, problem, 'SB_UNCONFIRMED');
      hasWarned = true;
    },
  };
  return untrimmedPassword === undefined ? connection : choosePassword(connection, untrimmedPassword);
}
