import type { DelayedList, DelayedRecord } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf, formatCount } from '../../parts/format.ts';
import { type RowAction, useRowActions } from '../../parts/row-actions.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { TopicHeader } from '../../parts/topic-header.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { Schedules } from '../queues/schedules.tsx';
import { Preview } from '../records/preview.tsx';

const refreshMs = 10_000;

/** The records of a topic that are due later, and its schedules. */
export function DelayedView({ names }: ViewProperties) {
  const { topic = '' } = names;
  const path = `/topics/${encodeURIComponent(topic)}/delayed-records`;
  const { value, error, refresh } = useResource<DelayedList>(path, {}, refreshMs);
  const actions = useRowActions(refresh);
  const columns: readonly Column<DelayedRecord>[] = [
    { title: `Due (${timeZone})`, cell: ({ dueMs }) => <Time ms={dueMs} /> },
    { title: 'Partition', cell: ({ partition }) => partition },
    { title: 'Key', cell: ({ key }) => <Preview bytes={key} /> },
    { title: 'Value', cell: ({ value: content }) => <Preview bytes={content} /> },
    { title: 'Actions', cell: ({ id }) => actions.buttons(actionsOf(path, id)) },
  ];
  const list = value.value;
  return (
    <>
      <TopicHeader topic={topic} current="Delayed" />
      <ErrorText error={error.value} />
      {actions.feedback}
      {list?.records.length === 0 && (
        <p>
          No delayed records. With the setting <code>streambus.delay.enable</code>, the topic keeps records back that
          have the header <code>streambus.delay-ms</code>. Delayed jobs are listed under{' '}
          <a href={linkTo(['queues'])}>Queues</a>.
        </p>
      )}
      {list !== undefined && list.records.length > 0 && (
        <>
          <p>{describeCount(list)}</p>
          <Table label="Delayed records" columns={columns} rows={list.records} keyOf={({ id }) => id} />
        </>
      )}
      <Schedules topic={topic} />
    </>
  );
}

function describeCount({ records, total }: DelayedList): string {
  if (total === null) return 'These records are due next.';
  const rest = total > records.length ? ` These ${formatCount(records.length)} are due next.` : '';
  return `${countOf(total, 'delayed record')}.${rest}`;
}

function actionsOf(path: string, id: string): readonly RowAction[] {
  return [
    {
      label: 'Deliver now',
      target: id,
      perform: () => send('POST', `${path}/${id}/delivery`).then(() => 'Delivered the record.'),
    },
    {
      label: 'Delete',
      target: id,
      confirmation: { action: 'Delete record', consequence: 'It will not be delivered.' },
      perform: () => send('DELETE', `${path}/${id}`).then(() => 'Deleted the record.'),
    },
  ];
}
