import { countJobs } from '@streambus/client/admin';
import { allJobStates } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { printResult } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { keyFilter } from './job-options.ts';

export function defineCount(command: Command, context: CliContext): void {
  command
    .description('count the stored jobs in each state, also by key')
    .argument('<QUEUE>', 'name of the queue')
    .addOption(keyFilter());
  addCommonOptions(command);
  command.action(async (queue: string, options: CommonOptions & { readonly key?: string }) => {
    const { key } = options;
    const operation = key === undefined ? 'describe' : 'read';
    const call = { queue, what: `cannot count the jobs of ${queue}`, operation } as const;
    const counts = await withQueue(options, context, call, (transport) => countJobs(transport, queue, { key }));
    const headings = allJobStates.map((state) => state.toUpperCase());
    printResult(context, options, counts, formatTable(headings, [allJobStates.map((state) => String(counts[state]))]));
  });
}
