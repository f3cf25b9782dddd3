/** Tells another broker which brokers this one is in contact with. Only brokers send this request. */
export const describeContact = {
  key: 1062,
  name: 'DescribeContact',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    /** -1 if no controller is known. */
    controllerId: { type: 'int32', versions: '0+' },
    brokers: {
      type: 'array',
      versions: '0+',
      items: {
        brokerId: { type: 'int32', versions: '0+' },
        /** A lower bound of the time since the last contact; 0 while the broker is connected. */
        silentMs: { type: 'int64', versions: '0+' },
      },
    },
  },
} as const;
