import type { ConfigKey } from '../registry/config-key.ts';

/** Values that override the defaults and are overridden by the user. */
export type Preset = Readonly<Partial<Record<ConfigKey, string | number | boolean>>>;

/**
 * For development and tests: topics on first use, a console without authentication, no delay for consumer groups,
 * readable log lines, and small segments.
 */
export const developerPreset: Preset = {
  'auto.create.topics.enable': true,
  'admin.login': 'remote',
  'num.partitions': 1,
  'group.initial.rebalance.delay.ms': 0,
  'group.consumer.assignment.interval.ms': 0,
  'group.share.assignment.interval.ms': 0,
  'group.streams.assignment.interval.ms': 0,
  'group.streams.initial.rebalance.delay.ms': 0,
  'log.segment.bytes': 16 * 1024 * 1024,
  'log.format': 'pretty',
  'shutdown.timeout.ms': 3000,
};

/** The preset of the command `streambus dev`, which logs only what needs attention. */
export const developerCommandPreset: Preset = { ...developerPreset, 'log.level': 'warn' };
