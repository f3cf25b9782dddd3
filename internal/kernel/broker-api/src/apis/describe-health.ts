import type { ResponseOf } from '@streambus/kafka';

/**
 * Reports the problems of brokers, as the receiving broker sees them. It sends no request to another broker and does not
 * wait for its disk, so it responds whatever has failed.
 */
export const describeHealth = {
  key: 1061,
  name: 'DescribeHealth',
  versions: '0',
  flexible: 'none',
  request: {},
  response: {
    errorCode: { type: 'int16', versions: '0+' },
    /** The responding broker. */
    brokerId: { type: 'int32', versions: '0+' },
    /** -1 if no controller is known. */
    controllerId: { type: 'int32', versions: '0+' },
    problems: {
      type: 'array',
      versions: '0+',
      items: {
        /** `demoted`, `recovering`, `slow`, `isolated` or `failed_logs`. Later versions may add others. */
        kind: { type: 'string', versions: '0+' },
        brokerId: { type: 'int32', versions: '0+' },
        /** Why it is slow or demoted: `disk`, `process`, `network`, `link` or `operator`. Null for the other kinds. */
        symptom: { type: 'string', versions: '0+', nullable: '0+' },
        /** The other end of a bad link, or -1. */
        peerId: { type: 'int32', versions: '0+' },
        /** Unix time of a demotion, or -1. */
        sinceMs: { type: 'int64', versions: '0+' },
        /** Up to 100 partitions with a failed log, such as `orders-0`, of the topics that the client may describe. */
        partitions: { type: 'array', versions: '0+', items: 'string' },
        summary: { type: 'string', versions: '0+' },
        remedy: { type: 'string', versions: '0+' },
      },
    },
  },
} as const;

/** One broker's view of the health of all brokers. */
export type HealthReport = ResponseOf<typeof describeHealth>;

export type ReportedProblem = HealthReport['problems'][number];
