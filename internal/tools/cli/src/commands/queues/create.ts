import { describeQueue } from '@streambus/client/admin';
import { queueSettings } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { withQueue } from '../../client/queues.ts';
import { createTopics, refusedError } from '../../client/topics/topic-changes.ts';
import { createTransport } from '../../client/transport.ts';
import { countOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { addConfigOption, type ConfigOption, settingsError } from '../topics/config-option.ts';
import { warnOfSingleReplica } from '../topics/single-replica.ts';

interface CreateOptions extends CommonOptions, ConfigOption {
  readonly partitions: number;
  readonly replicas?: number;
  readonly ifNotExists?: true;
}

export function defineCreate(command: Command, context: CliContext): void {
  command
    .description('create a queue')
    .argument('<QUEUE>', 'name of the queue')
    .option('--partitions <N>', 'number of partitions, which cannot be changed later', countOption(1, 100_000), 1)
    .option('--replicas <N>', "replicas of each partition (default: the cluster's)", countOption(1, 32_767));
  addConfigOption(command);
  command.option('--if-not-exists', 'succeed if the queue exists already, and leave it unchanged');
  addCommonOptions(command);
  command.action(async (queue: string, options: CreateOptions) => {
    const what = `cannot create the queue ${queue}`;
    const transport = createTransport(await readConnection(options, context), what, {
      needsConfirmation: options.ifNotExists,
    });
    const config = [...(options.config ?? []), [queueSettings.enable, 'true'] as const];
    const refused = await createTopics(transport, [queue], { ...options, config }, { validateOnly: false });
    const created = refused.length === 0;
    if (!created) {
      if (options.ifNotExists !== true || refused[0]?.error !== 'TOPIC_ALREADY_EXISTS')
        throw settingsError(refusedError('create', refused, ''), options);
      // An ordinary topic may have the name.
      await withQueue(options, context, { queue, what, operation: 'describe' }, (own) => describeQueue(own, queue));
    }
    printResult(context, options, { name: queue, created }, `${created ? 'created' : 'kept'} queue ${queue}\n`);
    if (created) await warnOfSingleReplica(context, transport, [queue], options);
  });
}
