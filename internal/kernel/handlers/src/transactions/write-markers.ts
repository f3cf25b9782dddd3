import type { DecisionMarker } from '@streambus/coordinator';
import {
  apis,
  type ErrorName,
  errorCode,
  type WriteTxnMarkersRequest,
  type WriteTxnMarkersResponseInput,
} from '@streambus/kafka';
import { clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import { mapElements } from '../responses/map-elements.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'clock' | 'partitionMarkers'>;

/** Time for the markers of an operator to be replicated. */
const operatorTimeoutMs = 5_000;

/**
 * A partition with slow replicas delays the markers of other transactions in the same request by at most this long. The
 * coordinator then retries that partition separately.
 */
const brokerTimeoutMs = 100;

/** Ends transactions in partitions of this broker, for operators. */
export function writeTxnMarkersHandler(
  services: Services & Pick<BrokerServices, 'authorizer'>,
): Handler<typeof apis.writeTxnMarkers> {
  return {
    api: apis.writeTxnMarkers,
    async handle(request, context) {
      const mayWrite = (['clusterAction', 'alter'] as const).some((operation) =>
        services.authorizer.allows(context, operation, 'cluster', clusterResource),
      );
      if (mayWrite) return writeWithin(services, request, { timeoutMs: operatorTimeoutMs, isFromOperator: true });
      return { markers: await resultsOf(services, request, async () => 'CLUSTER_AUTHORIZATION_FAILED') };
    },
  };
}

/** Ends transactions in partitions of this broker, for the coordinator on another one. */
export function writeMarkersOfBroker(
  services: Services,
  request: WriteTxnMarkersRequest,
): Promise<WriteTxnMarkersResponseInput> {
  return writeWithin(services, request, { timeoutMs: brokerTimeoutMs, isFromOperator: false });
}

async function writeWithin(
  { clock, partitionMarkers }: Services,
  request: WriteTxnMarkersRequest,
  { timeoutMs, isFromOperator }: { readonly timeoutMs: number; readonly isFromOperator: boolean },
): Promise<WriteTxnMarkersResponseInput> {
  const late = Promise.withResolvers<ErrorName>();
  let isLate = false;
  const timer = clock.setTimer(timeoutMs, () => {
    isLate = true;
    late.resolve('REQUEST_TIMED_OUT');
  });
  const markers = await resultsOf({ clock }, request, (marker, topic, partitionIndex) =>
    isLate
      ? late.promise
      : partitionMarkers.write(
          isFromOperator ? { ...marker, decidedMs: -1 } : marker,
          { topic, partitionIndex },
          { timeout: late.promise, isFromOperator },
        ),
  );
  timer.cancel();
  return { markers };
}

async function resultsOf(
  { clock }: Pick<Services, 'clock'>,
  { markers }: WriteTxnMarkersRequest,
  errorOf: (marker: DecisionMarker, topic: string, partition: number) => Promise<ErrorName>,
): Promise<WriteTxnMarkersResponseInput['markers'][number][]> {
  const writes = markers.flatMap(({ transactionResult: committed, topics, ...rest }) => {
    const marker = { ...rest, committed };
    return topics.flatMap(({ name, partitionIndexes }) =>
      partitionIndexes.map((index) => [marker, name, index] as const),
    );
  });
  const errors = await mapElements(clock, writes, (write) => errorOf(...write));
  let at = 0;
  return markers.map(({ producerId, topics }) => ({
    producerId,
    topics: topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({
        partitionIndex,
        errorCode: errorCode(errors[at++] as ErrorName),
      })),
    })),
  }));
}
