import { type Counter, createCounter, createMeters, declareMetric, type MetricFamily } from '@streambus/runtime';

/** Metrics of partitions that this broker leads. */
export interface ReplicationMeters {
  /** Counts the election of this broker as a partition's leader. @param cause - one of {@link electionCauses} */
  elected(cause: string): void;
  readonly isrShrinks: Counter;
  readonly demotionShrinks: Counter;
  readonly isrExpansions: Counter;
  readonly families: readonly MetricFamily[];
}

/** @param causes - label values that exist from the start, so that the first election is visible as an increase */
export function createReplicationMeters(causes: readonly string[]): ReplicationMeters {
  const elections = createMeters(['cause'], createCounter);
  for (const cause of causes) elections.with(cause);
  const isrShrinks = createCounter();
  const demotionShrinks = createCounter();
  const isrExpansions = createCounter();
  return {
    elected: (cause) => elections.with(cause).add(),
    isrShrinks,
    demotionShrinks,
    isrExpansions,
    families: [
      declareMetric({
        type: 'counter',
        name: 'streambus_leader_elections_total',
        help: 'Partitions of which this broker became the leader, by cause.',
        labels: ['cause'],
        source: elections,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_isr_shrinks_total',
        help: 'Replicas removed from the in-sync replicas of partitions led by this broker.',
        source: isrShrinks,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_isr_demotion_shrinks_total',
        help: 'The part of streambus_isr_shrinks_total that removed a demoted broker.',
        source: demotionShrinks,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_isr_expansions_total',
        help: 'Replicas added to the in-sync replicas of partitions led by this broker.',
        source: isrExpansions,
      }),
    ],
  };
}
