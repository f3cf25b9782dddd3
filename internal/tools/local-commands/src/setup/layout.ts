/** The names that `cluster init`, `cluster install` and the shipped systemd unit share. */
import { posix } from 'node:path';
import { CliError } from '@streambus/cli';

/** The name of the user, of its group and of the service. */
export const serviceName = 'streambus';
export const configDirectory = '/etc/streambus';
export const stateDirectory = '/var/lib/streambus';

/** The unit's ProtectHome and PrivateTmp replace these directories. /dev is in memory, and earlier units replace it too. */
const hiddenDirectory = /^\/(?:home|root|run\/user|tmp|var\/tmp|dev)(?=\/|$)/;

/** Why the service cannot use a path, as the end of a sentence. Undefined if it can. */
export function whyUnusable(path: string): string | undefined {
  if (!posix.isAbsolute(path)) return 'is not an absolute path';
  if (/["'\\%$\p{Cc}]/u.test(path)) return 'has a character that is special in a systemd unit';
  const hidden = hiddenDirectory.exec(posix.normalize(path))?.[0];
  return hidden && `is in ${hidden}, which the sandbox of the service hides`;
}

/** An error of the checks that precede all changes. */
export function refusal(problem: string): CliError {
  return new CliError('CLI_FAILED', `${problem}\nnothing was changed`);
}
