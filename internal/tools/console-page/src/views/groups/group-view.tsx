import { useSignal } from '@preact/signals';
import type { GroupDescription } from '@streambus/console/schemas';
import { useMemo } from 'preact/hooks';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { ConfirmDialog } from '../../parts/confirm-dialog.tsx';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf, formatCount, formatDuration } from '../../parts/format.ts';
import { LineChart } from '../../parts/line-chart.tsx';
import { notify } from '../../parts/notices.tsx';
import { PageHead } from '../../parts/page-head.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { BeyondEnd, Count, Facts } from '../lists/figures.tsx';
import { formatTrend } from './format-trend.ts';
import { GroupState } from './group-badges.tsx';
import { GroupPartitions } from './group-partitions.tsx';
import { catchUpMs, remember, trendOf } from './lag-history.ts';
import { ResetDialog } from './reset-dialog.tsx';

const refreshMs = 2000;

/** A group: its members, and how far it has read each partition. */
export function GroupView({ names }: ViewProperties) {
  const { group = '' } = names;
  const path = `/groups/${encodeURIComponent(group)}`;
  const { value, error, refresh } = useResource<GroupDescription>(path, {}, refreshMs);
  const asked = useSignal<'reset' | 'delete' | undefined>(undefined);
  const known = value.value;
  const close = (): void => {
    asked.value = undefined;
  };
  const isIdle = known?.memberCount === 0;
  return (
    <>
      <a href={linkTo(['groups'])}>← All groups</a>
      <PageHead title={<Text value={group} />}>
        {known?.isQueue === false && (
          <button
            type="button"
            onClick={() => {
              asked.value = 'reset';
            }}
          >
            Reset offsets…
          </button>
        )}
        <button
          type="button"
          class="danger"
          disabled={!isIdle}
          title={isIdle ? undefined : 'Only a group without members can be deleted'}
          onClick={() => {
            asked.value = 'delete';
          }}
        >
          Delete group…
        </button>
      </PageHead>
      <ErrorText error={error.value} />
      {known !== undefined && (known.isQueue ? <QueueGroup group={known} /> : <Description group={known} />)}
      {asked.value === 'reset' && known !== undefined && (
        <ResetDialog group={known} path={path} onClose={close} onDone={refresh} />
      )}
      {asked.value === 'delete' && (
        <ConfirmDialog
          action="Delete group"
          name={group}
          onClose={close}
          onConfirm={async () => {
            await send('DELETE', path);
            notify(`Deleted ${group}.`);
            window.location.hash = linkTo(['groups']);
          }}
        >
          {known?.isQueue === true
            ? 'The queue keeps its jobs.'
            : 'Its offsets are lost. If its consumers start again, they begin where their settings say.'}
        </ConfirmDialog>
      )}
    </>
  );
}

function QueueGroup({ group }: { readonly group: GroupDescription }) {
  return (
    <>
      <p>
        The members of this group are the workers of a job queue.{' '}
        <a href={linkTo(['queues', group.group])}>Show its jobs</a>
      </p>
      <Facts
        facts={[
          ['State', <GroupState key="state" state={group.state} />],
          ['Coordinator', group.coordinator],
        ]}
      />
      <h2>Members ({formatCount(group.memberCount)})</h2>
      <Members group={group} />
    </>
  );
}

function Description({ group }: { readonly group: GroupDescription }) {
  const { lag, state, type, assignor, coordinator, memberCount, isBeyondEnd } = group;
  const samples = useMemo(() => {
    const sample = { timeMs: Date.now(), read: group.committedRecords, isIdle: memberCount === 0 };
    return lag === null ? [] : remember(`group ${group.group}`, { ...sample, lag });
  }, [group]);
  const trend = trendOf(samples);
  return (
    <>
      <Facts
        facts={[
          ['State', <GroupState key="state" state={state} />],
          ['Lag', <Lag key="lag" group={group} />],
          ['Trend', trend === undefined ? 'measuring…' : formatTrend(trend)],
          [
            'Caught up',
            isBeyondEnd || lag === null || trend === undefined ? '–' : formatCatchUp(lag, trend, memberCount),
          ],
          ['Type', assignor === null || assignor === '' ? type : `${type}, ${assignor}`],
          ['Coordinator', coordinator],
        ]}
      />
      {samples.length > 1 && (
        <LineChart
          title="Lag in records"
          times={samples.map(({ timeMs }) => timeMs / 1000)}
          values={samples.map((sample) => sample.lag)}
        />
      )}
      <h2>Members ({formatCount(memberCount)})</h2>
      <Members group={group} />
      <h2>Partitions</h2>
      <GroupPartitions group={group} />
    </>
  );
}

/** The lag, and in how many partitions the group has no committed offset. */
function Lag({ group: { lag, finished, isBeyondEnd, uncommittedPartitions } }: { readonly group: GroupDescription }) {
  const isKnown = uncommittedPartitions === 0;
  return (
    <>
      {isBeyondEnd && <BeyondEnd />}
      {(lag !== null || isKnown) && <Count value={lag} />}
      {finished !== undefined && <span class="faint"> ({formatCount(finished)} finished)</span>}
      {!isKnown && (
        <span class="faint">
          {lag !== null && ', '}
          {countOf(uncommittedPartitions, 'partition')} without a committed offset
        </span>
      )}
    </>
  );
}

function Members({ group: { members, memberCount } }: { readonly group: GroupDescription }) {
  if (memberCount === 0) return <EmptyState title="No consumer is connected" />;
  return (
    <>
      <Table
        label="Members"
        rows={members}
        keyOf={({ memberId }) => memberId}
        columns={[
          { title: 'Client', cell: ({ clientId }) => <Text value={clientId} /> },
          { title: 'Address', cell: ({ host }) => host },
          { title: 'Member', cell: ({ memberId, instanceId }) => <Text value={instanceId ?? memberId} length={60} /> },
          { title: 'Partitions', isNumber: true, cell: ({ partitionCount }) => formatCount(partitionCount) },
          {
            title: 'Reads',
            cell: ({ partitions }) =>
              Array.from(
                Map.groupBy(partitions, ({ topic }) => topic),
                ([topic, of]) => `${topic}: ${of.map(({ partition }) => partition).join(', ')}`,
              ).join('; '),
          },
        ]}
      />
      {memberCount > members.length && <p class="faint">The first {formatCount(members.length)} members are shown.</p>}
    </>
  );
}

function formatCatchUp(lag: number, trend: number, members: number): string {
  const ms = catchUpMs(lag, trend);
  if (ms === 0) return 'yes';
  if (members === 0) return 'not without members';
  return Number.isFinite(ms) ? `in ${formatDuration(ms)}` : 'not at this speed';
}
