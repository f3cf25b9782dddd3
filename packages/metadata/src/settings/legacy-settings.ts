// Serves clusters below metadata level 2, whose state machine validates settings.

import { MetadataError } from '../errors/errors.ts';
import type { ConfigValues } from '../state/state.ts';

/** All versions must refuse the same settings, so nothing here may change: no key, no range, no trimming. */
interface FormerRule {
  readonly type: 'boolean' | 'integer' | 'ratio' | 'choice' | 'list';
  readonly minimum?: bigint;
  readonly maximum?: bigint;
  readonly allowed?: readonly string[];
}

const largestInt = 2n ** 31n - 1n;
const largestLong = 2n ** 63n - 1n;

const toggle: FormerRule = { type: 'boolean' };
const long = (minimum: bigint): FormerRule => ({ type: 'integer', minimum, maximum: largestLong });
const int = (minimum: bigint): FormerRule => ({ type: 'integer', minimum, maximum: largestInt });
const choice = (...allowed: string[]): FormerRule => ({ type: 'choice', allowed });

/** The rule of each topic setting, and the broker settings with the same rule. */
const topicRules: Readonly<Record<string, readonly [FormerRule, ...string[]]>> = {
  'cleanup.policy': [{ type: 'list', allowed: ['compact', 'delete'] }, 'log.cleanup.policy'],
  'compression.type': [choice('uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'), 'compression.type'],
  'delete.retention.ms': [long(0n), 'log.cleaner.delete.retention.ms'],
  'file.delete.delay.ms': [long(0n), 'log.segment.delete.delay.ms'],
  'flush.messages': [long(1n), 'log.flush.interval.messages'],
  'flush.ms': [long(0n), 'log.flush.interval.ms', 'log.flush.scheduler.interval.ms'],
  'follower.replication.throttled.replicas': [{ type: 'list' }],
  'index.interval.bytes': [int(0n), 'log.index.interval.bytes'],
  'leader.replication.throttled.replicas': [{ type: 'list' }],
  'max.compaction.lag.ms': [long(1n), 'log.cleaner.max.compaction.lag.ms'],
  'max.message.bytes': [int(0n), 'message.max.bytes'],
  'message.timestamp.after.max.ms': [long(0n), 'log.message.timestamp.after.max.ms'],
  'message.timestamp.before.max.ms': [long(0n), 'log.message.timestamp.before.max.ms'],
  'message.timestamp.type': [choice('CreateTime', 'LogAppendTime'), 'log.message.timestamp.type'],
  'min.cleanable.dirty.ratio': [{ type: 'ratio' }, 'log.cleaner.min.cleanable.ratio'],
  'min.compaction.lag.ms': [long(0n), 'log.cleaner.min.compaction.lag.ms'],
  'min.insync.replicas': [int(1n), 'min.insync.replicas'],
  preallocate: [toggle, 'log.preallocate'],
  'retention.bytes': [long(-1n), 'log.retention.bytes'],
  'retention.ms': [long(-1n), 'log.retention.ms', 'log.retention.minutes', 'log.retention.hours'],
  'segment.bytes': [int(14n), 'log.segment.bytes'],
  'segment.index.bytes': [int(4n), 'log.index.size.max.bytes'],
  'segment.jitter.ms': [long(0n), 'log.roll.jitter.ms', 'log.roll.jitter.hours'],
  'segment.ms': [long(1n), 'log.roll.ms', 'log.roll.hours'],
  'streambus.flush': [choice('acked', 'interval', 'os'), 'flush.policy'],
  'unclean.leader.election.enable': [toggle, 'unclean.leader.election.enable'],
};

const rules = {
  topic: new Map(Object.entries(topicRules).map(([key, [rule]]) => [key, rule])),
  broker: new Map([
    ...Object.values(topicRules).flatMap(([rule, ...names]) => names.map((name) => [name, rule] as const)),
    ['follower.replication.throttled.rate', long(-1n)],
    ['leader.replication.throttled.rate', long(-1n)],
    ['replica.alter.log.dirs.io.max.bytes.per.second', long(-1n)],
  ]),
};

/**
 * @throws MetadataError `INVALID_CONFIG` for a key that the first version does not know, or for a key that is not a
 * list
 * if `mustBeList`
 */
export function requireFormerKey(scope: 'topic' | 'broker', key: string, mustBeList = false): void {
  const rule = rules[scope].get(key);
  if (rule === undefined) throw refused(`${scope} setting ${JSON.stringify(key)} is unknown`);
  if (mustBeList && rule.type !== 'list')
    throw refused(`setting ${key} is no list; append and subtract are allowed for lists only`);
}

/** @throws MetadataError `INVALID_CONFIG` for settings that the first version refuses */
export function requireFormerSettings(scope: 'topic' | 'broker', configs: ConfigValues): void {
  for (const [key, value] of configs) {
    requireFormerKey(scope, key);
    const rule = rules[scope].get(key);
    if (rule !== undefined && !isAllowed(rule, value)) throw refused(`setting ${key} is ${JSON.stringify(value)}`);
  }
  if (scope !== 'topic') return;
  const least = configs.get('min.compaction.lag.ms');
  const most = configs.get('max.compaction.lag.ms');
  if (least !== undefined && most !== undefined && BigInt(least.trim()) > BigInt(most.trim()))
    throw refused(`setting min.compaction.lag.ms is ${least}, above max.compaction.lag.ms, which is ${most}`);
}

function isAllowed(
  { type, minimum = -largestLong, maximum = largestLong, allowed }: FormerRule,
  text: string,
): boolean {
  const trimmed = text.trim();
  switch (type) {
    case 'boolean':
      return ['true', 'false'].includes(trimmed.toLowerCase());
    case 'integer': {
      if (!/^[+-]?\d{1,20}$/.test(trimmed)) return false;
      const value = BigInt(trimmed.replace('+', ''));
      return value >= minimum && value <= maximum;
    }
    case 'ratio':
      return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(trimmed) && Number(trimmed) >= 0 && Number(trimmed) <= 1;
    case 'choice':
      return allowed?.includes(trimmed) === true;
    case 'list': {
      const members = formerMembers(text);
      const isKnown =
        allowed === undefined || (members.length > 0 && members.every((member) => allowed.includes(member)));
      return isKnown && new Set(members).size === members.length;
    }
  }
}

/** The members of a comma-separated list, trimmed, without empty ones. Changes of lists use it at every level. */
export function formerMembers(text: string): string[] {
  return text
    .split(',')
    .map((member) => member.trim())
    .filter((member) => member !== '');
}

function refused(message: string): MetadataError {
  return new MetadataError('INVALID_CONFIG', message);
}
