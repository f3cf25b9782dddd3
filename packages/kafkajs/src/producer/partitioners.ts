import { murmur2 } from '@streambus/kafka';
import { nodeRandom } from '@streambus/runtime/node';
import type { ICustomPartitioner, DefaultPartitioner as KeyPartitioner, PartitionerArgs } from '../types/producer.ts';
import { legacyMurmur2 } from './legacy-murmur2.ts';

const maxStart = 2 ** 31;

/** Partitions by the hash of the key or, without a key, round-robin over the partitions that have a leader. */
const partitionerWith =
  (hash: (key: Uint8Array) => number): ICustomPartitioner =>
  () => {
    const turns = new Map<string, number>();
    return ({ topic, partitionMetadata, message }: PartitionerArgs) => {
      const { key, partition } = message;
      if (partition !== undefined && partition !== null) return partition;
      if (key !== undefined && key !== null) {
        const bytes = typeof key === 'object' ? key : Buffer.from(String(key));
        return (hash(bytes) & 0x7fffffff) % partitionMetadata.length;
      }
      const turn = turns.get(topic) ?? nodeRandom.below(maxStart);
      turns.set(topic, turn + 1);
      const available = partitionMetadata.filter(({ leader }) => leader >= 0);
      const candidates = available.length > 0 ? available : partitionMetadata;
      return candidates[turn % candidates.length]?.partitionId ?? 0;
    };
  };

const DefaultPartitioner = partitionerWith(murmur2);

/** The built-in partitioners. */
export const Partitioners: {
  /** Compatible with Kafka's Java client. */
  DefaultPartitioner: KeyPartitioner;
  /** Compatible with kafkajs 1. */
  LegacyPartitioner: ICustomPartitioner;
  /** @deprecated the same as `DefaultPartitioner` */
  JavaCompatiblePartitioner: KeyPartitioner;
} = {
  DefaultPartitioner,
  LegacyPartitioner: partitionerWith(legacyMurmur2),
  JavaCompatiblePartitioner: DefaultPartitioner,
};
