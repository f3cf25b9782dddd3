import { compareListeners, type ListenerDifference } from '@streambus/broker-api';
import { type BrokerEndpoint, idForOutside, type MetadataState, type MetadataStore } from '@streambus/metadata';
import type { Logger } from '@streambus/runtime';

/** The names of the endpoints that come from `listeners`, which are in upper case. */
export function listenerNames(endpoints: readonly BrokerEndpoint[]): readonly string[] {
  return endpoints.flatMap(({ listener }) => (listener === listener.toUpperCase() ? listener : []));
}

/** Compares the listeners of the running brokers. */
export function listenerDifference({ brokers }: Pick<MetadataState, 'brokers'>): ListenerDifference | undefined {
  const running = [...brokers.values()].filter(({ status }) => status !== 'fenced');
  return compareListeners(
    running.map(({ brokerId, endpoints }) => ({
      brokerId: idForOutside(brokerId),
      listeners: listenerNames(endpoints),
    })),
  );
}

/** Warns once of each difference between the brokers' listeners. @returns a function that stops it */
export function warnOfListeners(store: Pick<MetadataStore, 'subscribe'>, logger: Logger): () => void {
  let logged: string | undefined;
  return store.subscribe(({ brokersChanged, brokersRemoved }, state) => {
    if (brokersChanged.length + brokersRemoved.length === 0) return;
    const why = listenerDifference(state)?.message;
    if (why !== undefined && why !== logged)
      logger.warn({ code: 'SB_LISTENERS_DIFFER', why }, 'the brokers have different listeners');
    logged = why;
  });
}
