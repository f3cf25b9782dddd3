import type { BrokerHealth, Overview } from '@streambus/console/schemas';
import type { ComponentChildren } from 'preact';
import { countOf, formatBytes, formatCount, formatDuration, nameAll } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';

interface Figure {
  readonly value: string;
  readonly note: ComponentChildren;
  readonly tone?: 'warn' | 'faint' | undefined;
}

const unknown: Figure = { value: 'Unknown', note: 'See above for the reason', tone: 'faint' };

/** The main figure of each subject. */
export function Tiles({ overview: { brokers, backup, mirrors, jobs } }: { readonly overview: Overview }) {
  return (
    <dl class="tiles">
      <Tile title="Brokers" section="cluster" figure={brokers === null ? unknown : brokerFigure(brokers)} />
      <Tile title="Disk use" section="cluster" figure={brokers === null ? unknown : diskFigure(brokers)} />
      <Tile title="Backup" figure={backupFigure(backup)} />
      <Tile title="Mirrors" figure={mirrors === null ? unknown : mirrorFigure(mirrors)} />
      <Tile title="Failed jobs" section="queues" figure={jobs === null ? unknown : jobFigure(jobs)} />
    </dl>
  );
}

function Tile({
  title,
  section,
  figure,
}: {
  readonly title: string;
  readonly section?: string;
  readonly figure: Figure;
}) {
  return (
    <div>
      <dt>{section === undefined ? title : <a href={linkTo([section])}>{title}</a>}</dt>
      <dd class={`figure ${figure.tone ?? ''}`}>{figure.value}</dd>
      <dd class="faint">{figure.note}</dd>
    </div>
  );
}

function brokerFigure(brokers: readonly BrokerHealth[]): Figure {
  const down = brokers.filter((broker) => !responds(broker)).map(({ id }) => id);
  const value = `${brokers.length - down.length} of ${brokers.length}`;
  if (down.length > 0) return { value, note: `without ${nameAll('broker', down)}`, tone: 'warn' };
  const problems = brokers.flatMap(({ id, problem }) => (problem ? `broker ${id}: ${problem.replace('_', ' ')}` : []));
  if (problems.length > 0) return { value, note: problems.join(', '), tone: 'warn' };
  return { value, note: 'running' };
}

/** A frozen broker keeps its status for some seconds, but reports nothing. */
function responds({ status, disk, isInMemory, backup }: BrokerHealth): boolean {
  return (status === 'active' || status === 'draining') && (disk !== null || isInMemory || backup !== null);
}

function diskFigure(brokers: readonly BrokerHealth[]): Figure {
  const disks = brokers.flatMap(({ id, disk }) =>
    disk === null ? [] : [{ id, ...disk, used: 1 - disk.freeBytes / disk.totalBytes }],
  );
  const [fullest] = disks.toSorted((one, other) => other.used - one.used);
  if (fullest === undefined) {
    const isInMemory = brokers.every((broker) => broker.isInMemory);
    return isInMemory ? { value: 'None', note: 'Records are kept in memory', tone: 'faint' } : unknown;
  }
  const missing = brokers.length - disks.length;
  return {
    value: `${Math.round(fullest.used * 100)}%`,
    tone: fullest.used > 0.9 ? 'warn' : undefined,
    note: `${formatBytes(fullest.freeBytes)} free${brokers.length > 1 ? ` on broker ${fullest.id}` : ''}${missing > 0 ? `. ${countOf(missing, 'other disk')} unknown` : ''}`,
  };
}

function backupFigure({ state, lagMs }: Overview['backup']): Figure {
  if (state === 'none') return { value: 'None', note: 'backup.location is not set', tone: 'faint' };
  if (state === 'failing') {
    const note = lagMs === null ? 'Its age is unknown' : `${formatAge(lagMs)} behind`;
    return { value: 'Failing', note, tone: 'warn' };
  }
  if (lagMs === null) return unknown;
  if (lagMs === 0) return { value: 'Up to date', note: 'All records are saved' };
  return { value: `${formatAge(lagMs)} old`, note: 'Older records are saved' };
}

function mirrorFigure(mirrors: NonNullable<Overview['mirrors']>): Figure {
  const [first] = mirrors;
  if (first === undefined) return { value: 'None', note: 'No cluster is mirrored', tone: 'faint' };
  const note = mirrors.length === 1 ? <Text value={first.name} length={40} /> : countOf(mirrors.length, 'mirror');
  const paused = mirrors.filter(({ state }) => state === 'paused').length;
  const failing = mirrors.filter(({ state, problem }) => state !== 'paused' && problem !== null).length;
  if (failing > 0) return { value: `${failing} failing`, note, tone: 'warn' };
  if (paused > 0) return { value: `${paused} paused`, note, tone: 'warn' };
  const lagMs = Math.max(...mirrors.map((mirror) => mirror.lagMs ?? Number.NaN));
  if (Number.isNaN(lagMs)) return unknown;
  return { value: lagMs === 0 ? 'Up to date' : `${formatAge(lagMs)} behind`, note };
}

function jobFigure({ queues, failed, waiting, isComplete }: NonNullable<Overview['jobs']>): Figure {
  if (!isComplete) {
    const note = 'in the queues that could be read';
    return failed === 0 ? { ...unknown, note: `0 ${note}` } : { value: `${formatCount(failed)}+`, note, tone: 'warn' };
  }
  if (queues === 0) return { value: 'None', note: 'No queues yet', tone: 'faint' };
  const note = `${formatCount(waiting)} waiting in ${countOf(queues, 'queue')}`;
  return { value: formatCount(failed), note, tone: failed > 0 ? 'warn' : undefined };
}

function formatAge(ms: number): string {
  return formatDuration(Math.ceil(ms / 1000) * 1000);
}
