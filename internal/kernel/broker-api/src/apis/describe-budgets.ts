/** Reports how full the budgets of the receiving broker are. Clients and other brokers send it. */
export const describeBudgets = {
  key: 1060,
  name: 'DescribeBudgets',
  versions: '0',
  flexible: 'none',
  request: {
    /** The budget to report. With null, all that are nearly full or not measured. */
    name: { type: 'string', versions: '0+', nullable: '0+' },
  },
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    budgets: {
      type: 'array',
      versions: '0+',
      items: {
        name: { type: 'string', versions: '0+' },
        /** -1 while some of the state is not loaded. */
        used: { type: 'int64', versions: '0+' },
        limit: { type: 'int64', versions: '0+' },
        /** Null if there is none, or if the client may not describe it. */
        largestUser: { type: 'string', versions: '0+', nullable: '0+' },
        remedy: { type: 'string', versions: '0+' },
      },
    },
  },
} as const;
