import {
  type AdminTransport,
  cancelJob,
  discardJob,
  promoteDelayedJobs,
  promoteJob,
  retryAndCountSkipped,
  retryJob,
} from '@streambus/client/admin';
import type { Operation } from '@streambus/security';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { type StrictOption, warnOrRefuse } from '../../options/strict.ts';
import { printResult } from '../../output/result.ts';
import { toCell } from '../../output/table.ts';
import { warn } from '../../output/warning.ts';

interface JobChange {
  readonly description: string;
  /** The states of the jobs that it applies to. */
  readonly states: string;
  readonly operation: Operation;
  /** The result of a successful change. */
  readonly done: string;
  one(...call: Parameters<typeof retryJob>): Promise<string>;
  all?(
    transport: AdminTransport,
    queue: string,
    options: ChangeOptions,
  ): Promise<{ readonly jobs: number; readonly skipped?: number }>;
}

const changes: Readonly<Record<'retry' | 'promote' | 'cancel' | 'discard', JobChange>> = {
  retry: {
    description: 'run failed jobs again, with all their attempts',
    states: 'failed',
    operation: 'write',
    done: 'retried',
    one: retryJob,
    async all(transport, queue, { includeSuperseded }) {
      const { changed, skipped } = await retryAndCountSkipped(transport, queue, { includeSuperseded });
      return { jobs: changed, skipped };
    },
  },
  promote: {
    description: 'run delayed jobs now',
    states: 'delayed',
    operation: 'write',
    done: 'promoted',
    one: promoteJob,
    all: async (transport, queue) => ({ jobs: await promoteDelayedJobs(transport, queue) }),
  },
  cancel: {
    description: 'remove waiting or delayed jobs; "empty --key" removes those of a key',
    states: 'waiting or delayed',
    operation: 'write',
    done: 'cancelled',
    one: (transport, queue, id) => cancelJob(transport, queue, id),
  },
  discard: {
    description: 'delete failed, completed or cancelled jobs',
    states: 'failed or completed',
    operation: 'delete',
    done: 'deleted',
    one: discardJob,
  },
};

const aborting: Pick<JobChange, 'states' | 'one'> = {
  states: 'unfinished',
  one: (transport, queue, id) => cancelJob(transport, queue, id, { abort: true }),
};

const reasons: Readonly<Record<string, string>> = {
  active: 'a worker has it',
  'id-taken': 'an unfinished job has its id, or a completed one keeps it',
};

interface ChangeOptions extends CommonOptions, StrictOption {
  readonly all?: true;
  readonly abort?: true;
  readonly includeSuperseded?: true;
}

export function defineChange(command: Command, context: CliContext, verb: keyof typeof changes): void {
  const { description, operation, done, all } = changes[verb];
  command
    .description(description)
    .argument('<QUEUE>', 'name of the queue')
    .argument(all === undefined ? '<ID...>' : '[ID...]', 'ids of the jobs');
  if (all !== undefined) command.option('--all', `${verb} all ${changes[verb].states} jobs`);
  if (verb === 'retry')
    command.option('--include-superseded', 'with --all: also retry a job whose id a later job has used');
  if (verb === 'cancel')
    command.option(
      '--abort',
      "also cancel an active job, and abort its handler's signal; a job stays listed for its --keep",
    );
  addCommonOptions(command);
  command.action(async (queue: string, ids: readonly string[], options: ChangeOptions) => {
    if ((options.all === true) === ids.length > 0)
      throw new CliError('CLI_USAGE', 'give either the ids of jobs or --all');
    if (options.includeSuperseded && !options.all) throw new CliError('CLI_USAGE', '--include-superseded needs --all');
    const call = { queue, what: `cannot ${verb} jobs of ${queue}`, operation };
    if (options.all === true && all !== undefined) {
      const result = await withQueue(options, context, call, (transport) => all(transport, queue, options));
      if (result.skipped) warn(context, describeSkipped(result.skipped, options), 'SB_JOBS_SKIPPED');
      return printResult(context, options, result, `${done} ${countJobs(result.jobs)}\n`);
    }
    const { states, one } = options.abort ? aborting : changes[verb];
    const results: { readonly id: string; readonly result: string }[] = [];
    const onProblem = ({ message }: Error): void => warnOrRefuse(context, options, message, 'SB_SUPERSEDED_JOB');
    try {
      await withQueue(options, context, call, async (transport) => {
        for (const id of new Set(ids)) results.push({ id, result: await one(transport, queue, id, { onProblem }) });
      });
    } finally {
      // The jobs before an error have been changed.
      const lines = results.flatMap(({ id, result }) => (result === done ? `${done} job ${toCell(id)}\n` : []));
      if (results.length > 0) printResult(context, options, results, lines.join(''));
    }
    const problems = results
      .filter(({ result }) => result !== done)
      .map(
        ({ id, result }) =>
          `cannot ${verb} the job ${toCell(id)}: ${reasons[result] ?? `${queue} has no such ${states} job`}`,
      );
    if (problems.length > 0) throw new CliError('CLI_FAILED', problems.join('\n'));
  });
}

function describeSkipped(skipped: number, { includeSuperseded }: ChangeOptions): string {
  const advice = includeSuperseded
    ? 'an id has one unfinished job at a time, so repeat the command when that job has ended'
    : 'retry or discard such a job by its ref, which "queues jobs --state failed" shows, or add --include-superseded';
  return `skipped ${countJobs(skipped)} whose id a later job has used; ${advice}`;
}

function countJobs(jobs: number): string {
  return `${jobs} ${jobs === 1 ? 'job' : 'jobs'}`;
}
