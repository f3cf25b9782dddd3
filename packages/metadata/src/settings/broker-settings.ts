/**
 * Settings of brokers that the metadata validates beside the defaults of topic settings, by name. A broker's other
 * settings are in `@streambus/settings`. Those with `isForTools` are accepted and shown, and have no effect.
 */
export const brokerSettings = [
  {
    name: 'follower.replication.throttled.rate',
    type: 'long',
    unit: 'bytes/s',
    defaultValue: '-1',
    minimum: '-1',
    documentation:
      'The rate at which a broker copies the replicas that a reassignment adds to it, for all partitions together. -1 means no limit, and 0 pauses the copying. In-sync replicas are never throttled.',
    synonyms: [],
  },
  {
    name: 'balance.share.given',
    type: 'boolean',
    defaultValue: 'false',
    documentation:
      'Set by the controller for a broker that has got its share of the partitions (balance.enable). Remove it to give the broker its share again.',
    synonyms: [],
    isForTools: true,
  },
  {
    name: 'leader.replication.throttled.rate',
    type: 'long',
    unit: 'bytes/s',
    defaultValue: '-1',
    minimum: '-1',
    documentation:
      'Has no effect, and is accepted because tools set it: follower.replication.throttled.rate limits the same bytes where they arrive.',
    synonyms: [],
    isForTools: true,
  },
  {
    name: 'mirror.throttled.rate',
    type: 'long',
    unit: 'bytes/s',
    defaultValue: '10485760',
    minimum: '-1',
    documentation:
      "The rate at which a broker's mirrored partitions, all together, catch up with the source cluster. New records do not count toward it. -1 means no limit, and 0 pauses the partitions that are behind.",
    synonyms: [],
  },
  {
    name: 'replica.alter.log.dirs.io.max.bytes.per.second',
    type: 'long',
    unit: 'bytes/s',
    defaultValue: '-1',
    minimum: '-1',
    documentation:
      'Has no effect, and is accepted because tools remove it after a reassignment: a broker has a single data directory.',
    synonyms: [],
    isForTools: true,
  },
] as const;
