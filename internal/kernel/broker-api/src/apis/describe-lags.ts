/**
 * The lag of groups on whole topics, from the broker that keeps the progress of the group. Kafka has no API that finds the groups of a topic: a client
 * would have to read every offset of every group.
 */
export const describeLags = {
  key: 1014,
  name: 'DescribeLags',
  versions: '0',
  flexible: 'none',
  request: {
    /** Null: the lags on all topics. */
    topics: { type: 'array', versions: '0+', nullable: '0+', default: null, items: 'string' },
    /** Null: the lags of all groups. */
    groups: { type: 'array', versions: '0+', nullable: '0+', default: null, items: 'string' },
  },
  response: {
    /**
     * An entry that repeats the one before it with a lag of 0 means that the group is beyond the end of a partition.
     * Earlier consoles add the entries up. A new field would need a version, which private APIs do not negotiate.
     */
    lags: {
      type: 'array',
      versions: '0+',
      items: {
        group: { type: 'string', versions: '0+' },
        topic: { type: 'string', versions: '0+' },
        /** Records that the group has not read, or for a share group not finished; -1 if a leader does not respond. */
        lag: { type: 'int64', versions: '0+' },
      },
    },
  },
} as const;
