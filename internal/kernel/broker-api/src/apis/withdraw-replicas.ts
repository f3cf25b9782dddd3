/** Removes a broker with a failing disk from the in-sync replicas of partitions that others can continue. Brokers send it to the controller. */
export const withdrawReplicas = {
  key: 1001,
  name: 'WithdrawReplicas',
  versions: '0',
  flexible: 'none',
  request: {
    brokerId: { type: 'int32', versions: '0+' },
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
    /** Partitions where the broker is no longer in sync. */
    topics: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        partitions: { type: 'array', versions: '0+', items: 'int32' },
      },
    },
  },
} as const;
