/** Tells the controller how far a broker has got with the metadata. Only brokers send this request. */
export const describeProgress = {
  key: 1047,
  name: 'DescribeProgress',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    /** The last entry that the broker has applied. */
    appliedIndex: { type: 'int64', versions: '0+' },
    /** The last entry of the snapshot that it is receiving, and the bytes that it has written. Both are 0 without one. */
    snapshotIndex: { type: 'int64', versions: '0+' },
    snapshotBytes: { type: 'int64', versions: '0+' },
  },
} as const;
