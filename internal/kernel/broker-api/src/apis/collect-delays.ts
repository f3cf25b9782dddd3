/**
 * Passes records that are due later to the broker that keeps them. Leaders of partitions send it. All records below a position are
 * passed on in order, and each position once, so a repeated request changes nothing.
 */
export const collectDelays = {
  key: 1024,
  name: 'CollectDelays',
  versions: '0',
  flexible: 'none',
  request: {
    topicId: { type: 'uuid', versions: '0+' },
    partition: { type: 'int32', versions: '0+' },
    /** The sender's leader epoch. */
    leaderEpoch: { type: 'int32', versions: '0+' },
    /** The position that the sender knows, or -1 to request it. */
    fromOffset: { type: 'int64', versions: '0+' },
    fromCount: { type: 'int32', versions: '0+' },
    /**
     * The position after these records: it covers everything below the offset, plus a number of the records that the
     * batch at the offset holds back. With a `fromOffset` of -1, a positive count asks for room for that many
     * deduplication ids. The response is POLICY_VIOLATION if there is none; brokers of 0.1.0 ignore the count.
     */
    toOffset: { type: 'int64', versions: '0+' },
    toCount: { type: 'int32', versions: '0+' },
    records: {
      type: 'array',
      versions: '0+',
      items: {
        offset: { type: 'int64', versions: '0+' },
        index: { type: 'int32', versions: '0+' },
        /** Unix time in milliseconds. */
        dueMs: { type: 'int64', versions: '0+' },
        /** The record as a batch of its own. */
        batch: { type: 'bytes', versions: '0+' },
      },
    },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    /** The current position; its offset is -1 if there is none. */
    leaderEpoch: { type: 'int32', versions: '0+' },
    offset: { type: 'int64', versions: '0+' },
    count: { type: 'int32', versions: '0+' },
    /** Records that were not kept, because an earlier one has the same id. */
    duplicates: {
      type: 'array',
      versions: '0+',
      items: {
        /** As in the request. */
        offset: { type: 'int64', versions: '0+' },
        /** The offset of the earlier record. */
        firstOffset: { type: 'int64', versions: '0+' },
      },
    },
  },
} as const;
