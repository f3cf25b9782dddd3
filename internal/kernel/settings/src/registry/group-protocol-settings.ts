import type { Unit } from '../values/value-type.ts';
import type { Setting } from './setting.ts';

/** The protocols in which the broker assigns the partitions of a group. */
type GroupProtocol = 'consumer' | 'share' | 'streams';

type SettingOf<Type extends Setting['type']> = Extract<Setting, { readonly type: Type }>;

/** The settings that every group protocol has. */
type Timings<Protocol extends GroupProtocol> = {
  readonly [Key in
    | `group.${Protocol}.${'' | 'min.' | 'max.'}${'assignment.interval' | 'heartbeat.interval' | 'session.timeout'}.ms`
    | `group.${Protocol}.max.size`]: SettingOf<'integer'>;
};

type ShareLimits = {
  readonly [Key in
    | `group.share.${'' | 'min.' | 'max.'}${'delivery.count.limit' | 'record.lock.duration.ms' | 'partition.max.record.locks'}`
    | 'group.share.max.share.sessions']: SettingOf<'integer'>;
};

/** See {@link groupProtocolSettings}. */
export interface GroupProtocolSettings extends Timings<'consumer'>, Timings<'share'>, Timings<'streams'>, ShareLimits {
  readonly 'group.consumer.assignors': SettingOf<'choices'> & { readonly values: readonly ('uniform' | 'range')[] };
  readonly 'group.consumer.migration.policy': SettingOf<'choice'> & {
    readonly values: readonly ('bidirectional' | 'upgrade' | 'downgrade' | 'disabled')[];
  };
  readonly 'errors.deadletterqueue.auto.create.topics.enable': SettingOf<'boolean'>;
  readonly 'errors.deadletterqueue.topic.name.prefix': SettingOf<'text'>;
  readonly 'group.streams.initial.rebalance.delay.ms': SettingOf<'integer'>;
  readonly 'group.streams.num.standby.replicas': SettingOf<'integer'>;
  readonly 'group.streams.max.standby.replicas': SettingOf<'integer'>;
  readonly 'group.streams.rack.aware.assignment.tags': SettingOf<'text'>;
}

const largestInteger = 2_147_483_647;

const sections = {
  consumer: 'Consumer groups with group.protocol=consumer',
  share: 'Share groups',
  streams: 'Streams groups',
} as const;

/** The settings of groups whose partitions the broker assigns. Single groups can override most of them. */
export const groupProtocolSettings: GroupProtocolSettings = {
  'group.consumer.assignors': {
    section: sections.consumer,
    type: 'choices',
    values: ['uniform', 'range'],
    default: 'uniform,range',
    documentation:
      'The assignors that members can request. The first one is used if they request none. "uniform" spreads all partitions evenly and moves few of them; "range" gives each member a range of every topic, the same one in topics of equal size.',
  },
  'group.consumer.migration.policy': {
    section: sections.consumer,
    type: 'choice',
    values: ['bidirectional', 'upgrade', 'downgrade', 'disabled'],
    default: 'bidirectional',
    documentation:
      'Whether a group may change its protocol while it has members. An empty group always may. "upgrade": a classic group changes to the consumer protocol when a member with that protocol joins. "downgrade": a group changes back when the last such member leaves. "bidirectional": both. "disabled": neither.',
  },
  ...timings('consumer', { size: 1000, mostSize: largestInteger, kafkaSize: '2147483647' }),

  'group.share.delivery.count.limit': countOfShare(
    [5, 2, 10],
    'deliveries',
    'A record that has been delivered this many times without being accepted is archived.',
  ),
  'group.share.min.delivery.count.limit': countOfShare([2, 2, 5], 'deliveries', lowest('share.delivery.count.limit')),
  'group.share.max.delivery.count.limit': countOfShare(
    [10, 5, 25],
    'deliveries',
    highest('share.delivery.count.limit'),
  ),
  'group.share.record.lock.duration.ms': countOfShare(
    [30_000, 1000, 3_600_000],
    'ms',
    'How long a member keeps a record that it neither acknowledges nor renews. Then the record is delivered again.',
  ),
  'group.share.min.record.lock.duration.ms': countOfShare(
    [15_000, 1000, 30_000],
    'ms',
    lowest('share.record.lock.duration.ms'),
  ),
  'group.share.max.record.lock.duration.ms': countOfShare(
    [60_000, 30_000, 3_600_000],
    'ms',
    highest('share.record.lock.duration.ms'),
  ),
  'group.share.partition.max.record.locks': {
    ...countOfShare(
      [2000, 100, 10_000],
      'records',
      'The maximum number of records of a partition that the members of a group can have at a time.',
    ),
    atLimit: 'members get no more records until they acknowledge some; a whole batch can exceed the limit',
  },
  'group.share.min.partition.max.record.locks': countOfShare(
    [100, 100, 2000],
    'records',
    lowest('share.partition.max.record.locks'),
  ),
  'group.share.max.partition.max.record.locks': countOfShare(
    [4000, 2000, 10_000],
    'records',
    highest('share.partition.max.record.locks'),
  ),
  'group.share.max.share.sessions': {
    ...countOfShare(
      [2000, 1, largestInteger],
      'sessions',
      'The maximum number of members that fetch from this broker at a time.',
    ),
    atLimit: 'a further member is refused: SHARE_SESSION_LIMIT_REACHED',
  },
  'errors.deadletterqueue.auto.create.topics.enable': {
    section: sections.share,
    type: 'boolean',
    default: 'false',
    documentation: 'Whether the dead-letter queue that a group names is created when its first record is written.',
  },
  'errors.deadletterqueue.topic.name.prefix': {
    section: sections.share,
    type: 'text',
    format: 'topicPrefix',
    default: 'dlq.',
    documentation: 'The required prefix of the names of dead-letter queues.',
  },
  ...timings('share', { size: 200, mostSize: 1000 }),

  'group.streams.initial.rebalance.delay.ms': {
    section: sections.streams,
    type: 'integer',
    min: 0,
    max: largestInteger,
    unit: 'ms',
    default: '3000',
    documentation: 'How long an empty group waits for more members before its first assignment.',
  },
  'group.streams.num.standby.replicas': {
    section: sections.streams,
    type: 'integer',
    min: 0,
    max: largestInteger,
    unit: 'replicas',
    default: '0',
    documentation: 'The number of standby replicas of each task with state.',
  },
  'group.streams.max.standby.replicas': {
    section: sections.streams,
    type: 'integer',
    min: 0,
    max: largestInteger,
    unit: 'replicas',
    default: '2',
    documentation: highest('streams.num.standby.replicas'),
  },
  'group.streams.rack.aware.assignment.tags': {
    section: sections.streams,
    type: 'text',
    format: 'tags',
    default: '',
    documentation: 'The client tags over whose values the standby replicas of a task are spread.',
  },
  ...timings('streams', { size: 1000, mostSize: largestInteger, kafkaSize: '2147483647' }),
};

/** How many members a group can have. */
interface Sizes {
  readonly size: number;
  readonly mostSize: number;
  readonly kafkaSize?: string;
}

function timings<Protocol extends GroupProtocol>(protocol: Protocol, sizes: Sizes): Timings<Protocol> {
  const { size, mostSize, kafkaSize } = sizes;
  const section = sections[protocol];
  const times = (name: string, least: number, [value, low, high]: readonly number[], documentation: string) => {
    const integer = { section, type: 'integer', min: least, max: largestInteger, unit: 'ms' } as const;
    return {
      [`group.${protocol}.${name}`]: {
        ...integer,
        default: String(value),
        documentation,
        isDynamic: name === 'assignment.interval.ms',
      },
      [`group.${protocol}.min.${name}`]: {
        ...integer,
        default: String(low),
        documentation: lowest(`${protocol}.${name}`),
      },
      [`group.${protocol}.max.${name}`]: {
        ...integer,
        default: String(high),
        documentation: highest(`${protocol}.${name}`),
      },
    };
  };
  const settings: Readonly<Record<string, SettingOf<'integer'>>> = {
    ...times('assignment.interval.ms', 0, [1000, 0, 15_000], 'The shortest time between two assignments.'),
    ...times('heartbeat.interval.ms', 1, [5000, 5000, 15_000], 'The interval at which members send heartbeats.'),
    ...times(
      'session.timeout.ms',
      1,
      [45_000, 45_000, 60_000],
      'The time without a heartbeat after which a member is removed.',
    ),
    [`group.${protocol}.max.size`]: {
      section,
      type: 'integer',
      min: 1,
      max: mostSize,
      unit: 'members',
      default: String(size),
      ...(kafkaSize !== undefined && { kafkaDefault: kafkaSize }),
      documentation: 'The maximum number of members of a group.',
      atLimit: 'a new member is refused: GROUP_MAX_SIZE_REACHED',
    },
  };
  return settings as Timings<Protocol>;
}

function countOfShare(
  [value, min, max]: readonly [number, number, number],
  unit: Unit,
  documentation: string,
): SettingOf<'integer'> {
  return { section: sections.share, type: 'integer', min, max, unit, default: String(value), documentation };
}

function lowest(groupSetting: string): string {
  return `The lowest value of ${groupSetting} that a group can have.`;
}

function highest(groupSetting: string): string {
  return `The highest value of ${groupSetting} that a group can have.`;
}
