/**
 * Shows which partitions the controller moves automatically, and which it would move, with the reasons. The settings
 * `balance.*` switch it on and off.
 */
export const describeBalance = {
  key: 1033,
  name: 'DescribeBalance',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    errorMessage: { type: 'string', versions: '0+', nullable: '0+' },
    isEnabled: { type: 'boolean', versions: '0+' },
    /** The condition that blocks further moves; empty if there is none. */
    waitsFor: { type: 'string', versions: '0+' },
    brokers: {
      type: 'array',
      versions: '0+',
      items: {
        brokerId: { type: 'int32', versions: '0+' },
        replicaCount: { type: 'int32', versions: '0+' },
        /** The part of its disk that is in use; -1 if unknown. */
        usedPercent: { type: 'int32', versions: '0+' },
        /** The produce rate of the partitions that it leads; -1 until it has been measured. */
        bytesPerSecond: { type: 'int64', versions: '0+' },
      },
    },
    moves: {
      type: 'array',
      versions: '0+',
      items: {
        topic: { type: 'string', versions: '0+' },
        partition: { type: 'int32', versions: '0+' },
        /** The replicas before the move, the preferred leader first. */
        from: { type: 'array', versions: '0+', items: 'int32' },
        to: { type: 'array', versions: '0+', items: 'int32' },
        reason: { type: 'string', versions: '0+' },
        /** False for a move that would be next. */
        isUnderWay: { type: 'boolean', versions: '0+' },
      },
    },
  },
} as const;
