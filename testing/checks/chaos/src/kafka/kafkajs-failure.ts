import kafkajs from 'kafkajs';

/**
 * The broker's error that ended a client of kafkajs; undefined where the client ended for reasons of its own, as it does at times when connections end
 * at the wrong moment. Applications make a new one then, and so do clients here.
 */
export function refusalIn(thrown: unknown): string | undefined {
  for (let error = thrown; error instanceof Error; error = error.cause) {
    if (error instanceof kafkajs.KafkaJSProtocolError && !error.retriable) return `${error.type}: ${error.message}`;
  }
  return undefined;
}
