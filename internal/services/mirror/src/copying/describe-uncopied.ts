import { isReturning, type Topic } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import type { DescribedPartition } from '../ports/dependencies.ts';

/** A partition of which nothing is copied at the moment. */
export function describeUncopied(topic: Topic, { partition, highWatermark }: Partition): DescribedPartition {
  return {
    topic: topic.name,
    partition,
    state: isReturning(topic.configs) ? 'returning' : 'paused',
    endOffset: highWatermark,
    sourceEndOffset: -1,
    lagMs: -1,
    problem: '',
  };
}
