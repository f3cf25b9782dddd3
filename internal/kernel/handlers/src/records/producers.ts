import { apis, type DescribeProducersResponseInput, errorCode } from '@streambus/kafka';
import { lookupError } from '@streambus/partitions';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'store' | 'partitions'>;

type DescribedPartition = DescribeProducersResponseInput['topics'][number]['partitions'][number];

/** Describes the idempotent producers with state in partitions (KIP-664). Followers respond too, so that replicas can be compared. */
export function describeProducersHandler(services: Services): Handler<typeof apis.describeProducers> {
  return {
    api: apis.describeProducers,
    handle: (request, context) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ name, partitionIndexes }) => {
        const isAllowed = services.authorizer.allows(context, 'read', 'topic', name);
        const describe = (index: number) =>
          isAllowed ? describePartition(services, name, index) : refusedPartition(index);
        return { name, partitions: partitionIndexes.map(describe) };
      }),
    }),
  };
}

function refusedPartition(partitionIndex: number): DescribedPartition {
  const errorMessage = 'this user may not read the topic';
  return { partitionIndex, errorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'), errorMessage, activeProducers: [] };
}

function describePartition(services: Services, topic: string, partitionIndex: number): DescribedPartition {
  const lookup = services.partitions.lookup(topic, partitionIndex);
  if (lookup.kind !== 'leading' && lookup.kind !== 'following') {
    const error = errorCode(lookupError(services, lookup, topic, partitionIndex));
    return { partitionIndex, errorCode: error, activeProducers: [] };
  }
  const activeProducers = Array.from(lookup.partition.producers, (producer) => ({
    producerId: producer.producerId,
    producerEpoch: producer.epoch,
    lastSequence: producer.batches.at(-1)?.lastSequence ?? -1,
    lastTimestamp: producer.lastTimestampMs,
    coordinatorEpoch: producer.coordinatorEpoch,
    currentTxnStartOffset: producer.openSinceOffset ?? -1,
  }));
  return { partitionIndex, errorCode: errorCode('NONE'), activeProducers };
}
