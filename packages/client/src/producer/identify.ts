import { apis } from '@streambus/kafka';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { protocolError } from '../support/errors/protocol-error.ts';
import type { ProducerIdentity } from './core/partition-queue.ts';

/** Gets a producer id, with which brokers deduplicate retried batches. @throws ClientError */
export function requestProducerId(link: ClusterLink): Promise<ProducerIdentity> {
  return link.retry('get a producer id', async () => {
    const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
    const { errorCode, producerId, producerEpoch } = await link.callAnyBroker(apis.initProducerId, request);
    if (errorCode !== 0) throw protocolError('cannot get a producer id', errorCode);
    return { producerId, producerEpoch };
  });
}
