/** A partition of a topic, as a broker describes it. */
export type PartitionMetadata = {
  partitionErrorCode: number;
  partitionId: number;
  /** The leader's broker id; -1 during an election. */
  leader: number;
  replicas: number[];
  isr: number[];
  offlineReplicas?: number[];
};

export interface PartitionOffset {
  partition: number;
  offset: string;
}

export interface TopicOffsets {
  topic: string;
  partitions: PartitionOffset[];
}

export interface Offsets {
  topics: TopicOffsets[];
}

export type SeekEntry = PartitionOffset;
export type FetchOffsetsPartition = PartitionOffset & { metadata: string | null };
export type TopicPartitions = { topic: string; partitions: number[] };
export type TopicPartition = { topic: string; partition: number };
export type TopicPartitionOffset = TopicPartition & { offset: string };
export type TopicPartitionOffsetAndMetadata = TopicPartitionOffset & { metadata?: string | null };

/** The partitions of each topic. */
export type Assignment = { [topic: string]: number[] };

/** The replicas of a partition. The first one is the preferred leader. */
export interface ReplicaAssignment {
  partition: number;
  replicas: Array<number>;
}

export interface PartitionReassignment {
  topic: string;
  partitionAssignment: Array<ReplicaAssignment>;
}
