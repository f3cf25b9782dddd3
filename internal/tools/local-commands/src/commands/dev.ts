import { CliError, countOption } from '@streambus/cli';
import { type ConfigKey, developerCommandPreset } from '@streambus/settings';
import { maxLocalBrokers } from '@streambus/supervisor';
import type { Command } from 'commander';
import type { LocalContext } from '../base/context.ts';
import { reportNotes } from '../serve/config-notes.ts';
import { addConfigOptions, configHelp, readEffectiveConfig, subdirectoryOf } from '../serve/config-options.ts';
import { createDevMessages } from '../serve/dev-messages.ts';
import { withFileSummary } from '../serve/file-summary.ts';
import { refuseKafkaDirectory } from '../serve/kafka-directory.ts';
import { serveConfigured } from '../serve/serve-configured.ts';
import { readStoredData } from '../serve/stored-data.ts';
import { refuseUnsafeStart } from '../serve/unsafe-start.ts';

const examples = `
Examples:
  streambus dev
  streambus dev --brokers 3          three brokers, on ports 9092 to 9094
  streambus dev --storage memory --kafka-listen 127.0.0.1:0 --admin-listen none

The same as streambus start with:
${Object.entries(developerCommandPreset)
  .map(([key, value]) => `  ${key}=${value}`)
  .join('\n')}`;

/** `streambus dev`: a broker that is easy to try things with. */
export function define(command: Command, context: LocalContext): void {
  command.option(
    '--brokers <N>',
    'number of brokers, each in its own process; ids and ports count up from the configured ones',
    countOption(1, maxLocalBrokers),
    1,
  );
  addConfigOptions(command);
  command.addHelpText('after', `${configHelp}\n${examples}`);
  command.action(async (options: Readonly<Record<string, unknown>>) => {
    const preset = { name: 'dev', values: developerCommandPreset };
    const effective = await readEffectiveConfig(options, context, preset);
    const { config, entries } = effective;
    reportNotes(effective, context);
    await refuseKafkaDirectory(config, context);
    await refuseUnsafeStart(effective, context, subdirectoryOf(options, config));
    const serving = withFileSummary(context, effective);
    const brokers = Number(options['brokers']);
    const stored = await readStoredData(context.disk, config.dataDir);
    const messages = createDevMessages(config, brokers, stored, context);
    if (messages.unused !== undefined) context.stderr.write(`streambus: ${messages.unused}\n`);
    if (brokers > 1 && config.processes > 1) {
      throw new CliError('CLI_USAGE', `processes is ${config.processes}; allowed with --brokers ${brokers}: 1`);
    }
    if (brokers === 1) return serveConfigured(config, serving, messages);
    const { serveCluster } = await import('../serve/serve-cluster.ts');
    const isChosen = (wanted: ConfigKey): boolean =>
      entries.some(({ key, source }) => key === wanted && source !== 'default' && source !== 'preset');
    await serveCluster(config, { brokers, stored: stored.cluster, isChosen, messages }, serving);
  });
}
