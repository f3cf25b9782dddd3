import { isUtf8 } from 'node:buffer';
import { getJob, listJobs, type StoredJob } from '@streambus/client/admin';
import { type JobState, jobStates } from '@streambus/kafka';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { countOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { formatTable, toCell } from '../../output/table.ts';

const maxShownCharacters = 50;
const maxPageJobs = 1000;

interface JobsOptions extends CommonOptions {
  readonly state: JobState;
  readonly limit: number;
}

export function defineJobs(command: Command, context: CliContext): void {
  command
    .description('list the jobs in one state')
    .argument('<QUEUE>', 'name of the queue')
    .addOption(new Option('--state <STATE>', 'state of the jobs').choices(jobStates).default('waiting'))
    .option('--limit <N>', 'the maximum number of jobs to list', countOption(1, 100_000), 20);
  addCommonOptions(command);
  command.action(async (queue: string, options: JobsOptions) => {
    const { state, limit } = options;
    const jobs: StoredJob[] = [];
    const call = { queue, what: `cannot list the jobs of ${queue}`, operation: 'read' } as const;
    await withQueue(options, context, call, async (transport) => {
      let cursor: string | undefined;
      // One job more than the limit shows whether the list is complete.
      do {
        const pageJobs = Math.min(limit + 1 - jobs.length, maxPageJobs);
        const page = await listJobs(transport, queue, { state, limit: pageJobs, cursor });
        jobs.push(...page.jobs);
        cursor = page.cursor;
      } while (cursor !== undefined && jobs.length <= limit);
    });
    const shown = jobs.slice(0, limit).map(toJson);
    const rows = shown.map((job) => [
      job.id,
      job.failed ?? job.due ?? '-',
      String(job.attempts),
      cut(job.data),
      cut(job.error?.message),
    ]);
    const table = formatTable(
      ['ID', state === 'failed' ? 'FAILED' : 'DUE', 'FAILED ATTEMPTS', 'DATA', 'LAST ERROR'],
      rows,
    );
    printResult(context, options, shown, rows.length === 0 ? `the queue ${queue} has no ${state} jobs\n` : table);
    if (jobs.length > limit)
      context.stderr.write(`streambus: there are more ${state} jobs; --limit lists more than ${limit}\n`);
  });
}

export function defineShow(command: Command, context: CliContext): void {
  command
    .description('show the data and the last error of a job')
    .argument('<QUEUE>', 'name of the queue')
    .argument('<ID>', 'id of the job');
  addCommonOptions(command);
  command.action(async (queue: string, id: string, options: CommonOptions) => {
    const call = { queue, what: `cannot show the job ${id}`, operation: 'read' } as const;
    const found = await withQueue(options, context, call, (transport) => getJob(transport, queue, id));
    if (found === undefined)
      throw new CliError('CLI_FAILED', `the queue ${queue} has no unfinished or failed job ${id}`);
    const job = toJson(found);
    const fields = [
      ['id', job.id],
      ['ref', job.ref],
      ['state', job.state],
      ['failed attempts', String(job.attempts)],
      ['added', job.added],
      ['due', job.due],
      ['failed', job.failed],
      ...job.headers.map(({ key, value }) => ['header', `${key}=${value ?? ''}`] as const),
      [job.dataEncoding === 'utf8' ? 'data' : 'data (base64)', job.data],
      ['last error', job.error && `${job.error.name}: ${job.error.message}`],
    ] as const;
    const lines = fields.flatMap(([name, value]) =>
      value === null ? [] : `${`${name}:`.padEnd(17)}${toCell(value)}\n`,
    );
    const stack = job.error?.stack ? `\n${job.error.stack}\n` : '';
    printResult(context, options, job, `${lines.join('')}${stack}`);
  });
}

function toJson(job: StoredJob) {
  const time = (ms: number | undefined): string | null => (ms === undefined ? null : new Date(ms).toISOString());
  const dataEncoding = job.value === null || isUtf8(job.value) ? 'utf8' : 'base64';
  return {
    id: job.id,
    ref: job.ref,
    state: job.state,
    attempts: job.attempts,
    added: time(job.addedMs),
    due: time(job.dueMs),
    failed: time(job.failedMs),
    data: job.value && Buffer.from(job.value).toString(dataEncoding),
    dataEncoding,
    headers: job.headers.map(({ key, value }) => ({ key, value: value && Buffer.from(value).toString() })),
    error: job.error ?? null,
  };
}

function cut(text: string | null | undefined): string {
  if (text === null || text === undefined) return '-';
  return text.length > maxShownCharacters ? `${text.slice(0, maxShownCharacters)}…` : text;
}
