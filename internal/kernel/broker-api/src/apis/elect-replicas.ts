/** Elects given replicas as leaders of partitions without a leader, even if they lack records. Kafka's ElectLeaders cannot select the replica. */
export const electReplicas = {
  key: 1003,
  name: 'ElectReplicas',
  versions: '0',
  flexible: 'none',
  request: {
    partitions: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        brokerId: { type: 'int32', versions: '0+' },
      },
    },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+' },
    partitions: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        /** `elected`; `notNeeded`: the partition has a leader; `notAvailable`: the broker is not active or has no replica; `unknownPartition`. */
        outcome: { type: 'string', versions: '0+' },
      },
    },
  },
} as const;
