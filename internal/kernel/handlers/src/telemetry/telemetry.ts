import { apis, errorCode, type GetTelemetrySubscriptionsResponseInput } from '@streambus/kafka';
import { randomUuid } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { type ClientFacts, telemetryMaxBytes } from '../services/telemetry/index.ts';

type Services = Pick<BrokerServices, 'random' | 'telemetry'>;

const noId = '00000000-0000-0000-0000-000000000000';

/** Zstandard, lz4, gzip, snappy, in the order of preference. */
const acceptedCompressionTypes = [4, 3, 1, 2];

/** Tells a client which metrics to push, and assigns it an id if it has none. */
export function getTelemetrySubscriptionsHandler({
  telemetry,
  random,
}: Services): Handler<typeof apis.getTelemetrySubscriptions> {
  return {
    api: apis.getTelemetrySubscriptions,
    handle({ clientInstanceId }, context): GetTelemetrySubscriptionsResponseInput {
      const id = clientInstanceId === noId ? randomUuid(random) : clientInstanceId;
      const subscription = telemetry.ask(factsOf(id, context));
      if (typeof subscription === 'string') return refusal(errorCode(subscription));
      return {
        throttleTimeMs: 0,
        errorCode: errorCode('NONE'),
        clientInstanceId: id,
        subscriptionId: subscription.id,
        pushIntervalMs: subscription.pushIntervalMs,
        acceptedCompressionTypes,
        telemetryMaxBytes,
        deltaTemporality: true,
        requestedMetrics: subscription.metrics,
      };
    },
  };
}

/** Receives metrics of a client. */
export function pushTelemetryHandler({ telemetry }: Services): Handler<typeof apis.pushTelemetry> {
  return {
    api: apis.pushTelemetry,
    async handle(request, context) {
      const { clientInstanceId: id } = request;
      const error = id === noId ? 'INVALID_REQUEST' : await telemetry.push(factsOf(id, context), request);
      return { throttleTimeMs: 0, errorCode: errorCode(error ?? 'NONE') };
    },
  };
}

function refusal(code: number): GetTelemetrySubscriptionsResponseInput {
  return {
    throttleTimeMs: 0,
    errorCode: code,
    clientInstanceId: noId,
    subscriptionId: 0,
    acceptedCompressionTypes: [],
    pushIntervalMs: 0,
    telemetryMaxBytes: 0,
    deltaTemporality: false,
    requestedMetrics: [],
  };
}

function factsOf(clientInstanceId: string, { clientId, software, remoteAddress }: RequestContext): ClientFacts {
  return {
    client_instance_id: clientInstanceId,
    client_id: clientId,
    client_software_name: software.name,
    client_software_version: software.version,
    client_source_address: remoteAddress.host,
    client_source_port: String(remoteAddress.port),
  };
}
