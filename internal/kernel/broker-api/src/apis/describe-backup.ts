/** Reports the backup status of the receiving broker. */
export const describeBackup = {
  key: 1034,
  name: 'DescribeBackup',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    /** The backup location; null if the broker has no `backup.location`. */
    location: { type: 'string', versions: '0+', nullable: '0+' },
    /** The age of the oldest record that is not saved, in milliseconds; 0 without one. */
    lagMs: { type: 'int64', versions: '0+' },
    /** The failing operation and its cause; null if the backup works. */
    problem: { type: 'string', versions: '0+', nullable: '0+' },
    /**
     * The wall time at which the problem began; -1 if there is no problem, or while the broker is still checking the
     * location or has logs that are not open.
     */
    sinceMs: { type: 'int64', versions: '0+' },
  },
} as const;
