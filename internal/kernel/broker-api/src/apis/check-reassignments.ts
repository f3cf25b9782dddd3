/**
 * Lists the partitions that AlterPartitionReassignments would refuse to move, without moving any. Kafka's request has no such option, and an older
 * broker would ignore an added field and move the partitions.
 */
export const checkReassignments = {
  key: 1004,
  name: 'CheckReassignments',
  versions: '0',
  flexible: 'none',
  request: {
    moves: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        replicas: { type: 'array', versions: '0+', items: 'int32' },
      },
    },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+' },
    refusals: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        reason: { type: 'string', versions: '0+' },
      },
    },
  },
} as const;
