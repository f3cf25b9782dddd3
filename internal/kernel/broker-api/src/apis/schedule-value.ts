/** A schedule, as `__streambus_delays` stores it and CopyDelays returns it. */
export const scheduleValue = {
  name: 'ScheduleValue',
  versions: '0',
  flexible: '0+',
  fields: {
    topicId: { type: 'uuid', versions: '0+' },
    /** -1 chooses the partition by key, or a different one each time without a key. */
    partition: { type: 'int32', versions: '0+' },
    cron: { type: 'string', versions: '0+' },
    timeZone: { type: 'string', versions: '0+' },
    /** The record as a batch of its own. */
    batch: { type: 'bytes', versions: '0+' },
    /** Whether missed runs are sent later. */
    sendsMissed: { type: 'boolean', versions: '0+' },
    isPaused: { type: 'boolean', versions: '0+' },
    /** The next run, as Unix time in milliseconds. */
    nextMs: { type: 'int64', versions: '0+' },
    /**
     * The client whose Write permission the schedule uses; empty if it was stored without authorization. A tagged
     * field, so that brokers without owners read the record.
     */
    owner: { type: 'string', versions: '0+', tag: 0, tagged: '0+', default: '' },
    /** Whether it was the broker that paused the schedule, because the owner had no Write permission. */
    isDenied: { type: 'boolean', versions: '0+', tag: 1, tagged: '0+', default: false },
  },
} as const;
