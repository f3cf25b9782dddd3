import { describeNearMiss } from '@streambus/broker-api';
import {
  addBootstrapAliases,
  addSecurityOptions,
  type CliContext,
  CliError,
  printResult,
  type ResultOptions,
} from '@streambus/cli';
import { idForOutside } from '@streambus/metadata';
import { toError } from '@streambus/runtime';
import { createNodeNetwork, memoryLimitBytes } from '@streambus/runtime/node';
import {
  type BrokerConfig,
  clientListenersOf,
  developerCommandPreset,
  type EffectiveConfig,
  formatSocketAddress,
  isWildcard,
} from '@streambus/settings';
import { type Command, Option } from 'commander';
import type { LocalContext } from '../base/context.ts';
import { checkBrokers } from '../doctor/check-brokers.ts';
import { checkCertificates } from '../doctor/check-certificates.ts';
import { checkClock } from '../doctor/check-clock.ts';
import { checkDisk, existingDirectory } from '../doctor/check-disk.ts';
import { checkLimits } from '../doctor/check-limits.ts';
import { checkListeners } from '../doctor/check-listeners.ts';
import { checkNames, resolveName } from '../doctor/check-names.ts';
import { checkPorts } from '../doctor/check-ports.ts';
import { checkService } from '../doctor/check-service.ts';
import { type Finding, ok, warning } from '../doctor/finding.ts';
import { readMachineFacts } from '../doctor/machine-facts.ts';
import { brokersOf, configFilesIn } from '../serve/config-directory.ts';
import { formatNotes } from '../serve/config-notes.ts';
import { addConfigOptions, readEffectiveConfig } from '../serve/config-options.ts';
import { refuseUnsafeStart } from '../serve/unsafe-start.ts';

const help = `
Run it with the options of "streambus start", before the first start or beside a
running broker, which it does not disturb. It writes 8 MB to the data
directory and removes them. The exit code is 1 for a problem; warnings do not
change it.

Examples:
  streambus doctor --config /etc/streambus/broker.json
  streambus doctor --data-dir /var/lib/streambus --json
  streambus doctor --bootstrap broker-2.example:9092    compare with a cluster`;

/** Shown in help; all other settings are accepted too. */
const shownFlags: readonly string[] = ['--config', '--set', '--data-dir', '--kafka-listen'];

interface DoctorOptions extends Readonly<Record<string, unknown>>, ResultOptions {
  readonly bootstrap?: string;
  readonly dev?: true;
}

/** `streambus doctor`: checks the machine and the settings of a broker. */
export function define(command: Command, context: LocalContext): void {
  addConfigOptions(command);
  for (const option of command.options) {
    if (!shownFlags.includes(option.long ?? '')) option.hideHelp();
    else option.helpGroup('Options:');
  }
  command
    .option('--dev', 'check what "streambus dev" needs')
    .option('--json', 'print JSON')
    .addOption(
      new Option(
        '--bootstrap <HOST:PORT>',
        'a running broker, to compare clocks and listeners, and check the certificates of all brokers',
      ).helpGroup('Connection:'),
    );
  addBootstrapAliases(command);
  addSecurityOptions(command);
  command.addHelpText('after', help);
  command.action((options: DoctorOptions) => run(options, context));
}

async function run(options: DoctorOptions, context: LocalContext): Promise<void> {
  const files = (await configFilesIn(options['config'], context)) ?? [];
  // A directory can have the files of several brokers on this machine.
  const variants: readonly Readonly<Record<string, unknown>>[] =
    files.length > 1
      ? (await brokersOf(files, options, context)).map(({ args }) => ({
          config: args[1],
          set: args.filter((_, index) => args[index - 1] === '--set'),
        }))
      : [files.length === 1 ? { ...options, config: files[0] } : options];
  const findings: Finding[] = [];
  for (const variant of variants) findings.push(...(await examine(variant, options, context)));
  // Other settings are not those of the service.
  if (/^\/etc\/streambus(?:\/|$)/.test(String(options['config'])))
    findings.push(...(await checkService(context.disk, context.deployDirectory)));
  const { bootstrap } = options;
  if (bootstrap !== undefined) findings.push(...(await checkBrokers({ ...options, bootstrap }, context)));
  const count = (status: Finding['status']): number => findings.filter((each) => each.status === status).length;
  const problems = count('problem');
  printResult(context, options, { problems, warnings: count('warning'), findings }, format(findings));
  if (problems > 0) throw new CliError('CLI_FAILED', problems === 1 ? 'found a problem' : `found ${problems} problems`);
}

async function examine(
  given: Readonly<Record<string, unknown>>,
  options: DoctorOptions,
  context: CliContext,
): Promise<readonly Finding[]> {
  const { disk, clock } = context;
  let effective: EffectiveConfig;
  try {
    const preset = options.dev === true ? { name: 'dev', values: developerCommandPreset } : undefined;
    effective = await readEffectiveConfig(given, context, preset);
    context.stderr.write(formatNotes(effective));
    await refuseUnsafeStart(effective, context);
  } catch (thrown) {
    // Each line has a problem and what is allowed.
    const lines = toError(thrown).message.split('\n');
    return lines.map((line) => ({ check: 'configuration', status: 'problem', message: line }));
  }
  const { config, nearMisses } = effective;
  const broker = idForOutside(config.nodeId);
  const network = createNodeNetwork();
  const { findings: ports, isRunning, brokerPid } = await checkPorts(config, { disk, clock, network });
  const facts = await readMachineFacts(await existingDirectory(disk, config.dataDir), brokerPid, clock);
  const bootstrap = options.bootstrap ?? (isRunning ? ownAddress(config) : undefined);
  return [
    ok('configuration', `broker ${broker}, data in ${config.dataDir}`),
    ...nearMisses.map((each) =>
      warning('configuration', describeNearMiss({ broker, ...each }), 'correct or remove the line'),
    ),
    ...(config.storage === 'memory' ? [] : await checkDisk(config, facts, { disk, clock })),
    ...checkLimits(config, facts, memoryLimitBytes()),
    await checkClock(bootstrap, isRunning ? config.nodeId : undefined, options, context),
    ...(bootstrap === undefined ? [] : await checkListeners(config, { ...options, bootstrap }, context)),
    ...(await checkNames(config, clock, resolveName)),
    ...(await checkCertificates(config, { disk, clock })),
    ...ports,
  ];
}

/**
 * The address of the running broker that needs neither TLS nor authentication; elsewhere it would log failed attempts.
 */
function ownAddress(config: BrokerConfig): string | undefined {
  const open = clientListenersOf(config).find(({ protocol }) => protocol === 'PLAINTEXT');
  if (open === undefined) return undefined;
  const { host, port } = open.listen;
  return formatSocketAddress({ host: isWildcard(host) ? '127.0.0.1' : host, port });
}

const columns = 80;

function format(findings: readonly Finding[]): string {
  const width = Math.max(...findings.map(({ check }) => check.length));
  const indent = ''.padEnd('WARNING  '.length + width + 2);
  const lines = findings.flatMap(({ status, check, message, advice }) => {
    const label = `${(status === 'ok' ? 'ok' : status.toUpperCase()).padEnd('WARNING  '.length)}${check.padEnd(width + 2)}`;
    const [first = '', ...others] = wrap(message, columns - indent.length);
    const rest = [...others, ...(advice === undefined ? [] : wrap(`-> ${advice}`, columns - indent.length))];
    return [`${label}${first}`, ...rest.map((line) => `${indent}${line}`)];
  });
  return lines.map((line) => `${line}\n`).join('');
}

/** Words that are longer than a line, such as paths, stay whole. */
function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/\s+/)) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line];
}
