import { useSignal } from '@preact/signals';
import type { ListedState, QueuePage, QueueSummary } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { SearchField } from '../../parts/field.tsx';
import { formatCount, formatDuration } from '../../parts/format.ts';
import { PageHead } from '../../parts/page-head.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { Unknown } from '../lists/figures.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { jobStates, linkToJobs, StateBar, StateDot, stateTitles } from './job-states.tsx';
import { Schedules } from './schedules.tsx';
import { WorkerCount } from './workers.tsx';

const refreshMs = 3000;
const pageLength = 50;

const columns: readonly Column<QueueSummary>[] = [
  {
    title: 'Queue',
    cell: ({ name, status }) => (
      <>
        <a href={linkTo(['queues', name])}>
          <Text value={name} />
        </a>{' '}
        {status === null && <Badge tone="bad">unavailable</Badge>}
        {status?.isPaused === true && <Badge tone="warn">paused</Badge>}{' '}
        {Boolean(status?.heldUntilMs) && <Badge tone="warn">held</Badge>}
      </>
    ),
  },
  { title: 'Jobs', cell: ({ status }) => status !== null && <StateBar counts={status.counts} /> },
  ...[...jobStates, 'completed' as const].map((state) => ({
    title: stateTitles[state],
    isNumber: true,
    cell: (queue: QueueSummary) => <StateCount queue={queue} state={state} />,
  })),
  { title: 'Workers', isNumber: true, cell: ({ status }) => status !== null && <WorkerCount status={status} /> },
  {
    title: 'Longest wait',
    isNumber: true,
    cell: ({ status }) => (status !== null && status.counts.waiting > 0 ? formatDuration(status.oldestWaitingMs) : '–'),
  },
];

/** All job queues, and the schedules of all topics. */
export function QueuesView() {
  const search = useSignal('');
  const pages = usePages(search.value);
  const parameters = { search: search.value, after: pages.after, limit: pageLength };
  const { value, error } = useResource<QueuePage>('/queues', parameters, refreshMs);
  const page = useLatest(value.value);
  return (
    <>
      <PageHead title="Queues" />
      <div class="toolbar">
        <SearchField label="Search queues" text={search} />
      </div>
      <ErrorText error={error.value} />
      {page?.queues.length === 0 && (
        <EmptyState title={search.value === '' ? 'No queues' : 'No such queue'}>
          <p>
            <code>cluster.queue('mails')</code> of <code>@streambus/client</code> creates a queue at its first use. You
            see the queues on whose topic you have the Describe permission.
          </p>
        </EmptyState>
      )}
      {page !== undefined && page.queues.length > 0 && (
        <>
          <Table label="Queues" columns={columns} rows={page.queues} keyOf={({ name }) => name} />
          <Pager pages={pages} total={page.total} what="queues" next={page.next} />
        </>
      )}
      <Schedules />
    </>
  );
}

function StateCount({
  queue: { name, status },
  state,
}: {
  readonly queue: QueueSummary;
  readonly state: Exclude<ListedState, 'cancelled' | 'all'>;
}) {
  if (status === null) return <Unknown reason="unknown: a leader does not respond" />;
  const count = state === 'completed' ? (status.keptJobs ?? 0) : status.counts[state];
  if (count === 0) return <span class="faint">0</span>;
  return (
    <a
      href={linkToJobs(name, state)}
      class={state === 'failed' ? 'error' : undefined}
      aria-label={`${count} ${state} in ${name}`}
    >
      <StateDot state={state} />
      {formatCount(count)}
    </a>
  );
}
