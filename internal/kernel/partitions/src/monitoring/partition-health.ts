import {
  type MetadataDelta,
  type MetadataState,
  minInsyncReplicas,
  type Partition,
  type Topic,
} from '@streambus/metadata';

/** Number of partitions in the cluster with each problem. */
export interface PartitionHealthCounts {
  readonly partitions: number;
  /** A replica is not in sync. Replicas that a reassignment adds do not count. */
  readonly underReplicated: number;
  /** There are fewer in-sync replicas than `min.insync.replicas`, so records with acks=all are rejected. */
  readonly underMinIsr: number;
  /** There is no leader, so the partition can be neither read nor written. */
  readonly offline: number;
  /** The leader is not the preferred one. */
  readonly notPreferred: number;
  readonly reassigning: number;
  readonly singleReplica: number;
}

type Problem = Exclude<keyof PartitionHealthCounts, 'partitions'>;

const bitOf: Readonly<Record<Problem, number>> = {
  underReplicated: 1,
  underMinIsr: 2,
  offline: 4,
  notPreferred: 8,
  reassigning: 16,
  singleReplica: 32,
};

const problems = Object.entries(bitOf) as readonly [Problem, number][];

/** A topic whose partitions are being counted. */
interface CountedTopic {
  readonly state: MetadataState;
  readonly topic: Topic;
  /** Problems of each partition, as bits of {@link bitOf}. */
  readonly known: number[];
  /** Required in-sync replicas, by the number of replicas. */
  readonly minInsync: number[];
}

/** Counts problems of partitions incrementally, from each change of the metadata. */
export class PartitionHealth {
  /** Problems of each partition, as bits of {@link bitOf}, by topic. */
  readonly #topics = new Map<string, number[]>();
  readonly #counts: Record<keyof PartitionHealthCounts, number> = {
    partitions: 0,
    underReplicated: 0,
    underMinIsr: 0,
    offline: 0,
    notPreferred: 0,
    reassigning: 0,
    singleReplica: 0,
  };

  get counts(): PartitionHealthCounts {
    return this.#counts;
  }

  /** Counts the partitions of a change, one in each step. */
  *follow(delta: MetadataDelta, state: MetadataState): Generator<void> {
    for (const { name } of delta.topicsDeleted) this.#removeTopic(name);
    let counted: CountedTopic | undefined;
    // Changes are grouped by topic, so common values are computed once for thousands of partitions.
    for (const { name, partition, after } of delta.partitions) {
      if (after === undefined) continue;
      if (counted?.topic.name !== name) counted = this.#countedTopic(state, name);
      if (counted !== undefined) this.#update(counted, partition, after);
      yield;
    }
    // `min.insync.replicas` may have changed.
    for (const name of delta.clusterConfigsChanged ? state.topics.keys() : delta.topicsConfigured) {
      const all = this.#countedTopic(state, name);
      for (const [index, partition] of all?.topic.partitions.entries() ?? []) {
        if (all) this.#update(all, index, partition);
        yield;
      }
    }
  }

  #countedTopic(state: MetadataState, name: string): CountedTopic | undefined {
    const topic = state.topics.get(name);
    if (topic === undefined) return undefined;
    const known = this.#topics.get(name) ?? [];
    this.#topics.set(name, known);
    return { state, topic, known, minInsync: [] };
  }

  #update({ state, topic, known, minInsync }: CountedTopic, index: number, partition: Partition): void {
    const replicaCount = partition.replicas.length - partition.addingReplicas.length;
    const required = minInsync[replicaCount] ?? minInsyncReplicas(state, topic, partition);
    minInsync[replicaCount] = required;
    const before = known[index];
    const after = problemsOf(partition, required);
    known[index] = after;
    if (before === undefined) this.#counts.partitions += 1;
    else this.#count(before, -1);
    this.#count(after, 1);
  }

  #removeTopic(name: string): void {
    const known = this.#topics.get(name) ?? [];
    this.#topics.delete(name);
    this.#counts.partitions -= known.length;
    for (const bits of known) this.#count(bits, -1);
  }

  #count(bits: number, by: 1 | -1): void {
    if (bits === 0) return;
    for (const [problem, bit] of problems) if ((bits & bit) !== 0) this.#counts[problem] += by;
  }
}

/** A hot function: it runs for thousands of partitions in one turn. */
function problemsOf(partition: Partition, minInsync: number): number {
  const { replicas, isr, leader, addingReplicas, removingReplicas } = partition;
  let bits = 0;
  if (isr.length < replicas.length && replicas.some((id) => !isr.includes(id) && !addingReplicas.includes(id))) {
    bits |= bitOf.underReplicated;
  }
  if (isr.length < minInsync) bits |= bitOf.underMinIsr;
  if (leader === undefined) bits |= bitOf.offline;
  else if (leader !== replicas[0]) bits |= bitOf.notPreferred;
  if (addingReplicas.length > 0 || removingReplicas.length > 0) bits |= bitOf.reassigning;
  if (replicas.length === 1) bits |= bitOf.singleReplica;
  return bits;
}
