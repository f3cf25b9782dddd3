/** A kind of work whose CPU time is compared. */
export interface Load {
  /** What the CPU time is divided by. */
  readonly unit: string;
  readonly brokers: 0 | 1 | 3;
  /** Of its topic, if it has one. */
  readonly partitions?: number;
  /** Lengthens the warm-up where V8 has much code to compile. Default 1. */
  readonly warmUpFactor?: number;
}

export const loads = {
  produce: { unit: 'record', brokers: 1, partitions: 6 },
  consume: { unit: 'record', brokers: 1, partitions: 6 },
  replicate: { unit: 'record', brokers: 3, partitions: 12, warmUpFactor: 3 },
  jobs: { unit: 'job', brokers: 1, warmUpFactor: 3 },
  raft: { unit: 'proposal', brokers: 0 },
} as const satisfies Record<string, Load>;

export type LoadName = keyof typeof loads;

/** The name of the topic or queue. */
export const destination = 'compared';
