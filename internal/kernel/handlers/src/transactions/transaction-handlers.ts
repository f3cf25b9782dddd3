import type { PeerHandler } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { addOffsetsToTxnHandler } from './add-offsets.ts';
import { addPartitionsForBroker, addPartitionsToTxnHandler } from './add-partitions.ts';
import { describeTransactionsHandler, listTransactionsHandler } from './describe-transactions.ts';
import { endTxnHandler } from './end-transaction.ts';
import { initProducerIdHandler } from './init-producer-id.ts';
import { writeMarkersOfBroker, writeTxnMarkersHandler } from './write-markers.ts';

/** Handlers of the APIs for producer ids and transactions. */
export function transactionHandlers(services: BrokerServices): readonly Handler[] {
  return [
    initProducerIdHandler(services),
    addPartitionsToTxnHandler(services),
    addOffsetsToTxnHandler(services),
    endTxnHandler(services),
    writeTxnMarkersHandler(services),
    describeTransactionsHandler(services),
    listTransactionsHandler(services),
  ] as unknown as readonly Handler[];
}

/** Handlers for the verification requests and markers of other brokers, which need no authorization. */
export function transactionPeerHandlers(
  services: Pick<BrokerServices, 'clock' | 'transactions' | 'partitionMarkers'>,
): readonly PeerHandler[] {
  const addPartitions: PeerHandler<typeof apis.addPartitionsToTxn> = {
    api: apis.addPartitionsToTxn,
    handle: (_from, request, signal) => addPartitionsForBroker(services, request, signal),
  };
  const markers: PeerHandler<typeof apis.writeTxnMarkers> = {
    api: apis.writeTxnMarkers,
    handle: (_from, request) => writeMarkersOfBroker(services, request),
  };
  return [addPartitions, markers] as unknown as readonly PeerHandler[];
}
