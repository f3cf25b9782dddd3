import { limitedKeySizes } from '../queues/key-rate-sizes.ts';

/** Which figures of the result file the documentation shows, and what it calls them. */
export interface Row {
  readonly label: string;
  readonly comparison: string;
  readonly figure: string;
  /** The system in the result file that StreamBus is compared with, if it is not the table's. Of several, the best. */
  readonly peer?: string | readonly string[];
  /** Default: `streambus`. */
  readonly system?: string;
}

export interface Table {
  readonly title: string;
  /** Without a peer, a table has no ratios. */
  readonly peer?: { readonly system: string; readonly heading: string };
  /** The peer is not a product that a user could choose instead. */
  readonly isReference?: boolean;
  readonly rows: readonly Row[];
}

/** A table without ratios, whose columns are different figures. */
export interface Grid {
  readonly headings: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly Cell[] }[];
}

export type Cell = Pick<Row, 'comparison' | 'figure' | 'system'>;

/** Higher is better for these figures, and lower for all others. */
export const rates: ReadonlySet<string> = new Set(['perSecond', 'produced', 'consumed']);

export const cpuTimes: ReadonlySet<string> = new Set(['cpuUs', 'percentOfCore']);

function row(label: string, comparison: string, figure = 'perSecond', peer?: Row['peer']): Row {
  return { label, comparison, figure, ...(peer !== undefined && { peer }) };
}

const kafka = { system: 'kafka', heading: 'Apache Kafka' };
const nats = { system: 'nats', heading: 'NATS' };
export const faults = {
  none: 'no fault',
  starved: 'starved process',
  silent: 'silent machine',
  crash: 'crash',
  'controller-crash': 'crash of the controller',
};
const otherClients = { kafkajs: 'kafkajs', platformatic: '@platformatic/kafka', librdkafka: 'librdkafka' };

const otherQueues = {
  bullmq: 'BullMQ',
  'pg-boss': 'pg-boss',
  'pg-boss-polling': 'pg-boss without `NOTIFY`',
  graphile: 'Graphile Worker',
};
const queuesForManyCallers = {
  ...otherQueues,
  'bullmq-workers': 'BullMQ with four workers',
  'pg-boss-batched': 'pg-boss with joined adds',
  'graphile-batched': 'Graphile Worker with joined adds',
};
const loneCloudCaller = [
  row('lone caller, records/s', 'cloud-records-lone'),
  row('lone caller: median latency, ms', 'cloud-records-lone', 'p50Ms'),
  row('lone caller: median latency, synced overwrites', 'cloud-records-lone', 'p50InOverwrites'),
  row('lone caller: p99 latency, ms', 'cloud-records-lone', 'p99Ms'),
];

export const tables = {
  'cloud-nats': {
    title: 'Records on the cloud disk, beside NATS',
    peer: nats,
    rows: [
      ...[
        { label: '1 partition and 1 stream', id: 'cloud-records-1', peer: 'nats' },
        { label: '12 partitions and 12 streams', id: 'cloud-records-12', peer: 'nats' },
        { label: '12 partitions and 1 stream', id: 'cloud-records-12', peer: 'nats-one-stream' },
      ].flatMap(({ label, id, peer }) => [
        row(`${label}, records/s`, id, 'perSecond', peer),
        row(`${label} with batches, records/s`, id, 'perSecond', `${peer}-batched`),
      ]),
      row(
        '12 partitions and 1 stream, a client per caller, records/s',
        'cloud-records-clients',
        'perSecond',
        'nats-one-stream',
      ),
      ...loneCloudCaller,
    ],
  },
  'cloud-kafka': {
    title: 'Records on the cloud disk, beside Kafka',
    peer: kafka,
    rows: [
      row('1 partition, records/s', 'cloud-records-1'),
      row('12 partitions, records/s', 'cloud-records-12'),
      row('12 partitions, a client per caller, records/s', 'cloud-records-clients'),
      ...loneCloudCaller,
    ],
  },
  'cloud-jobs': {
    title: 'Jobs on the cloud disk',
    peer: { system: 'bullmq', heading: 'other queue' },
    rows: [
      ...Object.entries(queuesForManyCallers)
        .toSorted(([one], [other]) => (one < other ? -1 : 1))
        .map(([peer, name]) => row(`50 callers beside ${name}, jobs/s`, 'cloud-jobs', 'perSecond', peer)),
      {
        ...row(
          'a client per caller, beside BullMQ with four workers, jobs/s',
          'cloud-jobs',
          'perSecond',
          'bullmq-clients',
        ),
        system: 'streambus-clients',
      },
      ...Object.entries(otherQueues).map(([peer, name]) =>
        row(`lone caller beside ${name}, jobs/s`, 'cloud-jobs-lone', 'perSecond', peer),
      ),
    ],
  },
  'less-durable': {
    title: 'Beside less durable setups',
    peer: { system: 'bullmq-everysec', heading: 'less durable peer' },
    rows: [
      row('BullMQ: 50 callers, jobs/s', 'cloud-jobs'),
      row('BullMQ: lone caller, jobs/s', 'cloud-jobs-lone'),
      row(
        'NATS: 50 callers, 12 partitions and 1 stream, records/s',
        'cloud-records-12',
        'perSecond',
        'nats-unsynced-one-stream',
      ),
      row('NATS: lone caller, records/s', 'cloud-records-lone', 'perSecond', 'nats-unsynced'),
      row('Kafka: 50 callers, 1 partition, records/s', 'cloud-records-1', 'perSecond', 'kafka-unsynced'),
      row('Kafka: lone caller, records/s', 'cloud-records-lone', 'perSecond', 'kafka-unsynced'),
    ],
  },
  'kafka-defaults': {
    title: 'Kafka with defaults',
    peer: kafka,
    rows: [
      row('produce, records/s', 'tools-default', 'produced'),
      row('consume, records/s', 'tools-default', 'consumed'),
      row('mean end-to-end latency, ms', 'tools-default', 'endToEndMs'),
    ],
  },
  sustained: {
    title: 'Sustained load',
    peer: kafka,
    rows: [
      row('maximum, records/s', 'maximum'),
      row('undisturbed for 10 s: p99 of the worst second, ms', 'none', 'worstP99Ms'),
      row('catch-up: p99 of the worst second, ms', 'catch-up', 'worstP99Ms'),
      row('catch-up: duration, s', 'catch-up', 'durationSeconds'),
      row('rolling restart: p99 of the worst second, ms', 'restart', 'worstP99Ms'),
      row('rolling restart: duration per broker, s', 'restart', 'durationSeconds'),
    ],
  },
  'sick-broker': {
    title: 'A sick broker, beside Kafka',
    peer: kafka,
    rows: Object.entries({ librdkafka: 'librdkafka', client: '`@streambus/client`' }).flatMap(([client, name]) =>
      Object.entries(faults).map(([id, label]) => row(`${label}, ${name}, ms`, `sick-${id}-${client}`, 'longestMs')),
    ),
  },
  'sick-nats': {
    title: 'A sick broker, beside NATS',
    peer: nats,
    rows: Object.entries(faults).map(([id, label]) => row(`${label}, ms`, `sick-${id}-client`, 'longestMs')),
  },
  nats: {
    title: 'NATS JetStream',
    peer: nats,
    rows: [
      row('100 partitions and 1 stream, records/s', 'callers-100'),
      row('100 partitions and 1 stream with batches, records/s', 'callers-100', 'perSecond', 'nats-batched'),
      row('lone caller: median latency, ms', 'lone-caller', 'p50Ms'),
      row('lone caller: p99 latency, ms', 'lone-caller', 'p99Ms'),
    ],
  },
  jobs: {
    title: 'Job queues',
    peer: { system: 'bullmq', heading: 'BullMQ' },
    rows: [
      row('plain, jobs/s', 'jobs-plain'),
      row('with a retry, jobs/s', 'jobs-retry'),
      row('lone caller, jobs/s', 'jobs-lone'),
      row('median latency, ms', 'jobs-latency', 'p50Ms'),
      row('p99 latency, ms', 'jobs-latency', 'p99Ms'),
    ],
  },
  batches: {
    title: 'Batches of jobs',
    peer: { system: 'pg-boss', heading: "pg-boss's batches" },
    rows: [
      row('`workBatches`, rows/s', 'batches'),
      { ...row('`work` with one insert for each job, rows/s', 'batches'), system: 'singles' },
    ],
  },
  client: {
    title: 'The client',
    peer: { system: 'librdkafka', heading: 'other client' },
    rows: ['produce', 'consume'].flatMap((mode) =>
      Object.entries(otherClients).map(([peer, name]) =>
        row(`${mode} beside ${name}, records/s`, `client-${mode}`, 'perSecond', peer),
      ),
    ),
  },
  store: {
    title: 'The store',
    peer: { system: 'etcd', heading: 'etcd' },
    rows: [
      row('1 caller per node, transactions/s', 'store-1'),
      row('16 callers per node, transactions/s', 'store-16'),
      row('from a write to its watcher, median, ms', 'store-watch', 'p50Ms'),
    ],
  },
  transport: {
    title: 'The transport',
    peer: { system: 'grpc', heading: 'gRPC-js' },
    rows: [
      row('64 B, one at a time, requests/s', 'requests'),
      row('64 B, one way, messages/s', 'small-messages'),
      row('64 KiB, one way, messages/s', 'large-messages'),
    ],
  },
  start: {
    title: 'Start and scale',
    rows: [
      row('until a new broker is ready, ms', 'start', 'readyMs'),
      row('`startBroker()`, the first in a process, ms', 'start', 'firstMs'),
      row('`startBroker()`, each later one, ms', 'start', 'laterMs'),
      row('idle: resident memory, MiB', 'idle', 'residentMiB'),
      ...[1000, 10_000].flatMap((count) => [
        row(`${count.toLocaleString('en')} partitions: resident memory, MiB`, `partitions-${count}`, 'residentMiB'),
        row(
          `${count.toLocaleString('en')} partitions: first record after SIGKILL, ms`,
          `partitions-${count}`,
          'firstRecordMs',
        ),
      ]),
    ],
  },
  idle: {
    title: 'An idle cluster',
    peer: nats,
    rows: [row('three servers, % of a core', 'idle-cluster', 'percentOfCore')],
  },
  requests: {
    title: 'One record per request',
    isReference: true,
    peer: { system: 'flat', heading: 'lower bound' },
    rows: [row('100 partitions, µs of CPU time per record', 'single-records', 'cpuUs')],
  },
  'new-brokers': {
    title: 'New brokers',
    isReference: true,
    peer: { system: 'warm', heading: 'when warm' },
    rows: [row('from second 3 to second 7 of the load, records/s', 'new-brokers')],
  },
} satisfies Record<string, Table>;

function cellsOf(comparison: string, figures: readonly string[], system = 'streambus'): Cell[] {
  return figures.map((figure) => ({ comparison, figure, system }));
}

export const grids = {
  disks: {
    headings: ['', 'synced overwrite, ms', 'synced append, ms'],
    rows: [
      { label: 'cloud disk', cells: cellsOf('cloud-records-lone', ['overwriteMs', 'appendMs']) },
      { label: 'fast disk', cells: cellsOf('disk', ['overwriteMs', 'appendMs'], 'local') },
    ],
  },
  'key-rate': {
    headings: [
      'limited keys × jobs waiting in each',
      'CPU time, s',
      'median latency, ms',
      'p99 latency, ms',
      'live memory, MiB',
    ],
    rows: limitedKeySizes().map(({ keys, backlog }) => ({
      label: `${keys.toLocaleString('en')} × ${backlog.toLocaleString('en')}`,
      cells: [
        ...cellsOf(`key-rate-${keys}-${backlog}`, ['cpuSeconds', 'p50Ms', 'p99Ms']),
        ...cellsOf(`key-memory-${keys}-${backlog}`, ['liveMiB']),
      ],
    })),
  },
} satisfies Record<string, Grid>;

/** The ratios in the repository's README. */
export const headlines: readonly Row[] = [
  row(
    'jobs of 50 callers, beside the fastest of synced BullMQ, pg-boss and Graphile Worker',
    'cloud-jobs',
    'perSecond',
    Object.keys(queuesForManyCallers),
  ),
  {
    ...row('the same with a client per caller', 'cloud-jobs', 'perSecond', [
      'bullmq-clients',
      'pg-boss',
      'pg-boss-polling',
      'graphile',
    ]),
    system: 'streambus-clients',
  },
  row('the same with one caller', 'cloud-jobs-lone', 'perSecond', Object.keys(otherQueues)),
  row(
    'records of 50 callers in 12 partitions, beside synced NATS with 1 or 12 streams',
    'cloud-records-12',
    'perSecond',
    ['nats', 'nats-batched', 'nats-one-stream', 'nats-one-stream-batched'],
  ),
  row(
    'records of 50 callers in one partition, beside Apache Kafka set to sync',
    'cloud-records-1',
    'perSecond',
    'kafka',
  ),
  row(
    'the same beside Apache Kafka with its default, which does not sync',
    'cloud-records-1',
    'perSecond',
    'kafka-unsynced',
  ),
  row(
    'jobs of one caller, beside BullMQ with its usual sync once a second',
    'cloud-jobs-lone',
    'perSecond',
    'bullmq-everysec',
  ),
  row(
    'on a fast disk: bulk records to one broker, beside Apache Kafka with its default',
    'tools-default',
    'produced',
    'kafka',
  ),
];

/** The columns of the README's table of what clients notice. Its rows are all {@link faults}. */
export const failureColumns = [
  { heading: 'StreamBus, librdkafka', system: 'streambus', client: 'librdkafka' },
  { heading: 'Kafka, librdkafka', system: 'kafka', client: 'librdkafka' },
  { heading: 'StreamBus, own client', system: 'streambus', client: 'client' },
  { heading: 'NATS, own client', system: 'nats', client: 'client' },
] as const;
