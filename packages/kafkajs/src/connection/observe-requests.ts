import type { RequestObserver } from '@streambus/client/parts';
import { type Clock, NetworkError } from '@streambus/runtime';
import type { Emitter } from '../events/emitter.ts';

/** The names of the request events. */
export interface RequestEvents {
  readonly REQUEST: string;
  readonly REQUEST_TIMEOUT: string;
  readonly REQUEST_QUEUE_SIZE: string;
}

/** The context for emitting request events. */
export interface RequestContext {
  readonly clock: Clock;
  readonly emitter: Emitter;
  readonly events: RequestEvents;
  readonly clientId: string;
  /** Called when a request is sent, and again with its duration when the response arrives. */
  onRequest(apiName: string, durationMs?: number): void;
  onTimeout(): void;
}

/** Emits the request events of one connection. */
export function observeRequests(broker: string, context: RequestContext): RequestObserver {
  const { clock, emitter, events, clientId, onRequest, onTimeout } = context;
  let queueSize = 0;
  return ({ key: apiKey, name: apiName }, apiVersion, correlationId) => {
    const sentAt = clock.wallTimeMs();
    const request = { apiKey, apiName, apiVersion, correlationId, broker, clientId };
    const sent = { ...request, createdAt: sentAt, sentAt, pendingDuration: 0 };
    emitter.emit(events.REQUEST_QUEUE_SIZE, { broker, clientId, queueSize: ++queueSize });
    onRequest(apiName);
    return (outcome) => {
      emitter.emit(events.REQUEST_QUEUE_SIZE, { broker, clientId, queueSize: --queueSize });
      if (typeof outcome === 'number') {
        const duration = clock.wallTimeMs() - sentAt;
        emitter.emit(events.REQUEST, { ...sent, duration, size: outcome });
        onRequest(apiName, duration);
      } else if (outcome instanceof NetworkError && outcome.code === 'NETWORK_TIMEOUT') {
        emitter.emit(events.REQUEST_TIMEOUT, sent);
        onTimeout();
      }
    };
  };
}
