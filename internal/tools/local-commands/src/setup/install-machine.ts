import { posix } from 'node:path';
import { CliError, shellWord } from '@streambus/cli';
import { manualPage, rethrowProgrammingError, toError } from '@streambus/runtime';
import { fileNames } from '../certs/certificate-directory.ts';
import { type BrokerFiles, planFiles, readBrokerFiles } from './broker-files.ts';
import { checkMachine, describeKept } from './check-machine.ts';
import type { InstallContext, InstallOptions, Step } from './installation.ts';
import { type Membership, untilJoined } from './joining.ts';
import { configDirectory, refusal, serviceName, stateDirectory } from './layout.ts';
import { findCommand, isServiceActive, planStart } from './service.ts';
import { planStorage, runAsBroker } from './storage.ts';
import { planUnit, variablesOf } from './unit.ts';

/** `streambus cluster install`: checks, prints the plan, and only then changes the machine. @throws CliError, ConfigError */
export async function installMachine(
  directory: string,
  options: InstallOptions,
  context: InstallContext,
): Promise<void> {
  const { disk, machine } = context;
  const print = (...lines: readonly string[]): void =>
    void context.stdout.write(lines.map((line) => `${line}\n`).join(''));
  await checkSystem(options, context);
  const source = posix.resolve(directory);
  const broker = await readBrokerFiles(source, options, disk);
  const isRunning = await checkMachine(broker, options, context);
  const isActive = options.service && (await isServiceActive(machine));
  if (options.service && isRunning && !isActive)
    throw refusal('the broker is running outside the service; stop it first');
  if (isActive && !broker.isInstalled)
    throw refusal(`the service ${serviceName} is running with other settings; stop it first`);
  const storage = await planStorage(broker, options, context);
  const command = await findCommand(storage.account, options, context);
  const unit = options.service ? await planUnit(command, broker, storage, context) : undefined;
  const steps: readonly Step[] = [
    ...storage.steps,
    ...(await planFiles(broker, storage.account, context)),
    // Doctor would report the unit that is about to be replaced.
    ...(unit?.change === 'replaced' ? unit.steps : []),
    {
      description: `run "streambus doctor" as ${serviceName}`,
      apply: async () => print(await runAsBroker(machine, [...command, 'doctor', '--config', configDirectory]), ''),
    },
    ...(unit === undefined || unit.change === 'replaced' ? [] : unit.steps),
    ...(unit === undefined
      ? []
      : planStart(broker.config, { isActive, isUnitKept: unit.change === 'none' }, options, context)),
  ];
  print(`Plan for broker ${broker.id}:`, ...steps.map(({ description }) => `  ${description}`), '');
  if (broker.newIssuer !== undefined)
    print(
      `The new certificate is from another CA, "${broker.newIssuer}". Every other broker and every client must trust it:`,
      'open connections stay, so one that does not fails only when it reconnects.',
      '',
    );
  if (options.dryRun) return print(...describeKept(broker), 'Nothing was changed (--dry-run).');

  for (const step of steps) await apply(step);
  const isStarted = options.service && (options.start || isActive);
  const result = isStarted
    ? describeStarted(broker, await untilJoined(broker.config, context))
    : describeInstalled(broker, command, options);
  print(...describeKept(broker), result);
  const hasNewSettings = broker.files.some(
    ({ name, content, installed }) => name === fileNames.settings && !installed?.equals(content),
  );
  if ((isActive || isRunning) && (hasNewSettings || (unit?.change ?? 'none') !== 'none'))
    print(`The changes take effect when you restart it, one machine at a time: ${manualPage('guides/cluster')}`);
  if ((await machine.inspect(source))?.realPath !== (await machine.inspect(configDirectory))?.realPath)
    print(`If ${source} is a copy, delete it: it has the broker's secrets.`);
}

async function checkSystem({ dryRun, service }: InstallOptions, { disk, machine }: InstallContext): Promise<void> {
  if (!machine.isLinux) throw refusal("this command needs Linux; run it on the broker's machine");
  if (!machine.isRoot && !dryRun)
    throw refusal('this command needs root; run it with sudo, or see its plan with --dry-run');
  // This is the test of sd_booted(3).
  if (service && (await disk.stat('/run/systemd/system')) === undefined)
    throw refusal(
      'systemd does not run on this machine; --no-service installs the rest, and prints the command for another service manager',
    );
}

async function apply(step: Step): Promise<void> {
  try {
    await step.apply?.();
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const remedy = 'the steps before it are done; correct this, and run the command again';
    throw new CliError('CLI_FAILED', `cannot ${step.description}: ${toError(thrown).message}\n${remedy}`, {
      cause: thrown,
    });
  }
}

function describeInstalled(broker: BrokerFiles, command: readonly string[], { service }: InstallOptions): string {
  if (!service) {
    // The cache would be in the user's home, among the broker's data.
    const variables = ['NODE_DISABLE_COMPILE_CACHE=1', ...variablesOf(broker)];
    const words = ['env', ...variables, ...command, 'start', '--config', configDirectory];
    return `Broker ${broker.id} is installed, without a service. Run this as ${serviceName}, in ${stateDirectory}:\n  ${words.map(shellWord).join(' ')}`;
  }
  return `Broker ${broker.id} is installed. To start it, run this command without --no-start.`;
}

function describeStarted({ id, config }: BrokerFiles, membership: Membership): string {
  const reason =
    config.join === undefined && config.peers?.length !== 1
      ? 'A new cluster forms once most of its machines are installed. '
      : '';
  const states: Readonly<Record<Membership, string>> = {
    joined: 'is running, and has joined its cluster.',
    waiting: `has started, but is not ready yet. ${reason}"journalctl --unit ${serviceName}" shows what it waits for.`,
    unknown: 'has started. Whether it has joined its cluster was not checked, which needs admin.listen.',
  };
  return `Broker ${id} ${states[membership]}\n"streambus cluster wait" on your computer shows when the cluster is ready.`;
}
