/**
 * The disk of one broker, the sizes of its partitions, and what producers write to those that it leads. The controller balances the cluster by them. Only brokers
 * send it to each other.
 */
export const describeLoad = {
  key: 1032,
  name: 'DescribeLoad',
  versions: '0',
  flexible: 'none',
  request: {
    /** Whether the response ends a measurement of the traffic, and another begins. */
    endsMeasurement: { type: 'boolean', versions: '0+' },
  },
  response: {
    /** -1 where the system does not tell, like `totalBytes`. */
    usedBytes: { type: 'int64', versions: '0+' },
    totalBytes: { type: 'int64', versions: '0+' },
    /** The duration of the measurement. */
    measuredMs: { type: 'int64', versions: '0+' },
    /** The partitions with the largest sizes and the most traffic. */
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        topicId: { type: 'uuid', versions: '0+' },
        partitions: {
          type: 'array',
          versions: '0+',
          items: {
            partition: { type: 'int32', versions: '0+' },
            sizeBytes: { type: 'int64', versions: '0+' },
            /** Written by producers since the measurement began. */
            writtenBytes: { type: 'int64', versions: '0+' },
          },
        },
      },
    },
  },
} as const;
