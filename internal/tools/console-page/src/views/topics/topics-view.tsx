import { useSignal } from '@preact/signals';
import type { TopicFigures, TopicFiguresList, TopicPage, TopicSummary } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { SearchField, Toggle } from '../../parts/field.tsx';
import { formatCount } from '../../parts/format.ts';
import { PageHead } from '../../parts/page-head.tsx';
import { QueueBadge } from '../../parts/queue-badge.tsx';
import { type Column, Table, useSort } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { BeyondEnd, Bytes, Count, formatRate, formatRetention, GroupLink } from '../lists/figures.tsx';
import { NoPermission } from '../lists/no-permission.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { CreateTopicDialog } from './create-topic-dialog.tsx';

const refreshMs = 5000;
const pageLength = 50;
const shownConsumers = 3;

type Row = TopicSummary & { readonly figures: TopicFigures | undefined };

const columns: readonly Column<Row>[] = [
  {
    title: 'Topic',
    sort: 'name',
    cell: ({ name, isInternal, isQueue }) => (
      <>
        <a href={linkTo(['topics', name])}>
          <Text value={name} />
        </a>{' '}
        {isInternal && <Badge>internal</Badge>}
        {isQueue && <QueueBadge queue={name} />}
      </>
    ),
  },
  { title: 'Records', sort: 'records', isNumber: true, cell: ({ figures }) => <Count value={figures?.records} /> },
  {
    title: 'Size',
    sort: 'size',
    isNumber: true,
    cell: ({ figures }) => <Bytes value={figures?.sizeBytes} isLed={figures?.records !== null} />,
  },
  {
    title: 'Rate',
    sort: 'rate',
    isNumber: true,
    cell: ({ figures }) =>
      figures === undefined || figures.recordsPerSecond === null ? (
        <Count value={null} />
      ) : (
        formatRate(figures.recordsPerSecond)
      ),
  },
  {
    title: 'Partitions',
    isNumber: true,
    cell: ({ partitions, replicationFactor, offline, underReplicated }) => (
      <>
        {offline > 0 && <Badge tone="bad">{formatCount(offline)} without a leader</Badge>}{' '}
        {underReplicated > 0 && <Badge tone="warn">{formatCount(underReplicated)} not in sync</Badge>}{' '}
        {formatCount(partitions)}
        {replicationFactor > 1 && <span class="faint"> × {replicationFactor}</span>}
      </>
    ),
  },
  { title: 'Retention', cell: ({ figures }) => (figures === undefined ? '' : formatRetention(figures)) },
  {
    title: 'Read by',
    sort: 'lag',
    cell: ({ name, figures }) => <Consumers topic={name} consumers={figures?.consumers ?? []} />,
  },
];

function Consumers({ topic, consumers }: { readonly topic: string; readonly consumers: TopicFigures['consumers'] }) {
  return (
    <>
      {consumers.slice(0, shownConsumers).map(({ group, lag, isBeyondEnd }) => (
        <div key={group}>
          <GroupLink group={group} /> {isBeyondEnd ? <BeyondEnd /> : <Lag lag={lag} />}
        </div>
      ))}
      {consumers.length > shownConsumers && (
        <a href={linkTo(['topics', topic, 'consumers'])}>{consumers.length - shownConsumers} more</a>
      )}
    </>
  );
}

/** How far a group is behind, in words. */
function Lag({ lag }: { readonly lag: number | null }) {
  if (lag === null) return <span class="faint">lag unknown</span>;
  return <span class="faint">{lag === 0 ? 'up to date' : `${formatCount(lag)} behind`}</span>;
}

/** The list of topics, with what is worth knowing of each. */
export function TopicsView() {
  const search = useSignal('');
  const isInternal = useSignal(false);
  const isCreating = useSignal(false);
  const filter = { search: search.value, ...(isInternal.value && { internal: true }) };
  const sort = useSort();
  // Names arrive before the figures, so any other sort order has to wait for the figures.
  const isByName = sort.by === 'name' && !sort.isDescending;
  const order = isByName ? {} : { sort: sort.by, descending: sort.isDescending };
  const pages = usePages(JSON.stringify({ ...filter, ...order }));
  const parameters = { ...filter, after: pages.after, limit: pageLength };
  const list = useResource<TopicPage>(isByName ? '/topics' : undefined, parameters, refreshMs);
  const figures = useResource<TopicFiguresList>('/topic-figures', { ...parameters, ...order }, refreshMs);
  const page = useLatest((isByName ? list : figures).value.value);
  const figuresOf = new Map(useLatest(figures.value.value)?.topics.map((topic) => [topic.name, topic]));
  const create = (
    <button
      type="button"
      class="primary"
      onClick={() => {
        isCreating.value = true;
      }}
    >
      Create topic
    </button>
  );
  return (
    <>
      <PageHead title="Topics">{create}</PageHead>
      <div class="toolbar">
        <SearchField label="Search topics" text={search} />
        <Toggle label="Internal topics" isOn={isInternal} />
      </div>
      <ErrorText error={list.error.value ?? figures.error.value} />
      {page?.topics.length === 0 &&
        (search.value === '' && list.value.value?.isRestricted === true ? (
          <NoPermission kind="topic" />
        ) : (
          <NoTopics search={search.value} />
        ))}
      {page !== undefined && page.topics.length > 0 && (
        <>
          <Table
            label="Topics"
            sort={sort}
            columns={columns}
            rows={page.topics.map((topic) => ({ ...topic, figures: figuresOf.get(topic.name) }))}
            keyOf={({ name }) => name}
          />
          <Pager pages={pages} total={page.total} what="topics" next={page.next} />
        </>
      )}
      {isCreating.value && (
        <CreateTopicDialog
          onClose={() => {
            isCreating.value = false;
          }}
        />
      )}
    </>
  );
}

function NoTopics({ search }: { readonly search: string }) {
  if (search !== '') return <EmptyState title="No topic has this in its name" />;
  return (
    <EmptyState title="No topics yet">
      <p>Create one here, or let an application write to it.</p>
      <a class="button" href={linkTo(['connect'])}>
        Connect a client
      </a>
    </EmptyState>
  );
}
