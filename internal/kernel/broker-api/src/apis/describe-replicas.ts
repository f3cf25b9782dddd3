/**
 * Offsets and completeness of every replica of a partition, which an operator needs before an unclean election. Kafka has no API for this. A client
 * gets all replicas from any broker; a broker gets only the other broker's own replicas.
 */
export const describeReplicas = {
  key: 1002,
  name: 'DescribeReplicas',
  versions: '0',
  flexible: 'none',
  request: {
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        partitions: { type: 'array', versions: '0+', items: 'int32' },
      },
    },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+' },
    replicas: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        brokerId: { type: 'int32', versions: '0+' },
        /** Status of the broker: `active`, `draining`, `fenced`. */
        status: { type: 'string', versions: '0+' },
        /**
         * `complete`: has every acknowledged record. `behind`: may lack some. `tail`, `everything`: the broker reported the loss of the latest
         * records, or of all. Between brokers, only a leader whose high watermark is current reports `complete`.
         */
        records: { type: 'string', versions: '0+' },
        /** This and the following fields are -1 where the broker does not respond or the replica cannot be opened. */
        logStartOffset: { type: 'int64', versions: '0+' },
        logEndOffset: { type: 'int64', versions: '0+' },
        highWatermark: { type: 'int64', versions: '0+' },
        /** Leader epoch of the latest record; -1 where it is unknown or there are no records. */
        lastLeaderEpoch: { type: 'int32', versions: '0+' },
      },
    },
  },
} as const;
