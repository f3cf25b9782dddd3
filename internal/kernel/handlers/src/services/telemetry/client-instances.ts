import type { ClientFacts, Subscription } from './subscriptions.ts';

/** Reasons to refuse a telemetry request, by Kafka's names. */
export type TelemetryError =
  | 'THROTTLING_QUOTA_EXCEEDED'
  | 'UNKNOWN_SUBSCRIPTION_ID'
  | 'UNSUPPORTED_COMPRESSION_TYPE'
  | 'TELEMETRY_TOO_LARGE'
  | 'INVALID_REQUEST'
  | 'INVALID_RECORD';

interface ClientInstance {
  readonly subscription: Subscription;
  /** The cluster's subscriptions from which its own one was computed. Weak, because a silent client stays until the next request. */
  readonly source: WeakRef<object>;
  lastGetMs: number;
  lastPushMs: number;
  /** The error of the client's last push. */
  lastError: TelemetryError | undefined;
  hasTerminated: boolean;
}

/** Maximum number of tracked clients. The least recently active is evicted and must request its subscription again. */
const maxInstances = 16_384;

/**
 * Rate-limits subscription requests and pushes as Apache Kafka 4.4 does: once per interval. Exempt are the first push
 * after a subscription, the request after a push that was refused for its subscription or compression, and the last
 * push of a client that shuts down.
 */
export class ClientInstances {
  readonly #instances = new Map<string, ClientInstance>();
  readonly #subscribe: (client: ClientFacts) => Subscription;

  /** @param subscribe - computes the subscription of a client */
  constructor(subscribe: (client: ClientFacts) => Subscription) {
    this.#subscribe = subscribe;
  }

  /**
   * Handles a client's request for its subscription.
   *
   * @param source - the cluster's subscriptions; after a change the client's state is computed again
   */
  ask(client: ClientFacts, source: object, nowMs: number): Subscription | TelemetryError {
    const instance = this.#find(client, source, nowMs);
    const isDue = nowMs - Math.max(instance.lastGetMs, instance.lastPushMs) >= instance.subscription.pushIntervalMs;
    if (isDue) instance.lastGetMs = nowMs;
    const mayAskAgain =
      instance.lastError === 'UNKNOWN_SUBSCRIPTION_ID' || instance.lastError === 'UNSUPPORTED_COMPRESSION_TYPE';
    return isDue || mayAskAgain ? instance.subscription : 'THROTTLING_QUOTA_EXCEEDED';
  }

  /**
   * Handles a push of metrics.
   *
   * @param problem - the error of the push itself, if it has one
   */
  push(
    client: ClientFacts,
    source: object,
    push: {
      readonly subscriptionId: number;
      readonly terminating: boolean;
      readonly problem?: TelemetryError | undefined;
    },
    nowMs: number,
  ): Subscription | TelemetryError {
    const instance = this.#find(client, source, nowMs);
    const error = pushError(instance, push, nowMs);
    instance.lastError = error;
    return error ?? instance.subscription;
  }

  #find(client: ClientFacts, source: object, nowMs: number): ClientInstance {
    const id = client.client_instance_id;
    const known = this.#instances.get(id);
    const instance =
      known?.source.deref() === source && known !== undefined
        ? known
        : {
            subscription: this.#subscribe(client),
            source: new WeakRef(source),
            lastGetMs: Number.NEGATIVE_INFINITY,
            lastPushMs: Number.NEGATIVE_INFINITY,
            lastError: undefined,
            hasTerminated: false,
          };
    // Least recently active first.
    this.#instances.delete(id);
    for (const [other, oldest] of this.#instances) {
      if (this.#instances.size < maxInstances && !isGone(oldest, nowMs)) break;
      this.#instances.delete(other);
    }
    this.#instances.set(id, instance);
    return instance;
  }
}

/** Whether a client has missed three pushes, and was silent for at least a minute. */
function isGone({ lastGetMs, lastPushMs, subscription }: ClientInstance, nowMs: number): boolean {
  return nowMs - Math.max(lastGetMs, lastPushMs) > Math.max(60_000, 3 * subscription.pushIntervalMs);
}

function pushError(
  instance: ClientInstance,
  { subscriptionId, terminating, problem }: Parameters<ClientInstances['push']>[2],
  nowMs: number,
): TelemetryError | undefined {
  if (instance.hasTerminated) return 'INVALID_REQUEST';
  const isDue =
    instance.lastGetMs > instance.lastPushMs || nowMs - instance.lastPushMs >= instance.subscription.pushIntervalMs;
  if (isDue) instance.lastPushMs = nowMs;
  else if (!terminating) return 'THROTTLING_QUOTA_EXCEEDED';
  instance.hasTerminated = terminating;
  if (subscriptionId !== instance.subscription.id) return 'UNKNOWN_SUBSCRIPTION_ID';
  return problem;
}
