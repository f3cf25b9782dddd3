/**
 * Schemas for the records of `__streambus_delays` and for the control batches that hold delayed records back. A key
 * begins with the record type, and a value with its version.
 */

/** The record types, by the int16 at the beginning of a key. */
export const recordTypes = { waiting: 0, source: 1, delivery: 2, schedule: 3, seen: 4 } as const;

/** The key of a waiting record: the position in its topic at which the producer sent it. */
export const waitingKey = {
  name: 'WaitingRecordKey',
  versions: '0',
  flexible: 'none',
  fields: {
    recordType: { type: 'int16', versions: '0+' },
    topicId: { type: 'uuid', versions: '0+' },
    partition: { type: 'int32', versions: '0+' },
    offset: { type: 'int64', versions: '0+' },
    /** The position of the record in its batch. */
    index: { type: 'int32', versions: '0+' },
  },
} as const;

export const waitingValue = {
  name: 'WaitingRecordValue',
  versions: '0',
  flexible: '0+',
  fields: {
    /** Unix time in milliseconds. */
    dueMs: { type: 'int64', versions: '0+' },
    /** The record as a batch of its own. */
    batch: { type: 'bytes', versions: '0+' },
  },
} as const;

/** The key of the state of a partition from which records come, or to which they are delivered. */
export const partitionKey = {
  name: 'DelayedPartitionKey',
  versions: '0',
  flexible: 'none',
  fields: {
    recordType: { type: 'int16', versions: '0+' },
    topicId: { type: 'uuid', versions: '0+' },
    partition: { type: 'int32', versions: '0+' },
  },
} as const;

/** The position up to which the records of a partition are collected. */
export const sourceValue = {
  name: 'DelaySourceValue',
  versions: '0',
  flexible: '0+',
  fields: {
    /** The leader epoch of the partition when it was collected. */
    leaderEpoch: { type: 'int32', versions: '0+' },
    /** All records below this offset are collected, and `count` of the delayed records in the batch at this offset. */
    offset: { type: 'int64', versions: '0+' },
    count: { type: 'int32', versions: '0+' },
  },
} as const;

/**
 * The latest delivery to a partition. It is stored before the records are appended there, with the sequence numbers of
 * the batch: the next leader sends the same batch again, and the partition deduplicates it. The next delivery of the
 * partition, or a tombstone, marks this delivery as complete.
 */
export const deliveryValue = {
  name: 'DelayDeliveryValue',
  versions: '0',
  flexible: '0+',
  fields: {
    producerId: { type: 'int64', versions: '0+' },
    producerEpoch: { type: 'int16', versions: '0+' },
    firstSequence: { type: 'int32', versions: '0+' },
    /** The offsets of the records in this topic. */
    offsets: { type: 'array', versions: '0+', items: 'int64' },
    /** Records that wait again despite their tombstones, because the restored partition lacks them. */
    returned: { type: 'array', versions: '0+', items: 'int64' },
  },
} as const;

export const scheduleKey = {
  name: 'ScheduleKey',
  versions: '0',
  flexible: 'none',
  fields: {
    recordType: { type: 'int16', versions: '0+' },
    name: { type: 'string', versions: '0+' },
  },
} as const;

/** The key of a deduplication id. */
export const seenKey = {
  name: 'SeenIdKey',
  versions: '0',
  flexible: 'none',
  fields: {
    recordType: { type: 'int16', versions: '0+' },
    topicId: { type: 'uuid', versions: '0+' },
    partition: { type: 'int32', versions: '0+' },
    id: { type: 'bytes', versions: '0+' },
  },
} as const;

/** The first record with a deduplication id. Later records with the same id are dropped for a time. */
export const seenValue = {
  name: 'SeenIdValue',
  versions: '0',
  flexible: '0+',
  fields: {
    /** The offset at which its producer has sent it. */
    offset: { type: 'int64', versions: '0+' },
    /** Unix time in milliseconds. */
    untilMs: { type: 'int64', versions: '0+' },
  },
} as const;

/**
 * The value of a control record with delayed records. Their headers determine which are delayed and until when, so the
 * value is hardly larger than the batch. Version 0 was never released.
 */
export const heldBackValue = {
  name: 'HeldBackRecords',
  versions: '1-2',
  flexible: '1+',
  fields: {
    /**
     * The id of the topic in this cluster. A mirror copies the batch to another topic, where the records are not
     * delayed again.
     */
    topicId: { type: 'uuid', versions: '2+' },
    /**
     * The number of records in the next batch, which has the undelayed records of the producer's batch; 0 if there are
     * none.
     */
    othersCount: { type: 'int32', versions: '1+' },
    /** When the broker received the batch, as Unix time in milliseconds. */
    receivedMs: { type: 'int64', versions: '1+' },
    /** The batch as the producer sent it. */
    batch: { type: 'bytes', versions: '1+' },
  },
} as const;
