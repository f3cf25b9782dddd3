/** Every "streambus cluster" command loads this file, so it imports the code of its commands only when they run. */
import { addConnectionOptions, countOption, durationOption, textsOption } from '@streambus/cli';
import { manualPage } from '@streambus/runtime';
import { type Command, Option } from 'commander';
import type { LocalContext } from '../base/context.ts';
import type { GrowOptions } from '../setup/grow-cluster.ts';
import type { InitOptions } from '../setup/init-cluster.ts';
import type { InstallOptions } from '../setup/installation.ts';
import { stateDirectory } from '../setup/layout.ts';
import type { WaitOptions } from '../setup/wait-for-cluster.ts';

const initHelp = `
Run it on your own computer. It writes a directory for each machine, the
administrator's connection file and a configuration for Prometheus. The cluster
has TLS, passwords, ACLs and three replicas, or one on a single machine.
${manualPage('guides/production')}

Examples:
  streambus cluster init 10.0.0.1 --backup file:/mnt/backup
  streambus cluster init 10.0.0.1 10.0.0.2 10.0.0.3
  streambus cluster init a.example b.example c.example \\
    --backup s3://backups/main --backup-credentials aws-credentials`;

const growHelp = `
Run it where you ran "cluster init" with one address. It writes a directory for
each new machine, gives all brokers the settings for three replicas, and prints
the commands that apply them. It refuses if the running broker has other
settings than its directory. To correct an address, run it again.
${manualPage('guides/one-machine')}

Examples:
  streambus cluster grow 10.0.0.2 10.0.0.3`;

const installHelp = `
Run it as root on the broker's machine. It checks the directory and the machine,
prints its plan, creates the user streambus and /etc/streambus, runs "doctor" as
that user, and starts a systemd service. It can be repeated: it overwrites no
data or keys, and does not restart a running broker.

Examples:
  sudo streambus cluster install broker-1
  sudo streambus cluster install broker-1 --replace broker.pem
  sudo streambus cluster install broker-3 --join 10.0.0.1`;

const waitHelp = `
A cluster is ready when all of its brokers, including every founder, serve this
computer, all replicas are in sync, and its backup works if it has one. Until
then the command prints what is missing. At the timeout it exits with 1.

Examples:
  streambus cluster wait --command-config streambus-certs/admin.properties
  streambus cluster wait --brokers 4 --timeout 30m`;

/** `streambus cluster init`. */
export function defineInit(command: Command, context: LocalContext): void {
  command
    .argument(
      '<ADDRESS...>',
      'the IP address or host name of each of 1, 3 or 5 machines; further ones for its certificate may follow after commas',
    )
    .option('--backup <LOCATION>', 's3://BUCKET/PREFIX, or file:/DIRECTORY on a share that all machines mount')
    .option('--backup-credentials <FILE>', "the brokers' aws_access_key_id and aws_secret_access_key")
    .option('--data-dir <DIR>', 'the data directory on the machines', stateDirectory)
    .option('--set <KEY=VALUE>', 'a further setting of all brokers; may be repeated', textsOption)
    .option('--days <N>', 'how long the certificates are valid', countOption(1, 36_500), 365)
    .option('--dir <DIR>', 'the directory to create', './streambus-certs')
    .option('--no-check', 'do not resolve the names or try the bucket from here')
    .addHelpText('after', initHelp)
    .action(async (addresses: readonly string[], options: InitOptions) => {
      const { initCluster } = await import('../setup/init-cluster.ts');
      await initCluster(addresses, options, context);
    });
}

/** `streambus cluster grow`. */
export function defineGrow(command: Command, context: LocalContext): void {
  command
    .argument('<ADDRESS...>', 'the IP address or host name of each of 2 or 4 new machines, as for "cluster init"')
    .option('--days <N>', 'how long the certificates are valid', countOption(1, 36_500), 365)
    .option('--dir <DIR>', 'the directory of "cluster init"', './streambus-certs')
    .option('--no-check', 'do not resolve the names, or compare the settings with the running broker')
    .option('--no-certificates', 'issue no certificates, because the brokers get theirs from your own CA')
    .addHelpText('after', growHelp)
    .action(async (addresses: readonly string[], options: GrowOptions) => {
      const { growCluster } = await import('../setup/grow-cluster.ts');
      await growCluster(addresses, options, context);
    });
}

/** `streambus cluster install`. */
export function defineInstall(command: Command, context: LocalContext): void {
  command
    .argument('<DIRECTORY>', 'the directory of this machine, from "cluster init" or "certs add"')
    .option('--dry-run', 'check, and print the plan')
    .option(
      '--replace <NAME>',
      'install this file although the machine has another version, which is saved; may be repeated',
      textsOption,
    )
    .option('--join <HOST>', 'join the cluster of this running broker, as the replacement of a lost machine or disk')
    .option('--use-data', 'accept a data directory that was restored or moved here')
    .option('--behind-nat', "accept that no interface has the broker's address")
    .option('--no-backup-check', 'do not try the backup location')
    .option('--no-start', 'do not enable or start the service')
    .option('--no-service', 'do not use systemd; print the command that starts the broker')
    .addHelpText('after', installHelp)
    .action(async (directory: string, options: InstallOptions) => {
      const { installMachine } = await import('../setup/install-machine.ts');
      const { thisMachine } = await import('../setup/machine.ts');
      const { requestReadiness: isReady } = await import('../setup/joining.ts');
      await installMachine(directory, options, { ...context, machine: thisMachine(), isReady });
    });
}

/** `streambus cluster wait`. */
export function defineWait(command: Command, context: LocalContext): void {
  command
    .addOption(
      new Option('--timeout <DURATION>', 'start no further check after this time')
        .argParser(durationOption)
        .default(300_000, '5m'),
    )
    .option('--brokers <N>', 'also wait until the cluster has this many brokers', countOption(1))
    .option('--require-backup', 'do not accept a cluster without a backup');
  addConnectionOptions(command);
  command.addHelpText('after', waitHelp).action(async (options: WaitOptions) => {
    const { waitForCluster } = await import('../setup/wait-for-cluster.ts');
    await waitForCluster(options, context);
  });
}
