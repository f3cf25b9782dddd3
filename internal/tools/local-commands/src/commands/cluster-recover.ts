import { CliError, printResult, type ResultOptions } from '@streambus/cli';
import { DiskError, manualPage } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import type { Command } from 'commander';
import type { LocalContext } from '../base/context.ts';
import { keepOwner } from '../base/keep-owner.ts';

const help = `
Run it on the machine of a stopped broker, as the user that runs the broker, and
only if a majority of the voters will never come back. Without --accept-loss it
shows what may be lost, changes nothing, and exits with 1.
${manualPage('guides/lost-majority')}

Examples:
  streambus cluster recover --data-dir /var/lib/streambus
  streambus cluster recover --data-dir /var/lib/streambus --accept-loss`;

interface RecoverOptions extends ResultOptions {
  readonly dataDir: string;
  readonly backup?: string;
  readonly acceptLoss?: true;
}

/** `streambus cluster recover`: one surviving broker becomes a cluster again. */
export function define(command: Command, context: LocalContext): void {
  command
    .requiredOption('--data-dir <DIR>', 'the data directory of the surviving broker')
    .option('--backup <LOCATION>', 'the backup to take newer users and ACLs from, or none')
    .option('--accept-loss', 'recover, and give up what only other brokers have')
    .option('--json', 'print JSON')
    .addHelpText('after', help)
    .action((options: RecoverOptions) => run(options, context));
}

async function run(options: RecoverOptions, context: LocalContext): Promise<void> {
  const { dataDir, acceptLoss: acceptsLoss = false } = options;
  const { disk, clock } = context;
  // Every "streambus cluster" command loads this file, and no other one needs broker code.
  const [
    { recoverCluster },
    { inspectReplicas },
    { findFurtherDirectories },
    { describeRecovery },
    { createBackupReader },
  ] = await Promise.all([
    import('@streambus/cluster/recovery'),
    import('@streambus/partitions/inspection'),
    import('../recovery/further-directories.ts'),
    import('../recovery/describe-recovery.ts'),
    import('../recovery/read-backup.ts'),
  ]);
  if ((await disk.stat(dataDir)) === undefined)
    throw new CliError('CLI_FAILED', `--data-dir ${dataDir} does not exist`);
  const furtherDirs = await findFurtherDirectories(disk, dataDir);
  const readBackup = createBackupReader(options.backup, context);
  const dependencies = { disk, clock, random: nodeRandom, inspectReplicas, readBackup };
  const recovery = recoverCluster({ dataDir, furtherDirs, acceptsLoss }, dependencies).finally(() =>
    keepOwner(dataDir, context),
  );
  const result = await recovery.catch((thrown: unknown) => {
    if (thrown instanceof DiskError && thrown.code === 'DISK_FULL') {
      const remedy = `free space for two copies of the metadata, for instance by removing ${dataDir}/reserve, and repeat the command`;
      throw new CliError('CLI_FAILED', `the disk is full; ${remedy}: ${thrown.message}`);
    }
    if (!(thrown instanceof DiskError && thrown.code === 'DISK_LOCKED')) throw thrown;
    throw new CliError('CLI_FAILED', `${dataDir} is in use; stop its broker first: ${thrown.message}`);
  });
  const { outcome, report } = result;
  if (outcome === 'not-needed') {
    throw new CliError(
      'CLI_FAILED',
      `the cluster in ${dataDir} has no broker on another machine, so it can start as it is`,
    );
  }
  printResult(context, options, { recovered: outcome !== 'unchanged', ...report }, describeRecovery(result));
  if (outcome === 'unchanged') {
    throw new CliError(
      'CLI_FAILED',
      'nothing was changed; --accept-loss recovers the cluster, and gives up what only the other brokers have',
    );
  }
}
