import type { HoldList, KeyList } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf, formatCount, formatDuration } from '../../parts/format.ts';
import { type RowAction, useRowActions } from '../../parts/row-actions.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';
import { pathOfQueue } from './job-actions.ts';
import { KeyLink } from './job-parts.tsx';

/** The broker visits every key for these lists. */
const refreshMs = 5000;
const limit = 10;

/** The keys of a queue with the most waiting jobs. @param total - the number of keys with waiting jobs */
export function Keys({
  queue,
  total,
  canSelectJobs,
}: {
  readonly queue: string;
  readonly canSelectJobs: boolean;
  readonly total: number;
}) {
  const { value, error } = useResource<KeyList>(`${pathOfQueue(queue)}/keys`, { limit }, refreshMs);
  const keys = value.value?.keys ?? [];
  return (
    <>
      <h2>Keys with a backlog</h2>
      <ErrorText error={error.value} />
      {keys.length > 0 && (
        <Table
          label="Keys with a backlog"
          rows={keys}
          keyOf={({ key }) => key}
          columns={[
            {
              title: 'Key',
              cell: ({ key, isHeld, isLimited }) => (
                <>
                  <KeyLink queue={queue} value={key} canSelectJobs={canSelectJobs} />{' '}
                  {isHeld && <Badge tone="warn">held</Badge>}
                  {isHeld && isLimited && ' '}
                  {isLimited && <Badge tone="warn">limited</Badge>}
                </>
              ),
            },
            { title: 'Waiting', isNumber: true, cell: ({ waiting }) => formatCount(waiting) },
            { title: 'Active', isNumber: true, cell: ({ active }) => formatCount(active) },
            { title: 'Next job has waited', isNumber: true, cell: (key) => formatDuration(key.nextWaitingMs) },
          ]}
        />
      )}
      {keys.length === limit && total > limit && (
        <p class="faint">
          The {limit} largest of {countOf(total, 'key')}. <code>streambus queues keys</code> lists more.
        </p>
      )}
    </>
  );
}

/** The delayed jobs behind which a key or the whole queue waits. */
export function Holds({
  queue,
  canSelectJobs,
  onChange,
}: {
  readonly queue: string;
  readonly canSelectJobs: boolean;
  readonly onChange: () => void;
}) {
  const { value, error, refresh } = useResource<HoldList>(`${pathOfQueue(queue)}/holds`, { limit }, refreshMs);
  const actions = useRowActions(() => {
    refresh();
    onChange();
  });
  const holds = value.value?.holds ?? [];
  const end = (id: string): RowAction => ({
    label: 'End hold',
    target: id,
    confirmation: {
      action: 'End hold',
      preposition: 'of',
      consequence: 'The job is due at once, and the jobs behind it can start unless another hold remains.',
    },
    perform: async () => {
      await send('POST', `${pathOfQueue(queue)}/jobs/${encodeURIComponent(id)}/promotion`);
      return 'The job is due now.';
    },
  });
  return (
    <>
      <h2>Holds</h2>
      <ErrorText error={error.value} />
      {actions.feedback}
      {holds.length > 0 && (
        <Table
          label="Holds"
          rows={holds}
          keyOf={({ id, partition }) => `${partition} ${id}`}
          columns={[
            {
              title: 'Held',
              cell: ({ key, partition }) =>
                key === null ? (
                  `all of partition ${partition}`
                ) : (
                  <>
                    key <KeyLink queue={queue} value={key} canSelectJobs={canSelectJobs} />
                  </>
                ),
            },
            {
              title: 'By job',
              cell: ({ id }) => (
                <a href={linkTo(['queues', queue, 'jobs', id])}>
                  <Text value={id} />
                </a>
              ),
            },
            { title: `Until (${timeZone})`, cell: ({ untilMs }) => <Time ms={untilMs} /> },
            { title: 'Waiting', isNumber: true, cell: ({ waiting }) => formatCount(waiting) },
            { title: 'Actions', cell: ({ id }) => actions.buttons([end(id)]) },
          ]}
        />
      )}
      {holds.length === limit && (
        <p class="faint">
          The first {limit} holds. <code>streambus queues holds</code> lists more.
        </p>
      )}
    </>
  );
}
