import {
  type AdminTransport,
  cancelJobs,
  countJobs,
  deleteCompletedJobs,
  deleteFailedJobs,
  describeQueue,
  kafkaErrorOf,
  removeJobs,
} from '@streambus/client/admin';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { readTime } from '../../client/start-position.ts';
import { onlyOnce, onlyOneChoice } from '../../options/options.ts';
import { type ConfirmOption, confirm } from '../../output/confirm.ts';
import { printResult } from '../../output/result.ts';
import { keyFilter, withKey } from './job-options.ts';
import { hasEnded, type ShownState } from './show-job.ts';

type RemovedState = Exclude<ShownState, 'active'>;
type Counts = Partial<Record<RemovedState, number>>;

const defaultStates = ['delayed', 'waiting', 'failed'] as const;

interface EmptyOptions extends CommonOptions, ConfirmOption {
  readonly state?: RemovedState;
  readonly key?: string;
  readonly before?: number;
}

export function defineEmpty(command: Command, context: CliContext): void {
  command
    .description('remove all waiting, delayed and failed jobs; active and completed jobs and schedules stay')
    .argument('<QUEUE>', 'name of the queue')
    .addOption(
      onlyOneChoice(
        new Option('--state <STATE>', 'only the jobs in this state').choices([
          ...defaultStates,
          'completed',
          'cancelled',
        ]),
      ),
    )
    .addOption(keyFilter())
    .option(
      '--before <TIME>',
      'only the jobs in --state that ended before this time: how long ago, such as 7d, or a date and time',
      onlyOnce((text) => readTime(text, context.clock.wallTimeMs())),
    )
    .option('--yes', 'do not ask for confirmation');
  addCommonOptions(command);
  command.action(async (queue: string, options: EmptyOptions) => {
    if (options.before !== undefined && !hasEnded(options.state))
      throw new CliError('CLI_USAGE', '--before needs --state completed, failed or cancelled');
    if (options.before !== undefined && options.before > context.clock.wallTimeMs())
      throw new CliError('CLI_USAGE', '--before must be a time in the past');
    const removed: Counts = Object.fromEntries(statesOf(options).map((state) => [state, 0]));
    const call = { queue, what: `cannot empty the queue ${queue}`, operation: 'delete' } as const;
    await withQueue(options, context, call, async (transport) => {
      if (options.yes !== true) {
        const jobs = `${list(await preview(transport, queue, options), options)} of ${queue}${conditionsOf(options)}`;
        await confirm(context, `Remove ${jobs}?`, `this removes ${jobs}`);
      }
      // Waiting jobs go first, because removing a delayed job ends its hold, and again for those that became due meanwhile.
      const steps = options.state === undefined ? (['waiting', ...defaultStates] as const) : [options.state];
      for (const state of steps)
        removed[state] = (removed[state] ?? 0) + (await remove(transport, queue, state, options));
    });
    printResult(context, options, removed, `removed ${list(removed, options)}${conditionsOf(options)}\n`);
  });
}

function statesOf({ state }: EmptyOptions): readonly RemovedState[] {
  return state === undefined ? defaultStates : [state];
}

function list(counts: Counts, options: EmptyOptions): string {
  return `${new Intl.ListFormat('en').format(statesOf(options).map((state) => `${counts[state] ?? 'all'} ${state}`))} jobs`;
}

function conditionsOf({ key, before }: EmptyOptions): string {
  return withKey(key) + (before === undefined ? '' : ` that ended before ${new Date(before).toISOString()}`);
}

/** Returns no counts for an age, by which brokers do not count, or for a key of a user who may delete but not read. */
async function preview(
  transport: AdminTransport,
  queue: string,
  { state, key, before }: EmptyOptions,
): Promise<Counts> {
  const { counts, keptJobs = 0 } = await describeQueue(transport, queue);
  if (before !== undefined) return {};
  if (key === undefined)
    return state === 'cancelled' ? await countJobs(transport, queue) : { ...counts, completed: keptJobs };
  return await countJobs(transport, queue, { key }).catch((thrown: unknown) => {
    if (kafkaErrorOf(thrown) === 'TOPIC_AUTHORIZATION_FAILED') return {};
    throw thrown;
  });
}

function remove(
  transport: AdminTransport,
  queue: string,
  state: RemovedState,
  { key, before }: EmptyOptions,
): Promise<number> {
  if (state === 'cancelled' || key !== undefined || before !== undefined)
    return removeJobs(transport, queue, { state, key, beforeMs: before });
  if (state === 'completed') return deleteCompletedJobs(transport, queue);
  return state === 'failed' ? deleteFailedJobs(transport, queue) : cancelJobs(transport, queue, state);
}
