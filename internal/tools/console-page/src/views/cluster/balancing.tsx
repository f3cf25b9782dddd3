import type { Balance } from '@streambus/console/schemas';
import { useAction } from '../../api/action.ts';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf } from '../../parts/format.ts';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';

const refreshMs = 3000;

type Move = Balance['moves'][number];

const columns: readonly Column<Move>[] = [
  {
    title: 'Partition',
    cell: ({ topic, partition }) => (
      <>
        <a href={linkTo(['topics', topic, 'partitions'])}>
          <Text value={topic} />
        </a>{' '}
        {partition}
      </>
    ),
  },
  { title: 'From', cell: ({ from }) => from.join(', ') },
  { title: 'To', cell: ({ to }) => to.join(', ') },
  { title: 'State', cell: ({ isUnderWay }) => (isUnderWay ? <Badge tone="warn">moves</Badge> : 'next') },
  { title: 'Why', cell: ({ reason }) => reason },
];

/** The moves of the balancer, and a button that stops or starts it. */
export function Balancing() {
  const { value, error, refresh } = useResource<Balance>('/cluster/balance', {}, refreshMs);
  const change = useAction<boolean>(async (isEnabled) => {
    await send('PATCH', '/cluster/settings', { 'balance.enable': String(isEnabled) });
    refresh();
  });
  const balance = value.value;
  if (balance === undefined) return <ErrorText error={error.value} />;
  const { isEnabled, moves, waitsFor } = balance;
  return (
    <>
      <h2>Balance</h2>
      <ErrorText error={change.error.value ?? error.value} />
      <p>
        {describe(balance)}{' '}
        <button type="button" disabled={change.isBusy.value} onClick={() => change.run(!isEnabled)}>
          {isEnabled ? 'Stop balancing' : 'Balance automatically'}
        </button>
      </p>
      {waitsFor !== '' && (
        <p class="faint">
          It waits for <Text value={waitsFor} />.
        </p>
      )}
      {moves.length > 0 && (
        <Table
          label="Partitions that move"
          columns={columns}
          rows={moves}
          keyOf={({ topic, partition }) => `${topic}-${partition}`}
        />
      )}
    </>
  );
}

function describe({ isEnabled, moves }: Balance): string {
  if (!isEnabled)
    return moves.length === 0
      ? 'Partitions stay where they are.'
      : `Partitions stay where they are; ${countOf(moves.length, 'partition')} would move.`;
  return moves.length === 0
    ? 'Partitions move automatically when needed; nothing has to move now.'
    : `${countOf(moves.length, 'partition')} to move.`;
}
