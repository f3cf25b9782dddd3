import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { isUnreachableAndDrained, runningBrokers } from '../../client/describe-brokers.ts';
import { changeSettings, readSettings } from '../../client/dynamic-settings.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { brokerIdOption, pairsOption, textsOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';

const examples = `
Levels are DEBUG, INFO, WARN, ERROR and FATAL, which writes nothing. They last
until the broker restarts. The last part of a logger's name is enough.

KafkaApis logs requests, SocketServer connections, GroupCoordinatorService
groups, ReplicaManager replication, LogManager retention, LogCleaner compaction,
QuorumController the controller's decisions, KafkaRaftClient the quorum and its
connections, and streambus.audit changes. root is the default for all of them.

Examples:
  streambus cluster loggers
  streambus cluster loggers --set KafkaApis=DEBUG --broker 2
  streambus cluster loggers --unset KafkaApis          the level of root again
  streambus cluster loggers --set root=WARN`;

interface LoggersOptions extends CommonOptions {
  readonly set?: readonly (readonly [string, string])[];
  readonly unset?: readonly string[];
  readonly broker?: number;
}

interface ShownLogger {
  readonly logger: string;
  readonly level: string;
  readonly broker: number;
}

/** `streambus cluster loggers`: how much brokers write to their logs. */
export function defineLoggers(command: Command, context: CliContext): void {
  command
    .description('show and change the log levels of running brokers')
    .option('--set <LOGGER=LEVEL>', 'change a level; may be repeated', pairsOption)
    .option('--unset <LOGGER>', 'reset a logger to the level of root; may be repeated', textsOption)
    .option('--broker <ID>', 'of this broker only; default: of all', brokerIdOption);
  addCommonOptions(command);
  command.addHelpText('after', examples);
  command.action(async (options: LoggersOptions) => {
    const transport = createTransport(await readConnection(options, context), 'cannot reach the loggers');
    await runLoggers(transport, options, context);
  });
}

export async function runLoggers(
  transport: CommandTransport,
  options: LoggersOptions,
  context: CliContext,
): Promise<void> {
  const brokers = (await runningBrokers(transport)).filter((id) => id === (options.broker ?? id));
  if (brokers.length === 0) throw new CliError('CLI_FAILED', `broker ${options.broker} is not running`);
  const shown: ShownLogger[] = [];
  for (const broker of brokers) {
    const read = () => readSettings(transport, 'brokerLogger', String(broker));
    const loggers = await read().catch(async (thrown: unknown) => {
      if (brokers.length === 1 || !(await isUnreachableAndDrained(transport, broker, thrown))) throw thrown;
      advise(
        context,
        `broker ${broker} is drained and unreachable, so its log levels are neither shown nor changed`,
        'SB_PARTIAL_RESULT',
      );
    });
    if (loggers === undefined) continue;
    const names = loggers.map(({ name }) => name);
    const changes = [
      ...(options.set ?? []).map(([logger, level]) => [fullName(logger, names), level.toUpperCase()] as const),
      ...(options.unset ?? []).map((logger) => [fullName(logger, names), null] as const),
    ];
    if (changes.length > 0) await changeSettings(transport, 'brokerLogger', String(broker), changes);
    for (const { name: logger, value } of await read()) {
      shown.push({ logger, level: value ?? '', broker });
    }
  }
  const rows = shown.map(({ logger, level, broker }) => [logger, level, String(broker)]);
  printResult(context, options, shown, formatTable(['LOGGER', 'LEVEL', 'BROKER'], rows));
}

function fullName(logger: string, names: readonly string[]): string {
  const name = names.find((each) => each === logger || each.endsWith(`.${logger}`));
  if (name !== undefined) return name;
  throw new CliError('CLI_USAGE', `unknown logger ${logger}; allowed: ${names.join(', ')}`);
}
