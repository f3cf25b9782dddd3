import { useSignal } from '@preact/signals';
import type { GroupPage, GroupSummary } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { SearchField } from '../../parts/field.tsx';
import { nameAll } from '../../parts/format.ts';
import { PageHead } from '../../parts/page-head.tsx';
import { QueueBadge } from '../../parts/queue-badge.tsx';
import { type Column, Table, useSort } from '../../parts/table.tsx';
import { linkTo } from '../../shell/router.ts';
import { BeyondEnd, Count, GroupLink } from '../lists/figures.tsx';
import { NoPermission } from '../lists/no-permission.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { GroupState } from './group-badges.tsx';

const refreshMs = 3000;
const pageLength = 50;
const types = ['classic', 'consumer', 'share', 'streams'] as const;

const columns: readonly Column<GroupSummary>[] = [
  {
    title: 'Group',
    sort: 'name',
    cell: ({ group, isQueue }) => (
      <>
        <GroupLink group={group} /> {isQueue && <QueueBadge queue={group} />}
      </>
    ),
  },
  { title: 'State', cell: ({ state }) => <GroupState state={state} /> },
  { title: 'Members', isNumber: true, cell: ({ members }) => <Count value={members} /> },
  {
    title: 'Lag',
    sort: 'lag',
    isNumber: true,
    cell: ({ lag, isBeyondEnd, isQueue }) =>
      !isQueue && (
        <>
          {isBeyondEnd && <BeyondEnd />}
          <Count value={lag} reason="unknown: the group has committed no offset, or a leader does not respond" />
        </>
      ),
  },
  { title: 'Type', cell: ({ type }) => type },
  { title: 'Coordinator', isNumber: true, cell: ({ coordinator }) => coordinator },
];

export function GroupsView() {
  const search = useSignal('');
  const type = useSignal('');
  const filter = { search: search.value, ...(type.value !== '' && { type: type.value }) };
  const sort = useSort();
  const order = { sort: sort.by, descending: sort.isDescending };
  const pages = usePages(JSON.stringify({ ...filter, ...order }));
  const parameters = { ...filter, ...order, after: pages.after, limit: pageLength };
  const { value, error } = useResource<GroupPage>('/groups', parameters, refreshMs);
  const page = useLatest(value.value);
  const isFiltered = search.value !== '' || type.value !== '';
  return (
    <>
      <PageHead title="Groups" />
      <div class="toolbar">
        <SearchField label="Search groups" text={search} />
        <select
          aria-label="Type"
          value={type.value}
          onChange={({ currentTarget }) => {
            type.value = currentTarget.value;
          }}
        >
          <option value="">All types</option>
          {types.map((each) => (
            <option key={each} value={each}>
              {each}
            </option>
          ))}
        </select>
      </div>
      <ErrorText error={error.value} />
      {page !== undefined && page.unavailable.length > 0 && (
        <p class="error" role="alert">
          {nameAll('Broker', page.unavailable)}{' '}
          {page.unavailable.length === 1 ? 'does not respond. Its' : 'do not respond. Their'} groups are missing here.
        </p>
      )}
      {page?.isRestricted === true && !isFiltered && <NoPermission kind="group" />}
      {page?.groups.length === 0 && (isFiltered || !page.isRestricted) && (
        <EmptyState title={isFiltered ? 'No such group' : 'No groups yet'}>
          {!isFiltered && (
            <>
              <p>Consumers that share the records of a topic form a group.</p>
              <a class="button" href={linkTo(['connect'])}>
                Connect a client
              </a>
            </>
          )}
        </EmptyState>
      )}
      {page !== undefined && page.groups.length > 0 && (
        <>
          <Table label="Groups" sort={sort} columns={columns} rows={page.groups} keyOf={({ group }) => group} />
          <Pager pages={pages} total={page.total} what="groups" next={page.next} />
        </>
      )}
    </>
  );
}
