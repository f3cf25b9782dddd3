import { type AdminTransport, listUsers, type UserSummary } from '@streambus/client/admin';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../../base/errors.ts';

/**
 * Returns those of the users that exist.
 *
 * @throws CliError for `User:ann`, as ACLs and the audit log print it, if only `ann` exists. A command would otherwise
 *   succeed, and leave that user unchanged.
 */
export async function findUsers(transport: AdminTransport, names: readonly string[]): Promise<readonly UserSummary[]> {
  const users = await listUsers(transport, names);
  const bare = missingNames(names, users).flatMap((name) => /^User:(.+)/s.exec(name)?.[1] ?? []);
  const [meant] = await listUsers(transport, bare);
  if (meant === undefined) return users;
  throw new CliError(
    'CLI_FAILED',
    `there is no user User:${meant.user}; for the user ${meant.user}, leave out "User:"`,
  );
}

/** @param remedy - the end of the error message @throws CliError for the first user that does not exist */
export async function requireUsers(
  transport: AdminTransport,
  names: readonly string[],
  remedy = '',
): Promise<readonly UserSummary[]> {
  const users = await findUsers(transport, names);
  const [missing] = missingNames(names, users);
  if (missing === undefined) return users;
  const known = (await listUsers(transport)).map(({ user }) => user);
  throw new CliError('CLI_FAILED', `there is no user ${missing}${didYouMean(missing, known)}${remedy}`);
}

function missingNames(names: readonly string[], users: readonly UserSummary[]): readonly string[] {
  return names.filter((name) => users.every(({ user }) => user !== name));
}
