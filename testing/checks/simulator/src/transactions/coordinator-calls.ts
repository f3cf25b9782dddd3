import type { KafkaClient } from '../kafka/kafka-client.ts';
import { failureOf } from './transaction-errors.ts';

/** Whose coordinator it is: of a transactional id (1) or of a group (0). */
interface CoordinatorKey {
  readonly key: string;
  readonly keyType: 0 | 1;
}

/** Requests to the coordinator of a transactional id or a group. Each is repeated, also at another broker, until it succeeds or cannot. */
export class CoordinatorCalls {
  readonly #client: KafkaClient;
  readonly #key: CoordinatorKey;
  #broker: number | undefined;

  constructor(client: KafkaClient, key: CoordinatorKey) {
    this.#client = client;
    this.#key = key;
  }

  /** @throws TransactionFailed, ProducerEnded */
  async ask<T extends { readonly error: string }>(
    call: (broker: number) => Promise<T>,
    request: 'end' | 'other' = 'other',
  ): Promise<T> {
    const client = this.#client;
    for (;;) {
      this.#broker ??= await client.findCoordinator(this.#key);
      const broker = this.#broker;
      const response = broker === undefined ? undefined : await client.attempt(() => call(broker));
      if (response?.error === 'NONE') return response;
      const failure = response && failureOf(response.error, request);
      if (failure !== undefined) throw failure;
      // A coordinator that is busy with the previous transaction stays the one to ask.
      if (response?.error !== 'CONCURRENT_TRANSACTIONS') this.#broker = undefined;
      await client.backOff();
    }
  }
}
