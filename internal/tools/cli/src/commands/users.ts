import { type AdminTransport, deleteUser, listUsers, setPassword, type UserSummary } from '@streambus/client/admin';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { type ScramMechanism, scramMechanisms } from '@streambus/security';
import { type Command, Option } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { doInTurn } from '../base/in-turn.ts';
import { noteOnNewUser, noteOnRemoval } from '../client/authentication-methods.ts';
import type { ClientConnection } from '../client/client-connection.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import { contactBroker } from '../client/first-contact.ts';
import { userOf } from '../client/missing-permission.ts';
import { failAs } from '../client/refusals.ts';
import { type CommandTransport, createTransport } from '../client/transport.ts';
import { countOption } from '../options/options.ts';
import { type StrictOption, warnOrRefuse } from '../options/strict.ts';
import { type ConfirmOption, confirmOnTerminal } from '../output/confirm.ts';
import { printResult } from '../output/result.ts';
import { formatTable } from '../output/table.ts';
import { advise, warn } from '../output/warning.ts';
import { promptForPassword, readPasswordFile } from '../security/passwords.ts';
import { findUsers, requireUsers } from './users/find-users.ts';
import { findRemainingAccess } from './users/remaining-access.ts';

const examples = `
Users authenticate with SASL: SCRAM-SHA-256, SCRAM-SHA-512, or PLAIN. ACLs
define their permissions ("streambus acls").

A password is stored for both SCRAM mechanisms. Changing or deleting one of
these credentials with kafka-configs.sh invalidates the other. PLAIN and the
console accept the password that was set last; if that credential is deleted,
they reject the user until a password is set again.

Examples:
  streambus users add alice                              asks for the password
  streambus users add alice --new-password-file alice.txt
  openssl rand -base64 24 | tee alice.txt | streambus users add alice
  streambus users add alice --disconnect                 after a leak
  streambus users list
  streambus users remove alice`;

/** The limits of Apache Kafka. */
const iterations = { min: 4096, max: 16_384 };
const usualIterations = 8192;

interface AddOptions extends CommonOptions {
  readonly newPasswordFile?: string;
  readonly mechanism?: ScramMechanism;
  readonly iterations: number;
  readonly disconnect?: true;
}

interface RemoveOptions extends CommonOptions, ConfirmOption, StrictOption {
  readonly ifExists?: true;
}

/** `streambus users …`: manages the users that can authenticate. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineAdd(command.command('add'), context);
  defineList(command.command('list'), context);
  defineRemove(command.command('remove'), context);
}

function defineAdd(command: Command, context: CliContext): void {
  command
    .description('add a user, or change the password of one; asks for the password, or reads it from stdin')
    .argument('<USER>', 'name of the user', nameOption)
    .option('--new-password-file <FILE>', 'read the password from this file')
    .option('--disconnect', "also close the user's connections, and delete its delegation tokens and other credentials")
    .addOption(
      new Option('--mechanism <MECHANISM>', 'store the password for this mechanism only').choices(scramMechanisms),
    )
    .addOption(
      new Option('--iterations <N>', 'rounds of hashing, which slow down attacks on a stolen hash')
        .argParser(countOption(iterations.min, iterations.max))
        .default(usualIterations),
    );
  addCommonOptions(command);
  command.action(async (user: string, options: AddOptions) => {
    const connection = await readConnection(options, context);
    const password = await readNewPassword(user, options, context);
    const transport = createTransport(connection, `cannot add ${user}`);
    const { disconnect } = options;
    const [before] = await (disconnect
      ? requireUsers(transport, [user], '\nto create it, leave out --disconnect')
      : findUsers(transport, [user]));
    const isNew = before === undefined;
    const mechanisms = options.mechanism === undefined ? scramMechanisms : [options.mechanism];
    const warnOfAccess = await prepareAccessWarnings(context, connection, transport, disconnect ? [user] : []);
    await changeUser(connection, transport, user, `cannot set the password of ${user}`, (through) =>
      setPassword(through, nodeRandom, user, password, { mechanisms, iterations: options.iterations, disconnect }),
    );
    const kept = disconnect ? [] : before?.credentials;
    const other = kept?.find(({ mechanism }) => mechanisms.every((each) => each !== mechanism));
    const changed = other === undefined ? 'password' : `${options.mechanism} password`;
    const closed = disconnect ? ', and revoked its connections and delegation tokens' : '';
    const text = isNew ? `added user ${user}\n` : `changed the ${changed} of ${user}${closed}\n`;
    printResult(context, options, { user, added: isNew, mechanisms, disconnected: disconnect }, text);
    await warnOfAccess();
    if (!isNew && !disconnect) hint(context, 'its connections stay open; after a leak, repeat this with --disconnect');
    const note = isNew
      ? await noteOnNewUser(transport, user)
      : other && `${other.mechanism} may still accept the old password; to replace both, leave out --mechanism`;
    if (note !== undefined) advise(context, note, 'SB_USER_MECHANISM');
  });
}

function defineList(command: Command, context: CliContext): void {
  command.description('list the users that have a password').argument('[USER...]', 'names; default: all');
  addCommonOptions(command);
  command.action(async (names: readonly string[], options: CommonOptions) => {
    const transport = createTransport(await readConnection(options, context), 'cannot list users');
    const users = await (names.length === 0 ? listUsers(transport) : requireUsers(transport, names));
    printResult(context, options, users, formatUsers(users));
  });
}

function defineRemove(command: Command, context: CliContext): void {
  command
    .description('remove users, and close their connections')
    .argument('<USER...>', 'names of the users')
    .option('--if-exists', 'succeed if a user does not exist')
    .option('--yes', 'do not ask for confirmation on a terminal');
  addCommonOptions(command);
  command.action(async (names: readonly string[], options: RemoveOptions) => {
    const connection = await readConnection(options, context);
    const transport = createTransport(connection, `cannot remove ${names.join(', ')}`, {
      needsConfirmation: options.ifExists,
    });
    const users = await (options.ifExists === true ? findUsers(transport, names) : requireUsers(transport, names));
    const present = users.map(({ user }) => user);
    const lockout = await noteOnRemoval(transport, present);
    if (lockout !== undefined) warnOrRefuse(context, options, lockout, 'SB_LAST_SUPER_USER');
    await confirmOnTerminal(context, options, present, (what) => `Remove ${what}?`);
    const warnOfAccess = await prepareAccessWarnings(context, connection, transport, present);
    const ownLast = users.toSorted(
      (one, other) => Number(isOwn(connection, one.user)) - Number(isOwn(connection, other.user)),
    );
    const { done, throwFailures } = await doInTurn(ownLast, (user) =>
      changeUser(connection, transport, user.user, `cannot remove ${user.user}`, (through) =>
        deleteUser(through, user),
      ),
    );
    const removed = done.map(({ user }) => user);
    printResult(context, options, { removed }, removed.map((user) => `removed user ${user}\n`).join(''));
    if (removed.length > 0) {
      await warnOfAccess();
      hint(context, 'ACLs and quotas stay; "streambus acls remove USER" removes the ACLs');
    }
    throwFailures();
  });
}

/**
 * Returns a function to call after users are revoked. The check runs then, when they can add nothing more, unless the
 * command revokes its own user and could no longer authenticate.
 */
async function prepareAccessWarnings(
  context: CliContext,
  connection: ClientConnection,
  transport: CommandTransport,
  users: readonly string[],
): Promise<() => Promise<void>> {
  const find = () => findRemainingAccess(transport, users);
  const early = users.some((user) => isOwn(connection, user)) ? await find() : undefined;
  return async () => {
    for (const [problem, code] of early ?? (await find())) warn(context, problem, code);
  };
}

/** Reminds a person of documented behavior, on which a script may rely without a warning. */
function hint({ stdout, stderr }: CliContext, text: string): void {
  if (stdout.isTTY === true) stderr.write(`${text}\n`);
}

/** Each credential can take a request, and the first one ends the password that the command has authenticated with. */
function changeUser(
  connection: ClientConnection,
  transport: AdminTransport,
  user: string,
  what: string,
  change: (transport: AdminTransport) => Promise<void>,
): Promise<void> {
  return (isOwn(connection, user) ? overOneConnection(connection, what, change) : change(transport)).catch(
    failAs(what),
  );
}

function isOwn(connection: ClientConnection, user: string): boolean {
  return userOf(connection) === user;
}

function nameOption(text: string): string {
  if (text !== '') return text;
  throw new CliError('CLI_USAGE', 'the name of the user is empty; allowed: at least one character');
}

async function readNewPassword(user: string, options: AddOptions, context: CliContext): Promise<string> {
  const fromFile = async (option: string, path: string): Promise<string> => {
    const { password, untrimmedPassword } = await readPasswordFile(context, option, path, options);
    if (untrimmedPassword !== undefined)
      warn(
        context,
        `${option} ${path} ends in blank lines, which are not part of the password`,
        'SB_PASSWORD_WHITESPACE',
      );
    return password;
  };
  if (options.newPasswordFile !== undefined) return fromFile('--new-password-file', options.newPasswordFile);
  if (context.stdin.isTTY !== true) return fromFile('the password in', '-');
  const password = await promptForPassword(context, `new password of ${user}`);
  if (password === (await promptForPassword(context, 'the same again'))) return password;
  throw new CliError('CLI_FAILED', 'the two passwords differ; nothing was changed');
}

function formatUsers(users: readonly UserSummary[]): string {
  if (users.length === 0) return 'there are no users\n';
  const rows = users.map(({ user, credentials }) => [
    user,
    credentials.map(({ mechanism }) => mechanism).join(', '),
    [...new Set(credentials.map((credential) => credential.iterations))].join(', '),
  ]);
  return formatTable(['USER', 'MECHANISMS', 'ITERATIONS'], rows);
}

/**
 * Sends the requests of `use` over one connection to a bootstrap broker. A command that changes its own user's
 * credentials could not authenticate a second one.
 *
 * @throws CliError if the connection fails, or the error of `use`
 */
async function overOneConnection(
  given: ClientConnection,
  what: string,
  use: (transport: AdminTransport) => Promise<void>,
): Promise<void> {
  const { broker } = await contactBroker(given, what);
  const fail = (thrown: unknown): never => {
    rethrowProgrammingError(thrown);
    throw new CliError('CLI_FAILED', `${what}: ${toError(thrown).message}`);
  };
  await use({ call: (_, api, request) => broker.call(api, request).catch(fail) }).finally(() => broker.close());
}
