import { configTypes } from '@streambus/client/admin';
import { apis } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { changeSettings, readSettings } from '../../client/dynamic-settings.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { countOption, listOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';

const examples = `
Clients that support KIP-714 send the metrics of matching subscriptions. Each
broker exposes those that it receives on its admin listener.

Examples:
  streambus cluster client-metrics                        all subscriptions
  streambus cluster client-metrics all --metrics '*' --interval 10000
  streambus cluster client-metrics billing \\
    --metrics org.apache.kafka.producer. --match 'client_id=billing-.*'
  streambus cluster client-metrics billing --delete`;

interface MetricsOptions extends CommonOptions {
  readonly metrics?: string;
  readonly interval?: number;
  readonly match?: string;
  readonly delete?: true;
}

/** The settings of a subscription, by their names in Kafka. */
const keys = { metrics: 'metrics', interval: 'interval.ms', match: 'match' } as const;

interface Subscription {
  readonly name: string;
  readonly metrics: string;
  readonly intervalMs: number;
  readonly match: string;
}

/** `streambus cluster client-metrics`: manages the subscriptions to client metrics. */
export function defineClientMetrics(command: Command, context: CliContext): void {
  command
    .description('show and change client metrics subscriptions')
    .argument('[SUBSCRIPTION]', 'name of the subscription')
    .option('--metrics <PREFIXES>', "prefixes of metric names, separated by commas; '*' selects all", listOption)
    .option('--interval <MS>', 'push interval; default: 300000', countOption(100, 3_600_000))
    .option('--match <CLIENTS>', 'PROPERTY=PATTERN, separated by commas (default: all clients)', listOption)
    .option('--delete', 'delete the subscription');
  addCommonOptions(command);
  command.addHelpText('after', examples);
  command.action((name: string | undefined, options: MetricsOptions) => run(name, options, context));
}

async function run(name: string | undefined, options: MetricsOptions, context: CliContext): Promise<void> {
  const transport = createTransport(await readConnection(options, context), 'cannot reach the subscriptions');
  const given = (['metrics', 'interval', 'match'] as const).filter((option) => options[option] !== undefined);
  if (options.delete === true && given.length > 0)
    throw new CliError(
      'CLI_USAGE',
      `--delete removes the whole subscription and cannot be combined with --${given[0]}`,
    );
  const changed = options.delete === true ? (['metrics', 'interval', 'match'] as const) : given;
  if (changed.length > 0) {
    if (name === undefined) throw new CliError('CLI_USAGE', 'the name of the subscription is missing');
    const changes = changed.map((option) => [keys[option], options[option]?.toString() ?? null] as const);
    await changeSettings(transport, 'clientMetrics', name, changes);
  }
  const subscriptions = await readSubscriptions(transport);
  printResult(context, options, subscriptions, formatSubscriptions(subscriptions));
}

async function readSubscriptions(transport: CommandTransport): Promise<readonly Subscription[]> {
  const { configResources } = await transport.call('any', apis.listConfigResources, {
    resourceTypes: [configTypes.clientMetrics],
  });
  return Promise.all(
    configResources.map(async ({ resourceName: name }) => {
      const configs = await readSettings(transport, 'clientMetrics', name);
      const values = new Map(configs.map((config) => [config.name, config.value ?? '']));
      const textOf = (option: keyof typeof keys): string => values.get(keys[option]) ?? '';
      return { name, metrics: textOf('metrics'), intervalMs: Number(textOf('interval')), match: textOf('match') };
    }),
  );
}

function formatSubscriptions(subscriptions: readonly Subscription[]): string {
  if (subscriptions.length === 0) return 'there are no client metrics subscriptions\n';
  const rows = subscriptions.map(({ name, metrics, intervalMs, match }) => [name, metrics, String(intervalMs), match]);
  return formatTable(['NAME', 'METRICS', 'INTERVAL MS', 'CLIENTS'], rows);
}
