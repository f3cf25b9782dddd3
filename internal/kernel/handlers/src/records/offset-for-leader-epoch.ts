import {
  apis,
  type ErrorName,
  errorCode,
  type OffsetForLeaderEpochRequest,
  type OffsetForLeaderEpochResponseInput,
} from '@streambus/kafka';
import { leaderEpochError, lookupError } from '@streambus/partitions';
import { clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'store' | 'partitions'>;

type PartitionInput = OffsetForLeaderEpochResponseInput['topics'][number]['partitions'][number];
type PartitionRequest = OffsetForLeaderEpochRequest['topics'][number]['partitions'][number];

/** Returns the end offset of a leader epoch, by which a consumer detects that the log was truncated (KIP-320). */
export function offsetForLeaderEpochHandler(services: Services): Handler<typeof apis.offsetForLeaderEpoch> {
  return {
    api: apis.offsetForLeaderEpoch,
    handle(request, context) {
      const { authorizer } = services;
      // Kafka's brokers send this request too.
      const seesAll = authorizer.allows(context, 'clusterAction', 'cluster', clusterResource);
      return {
        topics: request.topics.map(({ topic, partitions }) => {
          const isVisible = seesAll || authorizer.allows(context, 'describe', 'topic', topic);
          return {
            topic,
            partitions: partitions.map((partition) =>
              isVisible
                ? endOffset(services, topic, partition)
                : makeResponse(partition.partition, 'TOPIC_AUTHORIZATION_FAILED'),
            ),
          };
        }),
      };
    },
  };
}

function endOffset(services: Services, topic: string, request: PartitionRequest): PartitionInput {
  const { partition } = request;
  const lookup = services.partitions.lookup(topic, partition);
  if (lookup.kind !== 'leading') return makeResponse(partition, lookupError(services, lookup, topic, partition));
  const epochError = leaderEpochError(request.currentLeaderEpoch, lookup.partition.leaderEpoch);
  if (epochError !== 'NONE') return makeResponse(partition, epochError);
  const end = lookup.partition.epochEndOffset(request.leaderEpoch);
  return { ...makeResponse(partition, 'NONE'), leaderEpoch: end?.epoch ?? -1, endOffset: end?.endOffset ?? -1 };
}

function makeResponse(partition: number, error: ErrorName): PartitionInput {
  return { partition, errorCode: errorCode(error) };
}
