/** Settings for partitions that the controller moves automatically. */
export const balanceSettings = {
  'balance.enable': {
    section: 'Cluster',
    type: 'boolean',
    default: 'false',
    isDynamic: true,
    documentation:
      'Whether the controller moves partitions automatically: when a broker joins, is down, has an almost full disk, or has clearly more traffic than the others. It is on in clusters from "streambus cluster init" and "streambus certs create".',
  },
  'balance.check.interval.seconds': {
    section: 'Cluster',
    type: 'integer',
    min: 1,
    max: 3600,
    unit: 's',
    default: '30',
    documentation:
      'The interval at which the controller looks at the disks and the traffic of all brokers, if balance.enable is on. A broker gets partitions once it has been active for this long. Traffic is measured over ten intervals.',
  },
  'balance.absence.seconds': {
    section: 'Cluster',
    type: 'integer',
    min: 10,
    max: 2_592_000,
    unit: 's',
    default: '900',
    documentation: 'How long a broker may be down before other brokers get its replicas, if balance.enable is on.',
  },
  'balance.disk.percent': {
    section: 'Cluster',
    type: 'integer',
    min: 10,
    max: 100,
    unit: 'percent',
    default: '80',
    documentation: 'The disk usage at which partitions move to brokers with more space, if balance.enable is on.',
  },
  'balance.max.bytes.per.second': {
    section: 'Cluster',
    type: 'integer',
    min: 1,
    max: 1_000_000_000_000,
    unit: 'bytes',
    default: '20000000',
    isDynamic: true,
    documentation:
      'The rate at which a broker copies the replicas that are moved to it. It applies if balance.enable is on and follower.replication.throttled.rate is not set. New records do not count toward it.',
    atLimit: 'moves take longer; replicas in sync are never throttled',
  },
} as const;
