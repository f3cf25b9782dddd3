import { useSignal } from '@preact/signals';
import type { GroupDescription, GroupPartition, GroupPartitionPage } from '@streambus/console/schemas';
import { useMemo } from 'preact/hooks';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { formatCount } from '../../parts/format.ts';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { BeyondEnd, Count } from '../lists/figures.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { formatTrend } from './format-trend.ts';
import { remember, trendOf } from './lag-history.ts';

const refreshMs = 2000;

type Row = GroupPartition & { readonly trend: number | undefined };

const columns: readonly Column<Row>[] = [
  {
    title: 'Partition',
    cell: ({ topic, partition }) => (
      <>
        <a href={linkTo(['topics', topic])}>
          <Text value={topic} />
        </a>{' '}
        {partition}
      </>
    ),
  },
  {
    title: 'Offset',
    isNumber: true,
    cell: ({ committedOffset }) => <Count value={committedOffset} reason="none committed yet" />,
  },
  { title: 'End', isNumber: true, cell: ({ endOffset }) => <Count value={endOffset} /> },
  {
    title: 'Lag',
    isNumber: true,
    cell: ({ lag, finished, isBeyondEnd }) => (
      <>
        {isBeyondEnd && <BeyondEnd />}
        <Count value={lag} reason="unknown: the leader does not respond" />
        {finished !== undefined && <div class="faint">{formatCount(finished)} finished</div>}
      </>
    ),
  },
  { title: 'Trend', cell: ({ trend }) => (trend === undefined ? '' : formatTrend(trend)) },
  { title: 'Member', cell: ({ memberId }) => (memberId === null ? '' : <Text value={memberId} length={60} />) },
];

/** How far a group has read each partition, page by page. */
export function GroupPartitions({ group: { group, topics, memberCount } }: { readonly group: GroupDescription }) {
  const topic = useSignal('');
  const pages = usePages(`${group} ${topic.value}`);
  const path = `/groups/${encodeURIComponent(group)}/partitions`;
  const parameters = { after: pages.after, uncommitted: true, ...(topic.value !== '' && { topic: topic.value }) };
  const { value, error } = useResource<GroupPartitionPage>(path, parameters, refreshMs);
  const page = useLatest(value.value);
  const rows = useMemo(() => {
    const timeMs = Date.now();
    return (page?.partitions ?? []).map((each): Row => {
      const name = `partition ${group} ${each.topic}-${each.partition}`;
      const { lag, committedOffset: read } = each;
      if (lag === null || read === null) return { ...each, trend: undefined };
      return { ...each, trend: trendOf(remember(name, { timeMs, lag, read, isIdle: memberCount === 0 })) };
    });
  }, [page, group]);
  if (page?.total === 0 && topic.value === '') return <EmptyState title="The group has no committed offsets" />;
  return (
    <>
      {topics.length > 1 && (
        <div class="toolbar">
          <select
            aria-label="Topic"
            value={topic.value}
            onChange={({ currentTarget }) => {
              topic.value = currentTarget.value;
            }}
          >
            <option value="">All topics</option>
            {topics.map((each) => (
              <option key={each.topic} value={each.topic}>
                {each.topic}
              </option>
            ))}
          </select>
        </div>
      )}
      <ErrorText error={error.value} />
      {page !== undefined && (
        <>
          <Table
            label="Partitions"
            columns={columns}
            rows={rows}
            keyOf={({ topic: name, partition }) => `${name}-${partition}`}
          />
          <Pager pages={pages} total={page.total} what="partitions" next={page.next} />
        </>
      )}
    </>
  );
}
