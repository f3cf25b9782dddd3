import { callPeer, type PeerHandler } from '@streambus/broker-api';
import { apis, type ErrorName, errorCode, errorName, zeroUuid } from '@streambus/kafka';
import { lookupError, partitionErrorName } from '@streambus/partitions';
import { PartitionError } from '@streambus/replication';
import { rethrowProgrammingError } from '@streambus/runtime';
import type { BrokerAppendHooks } from '../../records/produce-hooks.ts';
import type { BrokerServices } from '../../services/services.ts';

const produce = { api: apis.produce, version: 9 };
/** Names topics by id. */
const produceById = { api: apis.produce, version: 13 };

/** How long the in-sync replicas may take. */
const timeoutMs = 5000;

type Services = Pick<BrokerServices, 'partitions' | 'store'> & { readonly hooks: BrokerAppendHooks };

/**
 * Appends a batch to a partition that this broker or another one leads. Resolves with `NONE` when all in-sync replicas
 * have it.
 *
 * @param topicId - refuses another topic with the same name. Brokers support this from the metadata level that
 *   introduced delayed records
 */
export async function appendBatch(
  services: Services & Pick<BrokerServices, 'peers'>,
  topic: string,
  index: number,
  batch: Uint8Array,
  signal: AbortSignal,
  topicId?: string,
): Promise<ErrorName> {
  const { store, partitions, peers } = services;
  const leader = store.state.topics.get(topic)?.partitions[index]?.leader;
  if (leader === undefined) return 'LEADER_NOT_AVAILABLE';
  if (partitions.lookup(topic, index).kind === 'leading') return appendHere(services, topic, index, batch);
  const partitionData = [{ index, records: [batch] }];
  const topicData = [topicId === undefined ? { name: topic, partitionData } : { topicId, partitionData }];
  try {
    const response = await callPeer(
      peers,
      leader,
      topicId === undefined ? produce : produceById,
      { acks: -1, timeoutMs, topicData },
      signal,
    );
    return errorName(response.responses[0]?.partitionResponses[0]?.errorCode ?? errorCode('UNKNOWN_SERVER_ERROR'));
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return 'NETWORK_EXCEPTION';
  }
}

async function appendHere(services: Services, topic: string, index: number, batch: Uint8Array): Promise<ErrorName> {
  const lookup = services.partitions.lookup(topic, index);
  if (lookup.kind !== 'leading') return lookupError(services, lookup, topic, index);
  try {
    const inspected = await lookup.partition.inspect(batch, { anyTimestamp: true });
    if (inspected.kind === 'refused') return inspected.code;
    const refusal = await services.hooks.admitFromBroker(lookup.partition, inspected);
    if (refusal !== undefined) return refusal;
    const result = lookup.partition.append(inspected, { acks: 'all' });
    if (result.kind === 'refused') return result.code;
    await lookup.partition.whenAcknowledged(result.endOffset, { timeoutMs });
    return 'NONE';
  } catch (thrown) {
    if (thrown instanceof PartitionError) return partitionErrorName(thrown);
    throw thrown;
  }
}

/** Appends batches that another broker sends to a partition that this one leads. */
export function produceForBroker(services: Services): PeerHandler<typeof apis.produce> {
  return {
    api: apis.produce,
    async handle(_from, { topicData }) {
      const { topicNamesById } = services.store.state;
      const responses = topicData.map(async ({ name, topicId, partitionData }) => {
        const topic = topicId === zeroUuid ? name : topicNamesById.get(topicId);
        const partitionResponses = partitionData.map(async ({ index, records }) => {
          // The request buffer is reused once the response is sent.
          const error =
            records === null ? 'INVALID_RECORD' : await appendIfKnown(services, topic, index, new Uint8Array(records));
          return { index, errorCode: errorCode(error), baseOffset: -1 };
        });
        return { name, topicId, partitionResponses: await Promise.all(partitionResponses) };
      });
      return { responses: await Promise.all(responses) };
    },
  };
}

async function appendIfKnown(
  services: Services,
  topic: string | undefined,
  index: number,
  batch: Uint8Array,
): Promise<ErrorName> {
  return topic === undefined ? 'UNKNOWN_TOPIC_ID' : appendHere(services, topic, index, batch);
}
