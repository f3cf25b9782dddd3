/** Asks a broker for its time. */
export const readClock = {
  key: 1028,
  name: 'ReadClock',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    /** Unix time in milliseconds. */
    wallTimeMs: { type: 'int64', versions: '0+' },
  },
} as const;
