/** The settings of schedules and deduplication. */
export const scheduleSettings = {
  'schedules.send.latest.missed': {
    section: 'Schedules and deduplication',
    type: 'boolean',
    default: 'true',
    documentation:
      'Whether a schedule that skips missed runs still sends the latest one. If false, it drops every run that is over a minute late.',
  },
  'schedules.quota.enable': {
    section: 'Schedules and deduplication',
    type: 'boolean',
    default: 'true',
    documentation:
      "Whether the runs of a schedule count against its owner's quota producer_byte_rate, and wait while that is exceeded.",
  },
  'schedules.exceed.queue.limits': {
    section: 'Schedules and deduplication',
    type: 'boolean',
    default: 'false',
    documentation:
      'Whether schedules, delayed records and dead letters add jobs to a full queue, instead of waiting for room. They then exceed streambus.queue.max.jobs and streambus.queue.max.bytes, but not the memory budget for jobs.',
  },
  'schedules.max.bytes': {
    section: 'Schedules and deduplication',
    type: 'integer',
    min: 2_097_152,
    max: 1_073_741_824,
    unit: 'bytes',
    default: '8388608',
    documentation:
      'Memory for the schedules in each of the 8 partitions of __streambus_delays. One topic may use half of it.',
    atLimit: 'a new or larger schedule is refused: POLICY_VIOLATION',
  },
  'schedules.max.cron.length': {
    section: 'Schedules and deduplication',
    type: 'integer',
    min: 100,
    max: 32_767,
    unit: 'characters',
    default: '1000',
    documentation: 'The maximum number of characters in the cron expression of a new schedule.',
    atLimit: 'the schedule is refused: INVALID_REQUEST',
  },
  'deduplication.max.ids': {
    section: 'Schedules and deduplication',
    type: 'integer',
    min: 1,
    max: 100_000_000,
    unit: 'ids',
    none: { word: 'auto', meaning: 'a part of memory.max.bytes' },
    default: 'auto',
    documentation: 'The maximum number of deduplication ids on a broker. Each takes about 256 bytes of the heap.',
    atLimit: 'records with an id are refused: POLICY_VIOLATION',
  },
} as const;
