import { fallbackTo } from '@streambus/runtime';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addConnectionOptions, type ConnectionOptions, readConnection } from '../../client/connection.ts';
import { brokerIds, isUnreachableAndDrained } from '../../client/describe-brokers.ts';
import { changeSettings, type DynamicSetting, readDynamicSettings } from '../../client/dynamic-settings.ts';
import { atBootstrap, type CommandTransport, createTransport } from '../../client/transport.ts';
import { addAliases } from '../../options/kafka-options.ts';
import { brokerIdOption, pairsOption, textsOption } from '../../options/options.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';

const examples = `
Dynamic settings take effect at once and survive restarts. They override the
flags, variables and configuration file of each broker until they are removed.
Kafka's tools change the same settings (kafka-configs --entity-type brokers).

Examples:
  streambus cluster settings                                 what was changed
  streambus cluster settings --set log.retention.ms=3600000
  streambus cluster settings --unset log.retention.ms
  streambus cluster settings --set log.retention.ms=60000 --broker 2`;

interface SettingsOptions extends ResultOptions, ConnectionOptions {
  readonly set?: readonly (readonly [string, string])[];
  readonly unset?: readonly string[];
  readonly broker?: number;
}

/** `streambus cluster settings`: shows and changes dynamic broker settings. */
export function defineSettings(command: Command, context: CliContext): void {
  command
    .description('show and change the dynamic settings of brokers')
    .option('--set <KEY=VALUE>', 'change a setting; may be repeated', pairsOption)
    .option('--unset <KEY>', 'remove a dynamic setting; may be repeated', textsOption)
    .option('--broker <ID>', 'for this broker only; default: for all', brokerIdOption)
    .option('--json', 'print JSON');
  addAliases(command, { '--add-config': '--set', '--delete-config': '--unset' });
  addConnectionOptions(command);
  command.addHelpText('after', examples);
  command.action(async (options: SettingsOptions) => {
    const transport = createTransport(await readConnection(options, context), 'cannot reach the settings');
    await runSettings(transport, options, context);
  });
}

export async function runSettings(
  transport: CommandTransport,
  options: SettingsOptions,
  context: CliContext,
): Promise<void> {
  const changes = [...(options.set ?? []), ...(options.unset ?? []).map((key) => [key, null] as const)];
  if (options.set !== undefined) {
    const { requireKnownSetting } = await import('../../client/known-settings.ts');
    for (const [key] of options.set) requireKnownSetting(key);
  }
  await checkRemovals(transport, options);
  const resourceName = options.broker === undefined ? '' : String(options.broker);
  // Any broker can change the settings of another, even if that broker is down.
  if (changes.length > 0) await changeSettings(atBootstrap(transport), 'broker', resourceName, changes);
  const { running, down } = await brokerIds(transport);
  const isSelected = (id: number): boolean => id === (options.broker ?? id);
  if (options.broker !== undefined && changes.length === 0 && !running.includes(options.broker)) {
    const problem = down.includes(options.broker) ? 'is not running' : 'is not a member of the cluster';
    throw new CliError('CLI_FAILED', `cannot show the settings of broker ${options.broker}: it ${problem}`);
  }
  const settings = await readAll(transport, running.filter(isSelected), async (id, thrown) => {
    // Once a change has been made, no broker that clients cannot reach may fail the command.
    const isOptional =
      changes.length > 0
        ? thrown instanceof CliError
        : options.broker === undefined && (await isUnreachableAndDrained(transport, id, thrown));
    if (!isOptional) throw thrown;
    advise(context, `broker ${id} did not report its own settings, so they are not shown`, 'SB_PARTIAL_RESULT');
  });
  for (const id of down.filter(isSelected))
    advise(context, `broker ${id} is not running, so its own settings are not shown`, 'SB_PARTIAL_RESULT');
  printResult(context, options, settings, formatSettings(settings));
}

async function checkRemovals(transport: CommandTransport, { unset, broker }: SettingsOptions): Promise<void> {
  if (unset === undefined) return;
  const { requireRemovable } = await import('../../client/known-settings.ts');
  // The stored settings are unknown if the broker is down, or the user may not read them.
  const stored = await readDynamicSettings(transport, broker).catch(fallbackTo(undefined));
  for (const key of unset) requireRemovable(key, stored?.map((setting) => setting.key) ?? unset);
}

async function readAll(
  transport: CommandTransport,
  brokers: readonly number[],
  onFailure: (broker: number, thrown: unknown) => Promise<undefined>,
): Promise<readonly DynamicSetting[]> {
  const settings = [...(await readDynamicSettings(transport))];
  for (const id of brokers) {
    const own = await readDynamicSettings(transport, id).catch((thrown) => onFailure(id, thrown));
    settings.push(...(own ?? []).filter(({ broker }) => broker === id));
  }
  return settings;
}

function formatSettings(settings: readonly DynamicSetting[]): string {
  if (settings.length === 0) return 'there are no dynamic settings\n';
  const rows = settings.map(({ key, value, broker }) => [key, value, broker === null ? 'all' : String(broker)]);
  return formatTable(['KEY', 'VALUE', 'BROKER'], rows);
}
