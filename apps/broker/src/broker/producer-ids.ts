import { crc32 } from 'node:zlib';
import type { ProducerIdBlockSource } from '@streambus/coordinator';
import type { MetadataStore } from '@streambus/metadata';

const blockLength = 1000;

/** Apache Kafka and earlier versions count from 0, and never get this far. */
const counterRange = 2 ** 40;

/** Spreads the first ids of clusters over 2^51 values, so that every id is a safe integer. */
const clusterSpacing = 2 ** 19;

export interface ProducerIdOwner {
  readonly clusterId: string;
  readonly brokerId: number;
}

/**
 * Allocates blocks of producer ids from a range that depends on the cluster id. A producer keeps its id when a restored cluster or a mirror
 * takes over the address of its cluster. If a new producer got the same id, the records of one would be dropped as duplicates of the other's.
 */
export function producerIdBlocks(
  store: Pick<MetadataStore, 'allocateProducerIds'>,
  session: { readonly incarnation: string },
  { clusterId, brokerId }: ProducerIdOwner,
): ProducerIdBlockSource {
  const firstOfCluster = counterRange + crc32(clusterId) * clusterSpacing;
  return {
    async allocateBlock() {
      const block = await store.allocateProducerIds({ brokerId, count: blockLength, incarnation: session.incarnation });
      // A restore continues the counter after the highest id that was saved.
      return { firstProducerId: firstOfCluster + (block.firstProducerId % counterRange), length: block.count };
    },
  };
}
