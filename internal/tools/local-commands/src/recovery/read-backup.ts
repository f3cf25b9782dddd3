import { readNewestMetadata } from '@streambus/backup';
import { type CliContext, CliError } from '@streambus/cli';
import type { RecoveryDependencies } from '@streambus/cluster/recovery';
import { openObjectStore } from '@streambus/object-store';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';

/**
 * The backup may be lost with the other brokers, so only one that the operator has named must be readable.
 *
 * @param given - the value of `--backup`
 */
export function createBackupReader(
  given: string | undefined,
  { disk, clock, environment, stderr }: Pick<CliContext, 'clock' | 'disk' | 'environment' | 'stderr'>,
): RecoveryDependencies['readBackup'] {
  // Without the broker's endpoint and credentials, the name of its bucket could lead to another store.
  const hasCredentials = Object.keys(environment).some((name) => name.startsWith('AWS_'));
  return async (clusterId, own, recorded) => {
    const location = given ?? (hasCredentials || recorded?.startsWith('file:') ? recorded : undefined);
    if (location === undefined || location === 'none') return undefined;
    try {
      const store = openObjectStore(location, { disk, clock, random: nodeRandom, environment });
      const found = await readNewestMetadata(store, clusterId, own).finally(() => store.close());
      for (const problem of found.problems) stderr.write(`in the backup, ${problem}\n`);
      return found;
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      const problem = `cannot read the backup: ${toError(thrown).message}`;
      if (given !== undefined) throw new CliError('CLI_FAILED', `${problem}; nothing was changed`);
      stderr.write(`${problem}\n`);
      return undefined;
    }
  };
}
