import type { ConfigType, ConfigValues } from '@streambus/metadata';
import { isTagList, tagListAllowed } from '../values/value-type.ts';
import type { BrokerConfig } from './broker-config.ts';
import { type ConfigKey, propertyOf } from './config-key.ts';

/** A setting of a single group, which overrides one of the broker. */
export interface GroupSetting {
  readonly name: string;
  readonly type: ConfigType;
  /** The broker setting for all groups, if there is one. */
  readonly brokerKey?: ConfigKey;
  /** The value of groups that do not set it. */
  readonly defaultValue: string;
  /** The allowed values, as text and as a predicate. */
  readonly allowed: string;
  isAllowed(text: string): boolean;
  /** The range of an integer. */
  readonly range?: readonly [least: number, most: number];
  readonly documentation: string;
  /** Whether tools see it only if they ask for it by name, or if it is set. */
  readonly isHidden?: boolean;
}

/** A setting whose default comes from the broker's configuration, as does its range if it is an integer. */
type Declaration = Pick<GroupSetting, 'name' | 'documentation'> &
  (
    | {
        readonly type: 'int';
        readonly brokerKey: ConfigKey;
        readonly least: ConfigKey | number;
        readonly most: ConfigKey | number;
      }
    | Pick<GroupSetting, 'type' | 'brokerKey' | 'defaultValue' | 'allowed' | 'isAllowed' | 'isHidden'>
  );

/** The group setting that tells clients that the broker supports delayed redelivery of released records. */
const releaseDelaySetting = 'streambus.share.release.delay.max.ms';
const longestReleaseDelayMs = 366 * 86_400_000;
const largestInt = 2n ** 31n - 1n;
const largestLong = 2n ** 63n - 1n;

const unsorted: readonly Declaration[] = [
  ...timings('consumer', 'a consumer group'),
  {
    ...toggle('errors.deadletterqueue.copy.record.enable', 'false'),
    documentation:
      'Whether the dead-letter queue of a share group gets the key, value and headers of a record, or only its position.',
  },
  {
    name: 'errors.deadletterqueue.topic.name',
    type: 'string',
    defaultValue: '',
    allowed: 'any string',
    isAllowed: () => true,
    documentation:
      'The dead-letter queue of a share group: the topic for records that a member rejects or that were delivered too often. Empty: none.',
  },
  ...timings('share', 'a share group'),
  {
    name: 'share.auto.offset.reset',
    type: 'string',
    defaultValue: 'latest',
    allowed: 'earliest, latest or by_duration:DURATION, such as by_duration:PT1H',
    isAllowed: (text: string) =>
      /^(earliest|latest|by_duration:P(?=.)(\d+D)?(T(?=\d)(\d+H)?(\d+M)?(\d+(\.\d+)?S)?)?)$/.test(text),
    documentation: 'The position at which a new share group starts to read a partition.',
  },
  integer(
    'share.delivery.count.limit',
    ['group.share.min.delivery.count.limit', 'group.share.max.delivery.count.limit'],
    'How often the share group delivers a record that is not accepted, before it archives the record.',
  ),
  {
    name: 'share.isolation.level',
    type: 'string',
    defaultValue: 'read_uncommitted',
    ...oneOf('read_uncommitted', 'read_committed'),
    documentation: 'Whether a share group also reads records of transactions that are not committed.',
  },
  integer(
    'share.partition.max.record.locks',
    ['group.share.min.partition.max.record.locks', 'group.share.max.partition.max.record.locks'],
    'The maximum number of records of a partition that the members of a share group can lock at once.',
  ),
  integer(
    'share.record.lock.duration.ms',
    ['group.share.min.record.lock.duration.ms', 'group.share.max.record.lock.duration.ms'],
    'How long a member of a share group keeps its lock on a record, in milliseconds.',
  ),
  {
    ...toggle('share.renew.acknowledge.enable', 'true'),
    documentation: 'Whether members of a share group can renew their lock on a record.',
  },
  {
    ...hiddenInteger(releaseDelaySetting, longestReleaseDelayMs, [0n, BigInt(longestReleaseDelayMs)]),
    documentation:
      'The longest time for which the broker holds back a record that a member of a share group releases with a delay, in milliseconds.',
  },
  ...timings('streams', 'a streams group'),
  {
    name: 'streams.assignor.name',
    type: 'string',
    defaultValue: 'sticky',
    ...oneOf('sticky'),
    documentation: 'The assignor for the tasks of a streams group.',
  },
  integer(
    'streams.initial.rebalance.delay.ms',
    [0, 2_147_483_647],
    'How long a new streams group waits for more members before its first rebalance, in milliseconds.',
  ),
  integer(
    'streams.num.standby.replicas',
    [0, 'group.streams.max.standby.replicas'],
    'The number of standby replicas of each task of a streams group.',
  ),
  {
    name: 'streams.rack.aware.assignment.tags',
    type: 'list',
    defaultValue: '',
    brokerKey: 'group.streams.rack.aware.assignment.tags',
    allowed: tagListAllowed,
    isAllowed: isTagList,
    documentation: 'The client tags by which standby replicas are spread over racks.',
  },
  // Apache Kafka 4.4 accepts the following settings, with these defaults and ranges, but does not list them.
  {
    ...hiddenInteger('streams.task.offset.interval.ms', 60_000, [15_000n, largestInt]),
    documentation: 'How often the members of a streams group report the offsets of their tasks, in milliseconds.',
  },
  {
    ...hiddenInteger('streams.acceptable.recovery.lag', 10_000, [0n, largestLong]),
    documentation: 'The lag, in offsets, up to which the members of a streams group consider a task caught up.',
  },
  {
    ...hiddenInteger('streams.num.warmup.replicas', 2, [0n, 20n]),
    documentation: 'The maximum number of warm-up tasks of a streams group. The sticky assignor creates none.',
  },
  ...['consumer', 'share', 'streams'].map((protocol) => ({
    ...toggle(`${protocol}.assignor.offload.enable`, 'true'),
    isHidden: true,
    documentation: 'Accepted for compatibility with Apache Kafka, and without effect.',
  })),
];

/** Groups of the classic protocol have no settings: these are for groups whose partitions the broker assigns. */
const declarations = unsorted.toSorted((one, other) => (one.name < other.name ? -1 : 1));

export const groupSettingNames: readonly string[] = declarations.map(({ name }) => name);

/** The settings that groups can have on a broker with this configuration, sorted by name. */
export function groupSettingsOf(config: BrokerConfig): readonly GroupSetting[] {
  const resolve = (key: ConfigKey | number): number =>
    typeof key === 'number' ? key : Number(config[propertyOf(key)]);
  return declarations.map((declaration) => {
    if (!('least' in declaration)) {
      const { brokerKey, defaultValue } = declaration;
      return { ...declaration, defaultValue: brokerKey ? String(config[propertyOf(brokerKey)]) : defaultValue };
    }
    const { name, type, brokerKey, documentation } = declaration;
    const [least, most] = [resolve(declaration.least), resolve(declaration.most)];
    return {
      name,
      type,
      brokerKey,
      documentation,
      range: [least, most],
      defaultValue: String(resolve(brokerKey)),
      allowed: `an integer from ${least} to ${most}`,
      isAllowed: (text) => isInteger(text) && Number(text) >= least && Number(text) <= most,
    };
  });
}

/**
 * The effective value of a group setting: the group's own value, or else the broker's. A value stored under different
 * broker limits is clamped to the current limits.
 */
export function groupValue(setting: GroupSetting, own: ConfigValues | undefined): string {
  const { name, range, defaultValue, isAllowed } = setting;
  const text = own?.get(name);
  if (text === undefined || isAllowed(text)) return text?.trim() ?? defaultValue;
  if (range === undefined || !isInteger(text)) return defaultValue;
  return String(Math.min(Math.max(Number(text), range[0]), range[1]));
}

function isInteger(text: string): boolean {
  return /^[+-]?\d{1,10}$/.test(text.trim());
}

/** The settings that all three protocols have. */
function timings(protocol: 'consumer' | 'share' | 'streams', what: string): readonly Declaration[] {
  return [
    integer(
      `${protocol}.assignment.interval.ms`,
      [`group.${protocol}.min.assignment.interval.ms`, `group.${protocol}.max.assignment.interval.ms`],
      `The shortest time between two assignments of ${what}, in milliseconds.`,
    ),
    integer(
      `${protocol}.heartbeat.interval.ms`,
      [`group.${protocol}.min.heartbeat.interval.ms`, `group.${protocol}.max.heartbeat.interval.ms`],
      `The interval at which the members of ${what} send heartbeats, in milliseconds.`,
    ),
    integer(
      `${protocol}.session.timeout.ms`,
      [`group.${protocol}.min.session.timeout.ms`, `group.${protocol}.max.session.timeout.ms`],
      `The time without a heartbeat after which a member of ${what} is removed, in milliseconds.`,
    ),
  ];
}

/** A setting `NAME` whose broker setting is `group.NAME`. */
function integer<Name extends string>(
  name: `group.${Name}` extends ConfigKey ? Name : never,
  [least, most]: readonly [least: ConfigKey | number, most: ConfigKey | number],
  documentation: string,
): Declaration {
  return { name, type: 'int', brokerKey: `group.${name}` as ConfigKey, least, most, documentation };
}

/** An integer setting that has no broker setting. */
function hiddenInteger(
  name: string,
  defaultValue: number,
  [least, most]: readonly [least: bigint, most: bigint],
): Pick<GroupSetting, 'name' | 'type' | 'defaultValue' | 'allowed' | 'isAllowed' | 'isHidden'> {
  return {
    name,
    type: most > largestInt ? 'long' : 'int',
    defaultValue: String(defaultValue),
    allowed: `an integer from ${least} to ${most}`,
    isAllowed: (text) => /^\d{1,19}$/.test(text) && BigInt(text) >= least && BigInt(text) <= most,
    isHidden: true,
  };
}

function toggle(
  name: string,
  defaultValue: string,
): Pick<GroupSetting, 'name' | 'type' | 'defaultValue' | 'allowed' | 'isAllowed'> {
  const isAllowed = (text: string): boolean => /^(true|false)$/i.test(text.trim());
  return { name, type: 'boolean', defaultValue, allowed: 'true or false', isAllowed };
}

function oneOf(...words: readonly string[]): Pick<GroupSetting, 'allowed' | 'isAllowed'> {
  return { allowed: words.join(' or '), isAllowed: (text: string) => words.includes(text) };
}
