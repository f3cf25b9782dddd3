/** Asks a broker for its time. */
export const readClock = {
  key: 1028,
  name: 'ReadClock',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    /** In milliseconds since 1970. */
    wallTimeMs: { type: 'int64', versions: '0+' },
  },
} as const;
