import type { QueueStatus } from '@streambus/console/schemas';
import { Badge } from '../../parts/badge.tsx';
import { formatCount } from '../../parts/format.ts';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Count } from '../lists/figures.tsx';

/** The number of workers, with a warning if jobs wait and there is none. */
export function WorkerCount({ status: { workers, counts } }: { readonly status: QueueStatus }) {
  if (workers?.length === 0 && counts.waiting > 0) return <Badge tone="warn">none</Badge>;
  return (
    <Count value={workers?.length} reason="unknown: this needs Describe on the queue's group, and its coordinator" />
  );
}

/** The workers of a queue, with one row for those that have the same client id and host. */
export function Workers({ workers }: Pick<QueueStatus, 'workers'>) {
  if (workers === null || workers.length === 0) return null;
  const rows = [...Map.groupBy(workers, ({ clientId, host }) => `${clientId} ${host}`)]
    .map(([key, all]) => ({ key, clientId: all[0]?.clientId ?? '', host: all[0]?.host, count: all.length }))
    .sort((one, other) => (one.key < other.key ? -1 : 1));
  return (
    <>
      <h2>Workers</h2>
      <Table
        label="Workers"
        rows={rows}
        keyOf={({ key }) => key}
        columns={[
          { title: 'Client', cell: ({ clientId }) => <Text value={clientId} length={60} /> },
          { title: 'Address', cell: ({ host }) => host },
          { title: 'Workers', isNumber: true, cell: ({ count }) => formatCount(count) },
        ]}
      />
    </>
  );
}
