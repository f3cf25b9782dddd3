import { type AdminTransport, type JobPage, listJobs, type StoredJob, searchFailedJobs } from '@streambus/client/admin';
import { type StoredJobState, storedJobStates } from '@streambus/kafka';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { countOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';
import { jobToJson, type ShownJob, workerOf } from './show-job.ts';

const maxShownCharacters = 50;
const maxPageJobs = 1000;

interface JobsOptions extends CommonOptions {
  readonly state: StoredJobState;
  readonly limit: number;
  readonly byTime?: true;
  readonly search?: string;
}

type ReadPage = (transport: AdminTransport, page: { limit: number; cursor: string | undefined }) => Promise<JobPage>;
type Column = readonly [heading: string, cell: (job: ShownJob) => string | null];

export function defineJobs(command: Command, context: CliContext): void {
  command
    .description('list the jobs in one state')
    .argument('<QUEUE>', 'name of the queue')
    .addOption(new Option('--state <STATE>', 'state of the jobs').choices(storedJobStates).default('waiting'))
    .option('--limit <N>', 'the maximum number of jobs to list', countOption(1, 100_000), 20)
    .option('--by-time', 'list delayed jobs soonest first, and failed ones newest first, as completed ones always are')
    .option('--search <TEXT>', 'only failed or completed jobs with this text in the id, key, data, result or error');
  addCommonOptions(command);
  command.action(async (queue: string, options: JobsOptions) => {
    const { state, limit, search } = options;
    const readPage = pageReader(queue, options);
    const jobs: StoredJob[] = [];
    const call = { queue, what: `cannot list the jobs of ${queue}`, operation: 'read' } as const;
    await withQueue(options, context, call, async (transport) => {
      let cursor: string | undefined;
      // One job more than the limit shows whether the list is complete.
      do {
        const page = await readPage(transport, { limit: Math.min(limit + 1 - jobs.length, maxPageJobs), cursor });
        jobs.push(...page.jobs);
        cursor = page.cursor;
      } while (cursor !== undefined && jobs.length <= limit);
    });
    const shown = jobs.slice(0, limit).map(jobToJson);
    const columns = columnsOf(state, shown);
    const table = formatTable(
      columns.map(([heading]) => heading),
      shown.map((job) => columns.map(([, cell]) => cell(job) ?? '-')),
    );
    const none = `the queue ${queue} has no ${search ? 'matching ' : ''}${state} jobs\n`;
    printResult(context, options, shown, shown.length === 0 ? none : table);
    if (jobs.length > limit)
      advise(context, `there are more ${state} jobs; --limit lists more than ${limit}`, 'SB_LIST_LIMITED');
  });
}

function pageReader(queue: string, { state, byTime, search }: JobsOptions): ReadPage {
  if (search !== undefined && state !== 'failed' && state !== 'completed')
    throw new CliError('CLI_USAGE', `--search needs --state failed or completed, not ${state}`);
  if (state !== 'completed' && byTime === undefined && search === undefined)
    return (transport, page) => listJobs(transport, queue, { state, ...page });
  if (state === 'waiting' || state === 'active')
    throw new CliError('CLI_USAGE', `--by-time needs --state delayed, failed or completed, not ${state}`);
  return (transport, page) => searchFailedJobs(transport, queue, { state, text: search, ...page });
}

/** Further columns come last, and only if a job has a value for them. */
function columnsOf(state: StoredJobState, jobs: readonly ShownJob[]): readonly Column[] {
  const hasSuperseded = jobs.some(({ isSuperseded }) => isSuperseded);
  const optional: readonly Column[] = [
    ['CAUSE', ({ error }) => cut(error?.cause)],
    ['KEY', ({ key }) => key],
    ['PRIORITY', ({ priority }) => (priority === 'normal' ? null : priority)],
    ['PROGRESS', ({ progress }) => cut(progress)],
    ['HOLD', ({ hold, isHeld }) => (hold === null ? (isHeld ? 'held' : null) : `holds its ${hold}`)],
    ['CRASHES', ({ crashes }) => (crashes ? String(crashes) : null)],
    ['WORKER', workerOf],
    ['SUPERSEDED', ({ isSuperseded }) => (isSuperseded ? 'yes' : null)],
    ['REF', ({ ref }) => (hasSuperseded ? ref : null)],
  ];
  return [
    ['ID', ({ id }) => id],
    [
      state === 'failed' || state === 'completed' ? state.toUpperCase() : 'DUE',
      (job) => job.completed ?? job.failed ?? job.due,
    ],
    ['FAILED ATTEMPTS', ({ attempts }) => String(attempts)],
    ['DATA', ({ data }) => cut(data)],
    state === 'completed'
      ? ['RESULT', ({ result, resultError }) => cut(resultError === null ? result : `not kept: ${resultError}`)]
      : ['LAST ERROR', ({ error }) => cut(error?.message)],
    ...optional.filter(([, cell]) => jobs.some((job) => cell(job) !== null)),
  ];
}

function cut(text: string | null | undefined): string | null {
  if (text === null || text === undefined) return null;
  return text.length > maxShownCharacters ? `${text.slice(0, maxShownCharacters)}…` : text;
}
