import { useSignal } from '@preact/signals';
import type { DelayedList, DelayedRecord, RecordBytes } from '@streambus/console/schemas';
import { useAction } from '../../api/action.ts';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { ConfirmDialog } from '../../parts/confirm-dialog.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { notify } from '../../parts/notices.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time } from '../../parts/time.tsx';
import { TopicHeader } from '../../parts/topic-header.tsx';
import type { ViewProperties } from '../../shell/router.ts';

const refreshMs = 10_000;

/** The records of a topic that are due later. */
export function DelayedView({ names }: ViewProperties) {
  const { topic = '' } = names;
  const path = `/topics/${encodeURIComponent(topic)}/delayed-records`;
  const { value, error, refresh } = useResource<DelayedList>(path, {}, refreshMs);
  const deleted = useSignal<DelayedRecord | undefined>(undefined);
  const deliver = useAction(async ({ id }: DelayedRecord) => {
    await send('POST', `${path}/${id}/delivery`);
    notify('Delivered the record.');
    refresh();
  });
  const columns: readonly Column<DelayedRecord>[] = [
    { title: 'Due', cell: ({ dueMs }) => <Time ms={dueMs} /> },
    { title: 'Partition', cell: ({ partition }) => partition },
    { title: 'Key', cell: ({ key }) => <Content bytes={key} /> },
    { title: 'Value', cell: ({ value: content }) => <Content bytes={content} /> },
    {
      title: '',
      cell: (record) => (
        <>
          <button type="button" disabled={deliver.isBusy.value} onClick={() => deliver.run(record)}>
            Deliver now
          </button>{' '}
          <button
            type="button"
            onClick={() => {
              deleted.value = record;
            }}
          >
            Delete…
          </button>
        </>
      ),
    },
  ];
  const records = value.value?.records;
  return (
    <>
      <TopicHeader topic={topic} current="Delayed" />
      <ErrorText error={error.value ?? deliver.error.value} />
      {records?.length === 0 && (
        <p>
          No delayed records. With the setting <code>streambus.delay.enable</code>, the topic keeps records back that
          have the header <code>streambus.delay-ms</code>.
        </p>
      )}
      {records !== undefined && records.length > 0 && (
        <Table label="Delayed records" columns={columns} rows={records} keyOf={({ id }) => id} />
      )}
      {deleted.value !== undefined && (
        <ConfirmDialog
          action="Delete record"
          name={deleted.value.id}
          onConfirm={async () => {
            await send('DELETE', `${path}/${deleted.value?.id}`);
            notify('Deleted the record.');
            refresh();
          }}
          onClose={() => {
            deleted.value = undefined;
          }}
        >
          It will not be delivered.
        </ConfirmDialog>
      )}
    </>
  );
}

function Content({ bytes }: { readonly bytes: RecordBytes }) {
  if (bytes === null) return <>–</>;
  return <Text value={bytes.text ?? `${bytes.size} bytes`} />;
}
