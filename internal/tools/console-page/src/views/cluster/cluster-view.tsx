import type { BrokerDescription, ClusterDescription, ProblemPage } from '@streambus/console/schemas';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf, formatBytes, formatCount, formatDuration, nameAll } from '../../parts/format.ts';
import { PageHead } from '../../parts/page-head.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { linkTo } from '../../shell/router.ts';
import { Facts, Unknown } from '../lists/figures.tsx';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { Replicas } from '../topics/partitions-view.tsx';
import { Balancing } from './balancing.tsx';

const refreshMs = 3000;
/** The fraction of disk usage above which a disk is shown as a problem. */
const fullFrom = 0.85;
const namedTopics = 3;

const statusTones: Readonly<Record<string, 'good' | 'warn' | 'bad'>> = {
  active: 'good',
  draining: 'warn',
  fenced: 'bad',
  unreachable: 'bad',
  vacant: 'bad',
  unknown: 'bad',
};

const statusWords: Readonly<Record<string, string>> = {
  fenced: 'does not respond',
  unreachable: 'does not respond',
  unknown: 'never started',
};

type BrokerProblem = NonNullable<ClusterDescription['brokerProblems']>[number];
type BrokerRow = BrokerDescription & { readonly problems: readonly BrokerProblem[] };

const columns: readonly Column<BrokerRow>[] = [
  {
    title: 'Broker',
    cell: ({ id, metadata }) => (
      <>
        <a href={linkTo(['cluster', 'brokers', String(id)])}>{id}</a>{' '}
        {metadata === 'leader' && <Badge>controller</Badge>}
      </>
    ),
  },
  {
    title: 'Status',
    cell: (broker) => <Status {...broker} />,
  },
  {
    title: 'Address',
    cell: ({ host, port, rack }) => (
      <>
        {host === '' ? '' : `${host}:${port}`} {rack !== null && <span class="faint">rack {rack}</span>}
      </>
    ),
  },
  { title: 'Leads', isNumber: true, cell: ({ leaders }) => formatCount(leaders) },
  { title: 'Replicas', isNumber: true, cell: ({ replicas }) => formatCount(replicas) },
  { title: 'Disk', cell: (broker) => <Disk {...broker} /> },
  {
    title: 'Metadata',
    cell: ({ metadata, metadataLag }) =>
      metadataLag === null || metadataLag === 0
        ? metadata
        : `${metadata}, ${formatCount(metadataLag)} ${metadataLag === 1 ? 'entry' : 'entries'} behind`,
  },
];

function rowsOf({ brokers, brokerProblems = [] }: ClusterDescription): readonly BrokerRow[] {
  return brokers.map((broker) => ({ ...broker, problems: brokerProblems.filter((each) => each.broker === broker.id) }));
}

/** Clients do not wait for a demoted broker. */
function toneOf({ kind }: BrokerProblem): 'warn' | 'bad' {
  return kind === 'demoted' || kind === 'recovering' ? 'warn' : 'bad';
}

function Status({ status, problems }: Pick<BrokerRow, 'status' | 'problems'>) {
  return (
    <>
      {(status !== 'active' || problems.length === 0) && (
        <Badge tone={statusTones[status] ?? ''}>{statusWords[status] ?? status}</Badge>
      )}
      {problems.map((problem) => (
        <div key={problem.kind}>
          <Badge tone={toneOf(problem)}>{problem.kind.replace('_', ' ')}</Badge>{' '}
          <span class="faint">{problem.peer === null ? problem.symptom : `link to ${problem.peer}`}</span>
        </div>
      ))}
    </>
  );
}

function Disk({ disk, diskForecast }: Pick<BrokerDescription, 'disk' | 'diskForecast'>) {
  if (disk === null) return <Unknown reason="unknown: the broker does not respond, or keeps its records in memory" />;
  const used = disk.totalBytes - disk.freeBytes;
  const isFull = used / disk.totalBytes >= fullFrom || diskForecast?.isFull === true;
  return (
    <>
      <meter
        min={0}
        max={disk.totalBytes}
        high={fullFrom * disk.totalBytes}
        optimum={0}
        value={used}
        aria-label={`${Math.round((used / disk.totalBytes) * 100)} % used`}
      />{' '}
      {isFull ? (
        <Badge tone="bad">{formatBytes(disk.freeBytes)} free</Badge>
      ) : (
        <span>{formatBytes(disk.freeBytes)} free</span>
      )}
      <div class="faint">
        <Text value={disk.path} />
      </div>
      {diskForecast && <DiskForecast {...diskForecast} />}
    </>
  );
}

function DiskForecast({ isFull, fullInMs, largestTopics }: NonNullable<BrokerDescription['diskForecast']>) {
  const topics = largestTopics.slice(0, namedTopics).map(({ name, sizeBytes }) => `${name} ${formatBytes(sizeBytes)}`);
  return (
    <>
      {isFull && <Badge tone="bad">full: refuses records</Badge>}
      {!isFull && fullInMs !== null && <div>full in about {formatDuration(fullInMs)}</div>}
      {topics.length > 0 && (
        <div class="faint">
          Largest: <Text value={topics.join(', ')} />
        </div>
      )}
    </>
  );
}

/** The brokers of the cluster, and its partitions with problems. */
export function ClusterView() {
  const { value, error } = useResource<ClusterDescription>('/cluster', {}, refreshMs);
  const cluster = value.value;
  // Without a controller, or beside a slow broker, the brokers matter more than the many partitions that they affect.
  const areBrokersFirst = cluster?.controller === null || cluster?.brokerProblems !== undefined;
  const hasProblems = cluster !== undefined && cluster.offline + cluster.underReplicated > 0;
  return (
    <>
      <PageHead title="Cluster">
        <a class="button" href={linkTo(['cluster', 'settings'])}>
          Settings of all brokers
        </a>
      </PageHead>
      <ErrorText error={error.value} />
      {cluster !== undefined && (
        <>
          <Health cluster={cluster} />
          {!areBrokersFirst && hasProblems && <Problems />}
          <h2>Brokers</h2>
          <Table label="Brokers" columns={columns} rows={rowsOf(cluster)} keyOf={({ id }) => id} />
          {areBrokersFirst && hasProblems && <Problems />}
          {cluster.controller !== null && cluster.brokers.length > 1 && <Balancing />}
          <Facts
            facts={[
              ['Topics', formatCount(cluster.topics)],
              ['Partitions', formatCount(cluster.partitions)],
              ['Cluster id', <Text key="id" value={cluster.clusterId} />],
            ]}
          />
        </>
      )}
    </>
  );
}

/** The state of the cluster in a sentence. */
function Health({
  cluster: { offline, underReplicated, controller, waitsFor, brokers, brokerProblems = [] },
}: {
  readonly cluster: ClusterDescription;
}) {
  const silent = brokers
    .filter(({ status }) => ['fenced', 'unreachable', 'unknown'].includes(status))
    .map(({ id }) => id);
  const problems = [
    ...(controller === null
      ? [
          `no controller is elected, so topics and settings cannot be changed${waitsFor === '' ? '' : `; the cluster ${waitsFor}`}`,
        ]
      : []),
    ...(silent.length > 0 ? [`${nameAll('broker', silent)} ${silent.length === 1 ? 'does' : 'do'} not respond`] : []),
    ...brokers.flatMap(({ id, backupProblem }) =>
      backupProblem === null ? [] : [`the backup of broker ${id} ${backupProblem}`],
    ),
    ...(offline > 0 ? [`${countOf(offline, 'partition')} without a leader cannot be used`] : []),
    ...(underReplicated > 0 ? [`${countOf(underReplicated, 'partition')} with a replica that is not in sync`] : []),
  ];
  if (problems.length + brokerProblems.length === 0) {
    return (
      <p>
        <Badge tone="good">healthy</Badge> Every partition has a leader, and all replicas are in sync.
      </p>
    );
  }
  return (
    <ul class="problems">
      {brokerProblems.map((problem) => (
        <li key={`${problem.kind} ${problem.broker}`}>
          <Badge tone={toneOf(problem)}>problem</Badge> {problem.summary}. <span class="faint">{problem.remedy}</span>
        </li>
      ))}
      {problems.map((problem) => (
        <li key={problem}>
          <Badge tone={offline > 0 || controller === null ? 'bad' : 'warn'}>problem</Badge> {problem}
        </li>
      ))}
    </ul>
  );
}

function Problems() {
  const pages = usePages('problems');
  const { value, error } = useResource<ProblemPage>('/cluster/problems', { after: pages.after }, refreshMs);
  const page = useLatest(value.value);
  return (
    <>
      <h2>Partitions with problems</h2>
      <ErrorText error={error.value} />
      {page !== undefined && (
        <>
          <Table
            label="Partitions with problems"
            rows={page.partitions}
            keyOf={({ topic, partition }) => `${topic}-${partition}`}
            columns={[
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
              { title: 'Leader', cell: ({ leader }) => leader ?? <Badge tone="bad">none</Badge> },
              { title: 'Replicas', cell: (partition) => <Replicas {...partition} /> },
            ]}
          />
          <Pager pages={pages} what="partitions" next={page.next} />
        </>
      )}
    </>
  );
}
