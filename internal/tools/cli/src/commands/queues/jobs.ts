import {
  type AdminTransport,
  type JobPage,
  listJobs,
  pageJobs,
  type StoredJob,
  searchFailedJobs,
} from '@streambus/client/admin';
import { allJobStates } from '@streambus/kafka';
import { type Command, Option } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { withQueue } from '../../client/queues.ts';
import { countOption } from '../../options/options.ts';
import { printResult } from '../../output/result.ts';
import { formatTable, shorten } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';
import { keyFilter, withKey } from './job-options.ts';
import {
  durationOf,
  endOf,
  hasEnded,
  jobToJson,
  type ShownJob,
  type ShownState,
  stateOf,
  workerOf,
} from './show-job.ts';

const maxShownCharacters = 50;
const maxPageJobs = 1000;

interface JobsOptions extends CommonOptions {
  readonly state: ShownState | 'all';
  readonly key?: string;
  readonly newest?: true;
  readonly limit: number;
  readonly byTime?: true;
  readonly search?: string;
}

type ReadPage = (
  transport: AdminTransport,
  page: { limit: number; cursor: string | undefined },
) => Promise<JobPage & { readonly total?: number }>;
type Column = readonly [heading: string, cell: (job: ShownJob) => string | null];

export function defineJobs(command: Command, context: CliContext): void {
  command
    .description('list the jobs in one state or in all, also by key')
    .argument('<QUEUE>', 'name of the queue')
    .addOption(new Option('--state <STATE>', 'state of the jobs').choices([...allJobStates, 'all']).default('waiting'))
    .addOption(keyFilter())
    .option('--newest', 'list the last added job first, as --key and the states cancelled and all always do')
    .option('--limit <N>', 'the maximum number of jobs to list', countOption(1, 100_000), 20)
    .option('--by-time', 'list delayed jobs soonest first, and failed ones newest first, as completed ones always are')
    .option('--search <TEXT>', 'only failed or completed jobs with this text in the id, key, data, result or error');
  addCommonOptions(command);
  command.action(async (queue: string, options: JobsOptions) => {
    const { state, key, limit, search } = options;
    const readPage = pageReader(queue, options);
    const jobs: StoredJob[] = [];
    let total: number | undefined;
    const call = { queue, what: `cannot list the jobs of ${queue}`, operation: 'read' } as const;
    await withQueue(options, context, call, async (transport) => {
      let cursor: string | undefined;
      // One job more than the limit shows whether the list is complete.
      do {
        const page = await readPage(transport, { limit: Math.min(limit + 1 - jobs.length, maxPageJobs), cursor });
        jobs.push(...page.jobs);
        cursor = page.cursor;
        total = page.total;
      } while (cursor !== undefined && jobs.length <= limit);
    });
    const shown = jobs.slice(0, limit).map(jobToJson);
    const columns = columnsOf(state, shown);
    const table = formatTable(
      columns.map(([heading]) => heading),
      shown.map((job) => columns.map(([, cell]) => cell(job) ?? '-')),
    );
    const selected = `${state === 'all' ? '' : `${state} `}jobs${withKey(key)}`;
    const none = `the queue ${queue} has no ${search ? 'matching ' : ''}${selected}\n`;
    printResult(context, options, shown, shown.length === 0 ? none : table);
    if (jobs.length > limit)
      advise(context, `there are ${total ?? 'more'} ${selected}; --limit lists more than ${limit}`, 'SB_LIST_LIMITED');
  });
}

function pageReader(queue: string, { state, key, newest, byTime, search }: JobsOptions): ReadPage {
  if (state === 'all' || state === 'cancelled' || key !== undefined || newest) {
    if (byTime || search !== undefined) {
      const other = newest ? '--newest' : key === undefined ? `--state ${state}` : '--key';
      throw new CliError('CLI_USAGE', `${byTime ? '--by-time' : '--search'} cannot be combined with ${other}`);
    }
    return (transport, page) => pageJobs(transport, queue, { ...(state !== 'all' && { state }), key, ...page });
  }
  if (search !== undefined && state !== 'failed' && state !== 'completed')
    throw new CliError('CLI_USAGE', `--search needs --state failed or completed, not ${state}`);
  if (state !== 'completed' && byTime === undefined && search === undefined)
    return (transport, page) => listJobs(transport, queue, { state, ...page });
  if (state === 'waiting' || state === 'active')
    throw new CliError('CLI_USAGE', `--by-time needs --state delayed, failed or completed, not ${state}`);
  return (transport, page) => searchFailedJobs(transport, queue, { state, text: search, ...page });
}

/** Further columns come last, and only if a job has a value for them. */
function columnsOf(state: JobsOptions['state'], jobs: readonly ShownJob[]): readonly Column[] {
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
    ['DURATION', (job) => (state === 'failed' ? null : durationOf(job))],
  ];
  const times: readonly Column[] =
    state === 'all'
      ? [
          ['STATE', stateOf],
          ['ADDED', ({ added }) => added],
        ]
      : [[hasEnded(state) ? state.toUpperCase() : 'DUE', (job) => endOf(job) ?? job.due]];
  return [
    ['ID', ({ id }) => id],
    ...times,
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
  return shorten(text, maxShownCharacters);
}
