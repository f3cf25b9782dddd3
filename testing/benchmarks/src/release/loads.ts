/** A kind of work whose CPU time is compared. */
export interface Load {
  /** What the CPU time is divided by. */
  readonly unit: string;
  readonly brokers: 0 | 1 | 3;
  /** Of its topic, if it has one. */
  readonly partitions?: number;
  /** A step should take only milliseconds, because the machine's speed changes between longer ones. */
  readonly unitsPerStep: number;
  readonly stepsPerRound: number;
  readonly warmUpRounds: number;
  /** Multiplies the number of measured rounds. */
  readonly scale?: number;
}

export const loads = {
  // A full collection costs as much as three rounds. Several come in the first 30, while the broker's buffers grow.
  produce: {
    unit: 'record',
    brokers: 1,
    partitions: 6,
    unitsPerStep: 1000,
    stepsPerRound: 12,
    warmUpRounds: 32,
    scale: 5,
  },
  consume: { unit: 'record', brokers: 1, partitions: 6, unitsPerStep: 10_000, stepsPerRound: 2, warmUpRounds: 4 },
  replicate: { unit: 'record', brokers: 3, partitions: 12, unitsPerStep: 50, stepsPerRound: 8, warmUpRounds: 16 },
  // The broker compiles this path in bursts during its first 300 steps.
  jobs: { unit: 'job', brokers: 1, unitsPerStep: 100, stepsPerRound: 25, warmUpRounds: 13 },
  raft: { unit: 'proposal', brokers: 0, unitsPerStep: 100, stepsPerRound: 15, warmUpRounds: 4 },
} as const satisfies Record<string, Load>;

export type LoadName = keyof typeof loads;

/** The name of the topic or queue. */
export const destination = 'compared';
