import { useSignal } from '@preact/signals';
import type { SubjectPage, SubjectSummary } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { SearchField } from '../../parts/field.tsx';
import { PageHead } from '../../parts/page-head.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { NoPermission } from '../lists/no-permission.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { formatNames } from './format-names.ts';

const refreshMs = 10_000;
const pageLength = 50;

const columns: readonly Column<SubjectSummary>[] = [
  {
    title: 'Subject',
    cell: ({ name }) => (
      <a href={linkTo(['schemas', name])}>
        <Text value={name} />
      </a>
    ),
  },
  { title: 'Format', cell: ({ type }) => formatNames[type] },
  { title: 'Latest version', isNumber: true, cell: ({ version }) => version },
  { title: 'Schema id', isNumber: true, cell: ({ id }) => id },
];

export function SubjectsView() {
  const search = useSignal('');
  const pages = usePages(search.value);
  const parameters = { search: search.value, after: pages.after, limit: pageLength };
  const { value, error } = useResource<SubjectPage>('/subjects', parameters, refreshMs);
  const page = useLatest(value.value);
  return (
    <>
      <PageHead title="Schemas" />
      <div class="toolbar">
        <SearchField label="Search subjects" text={search} />
      </div>
      <ErrorText error={error.value} />
      {page?.isRestricted === true && search.value === '' && <NoPermission kind="subject" />}
      {page?.total === 0 && (search.value !== '' || !page.isRestricted) && (
        <EmptyState title={search.value === '' ? 'No schemas yet' : 'No such subject'}>
          {search.value === '' && <p>Serializers register them at the address of the broker for Kafka clients.</p>}
        </EmptyState>
      )}
      {page !== undefined && page.total > 0 && (
        <>
          <Table label="Subjects" columns={columns} rows={page.subjects} keyOf={({ name }) => name} />
          <Pager pages={pages} total={page.total} what="subjects" next={page.next} />
        </>
      )}
    </>
  );
}
