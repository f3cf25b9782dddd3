import { type Compression, type CompressionType, compressionTypes } from '@streambus/kafka';
import type { ConfigValues } from '@streambus/metadata';
import type { MetricFamily } from '@streambus/runtime';
import { type Clock, createTurns, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { ClientInstances, type TelemetryError } from './client-instances.ts';
import { ClientSeries } from './client-series.ts';
import { type ClientFacts, type Subscription, subscriptionOf, wants } from './subscriptions.ts';

/** Bytes of one push as received; Kafka's default of `telemetry.max.bytes`. */
export const telemetryMaxBytes = 1_048_576;
/** Bytes of one push, decompressed. */
const maxDecompressedBytes = 2 * telemetryMaxBytes;
/** Values in one push. */
const maxPointsPerPush = 2000;
/** Longest time that a push may hold the event loop. */
const turnMs = 5;
/** A client that has missed this many pushes is dropped. */
const missedPushes = 3;

export interface Push {
  readonly subscriptionId: number;
  readonly terminating: boolean;
  /** One of {@link compressionTypes}, by its number. */
  readonly compressionType: number;
  readonly metrics: Uint8Array;
}

/** Settings of client metrics subscriptions, by the name of the subscription. */
type Subscriptions = Iterable<readonly [string, ConfigValues]> & { readonly size: number };

export interface ClientTelemetryDependencies {
  /** The cluster's subscriptions; the same object until they change. */
  subscriptions(): Subscriptions;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly compression: Compression;
}

/** Tells clients which metrics to push, and exposes what they push (KIP-714). */
export class ClientTelemetry {
  readonly #dependencies: ClientTelemetryDependencies;
  readonly #series = new ClientSeries();
  readonly #instances: ClientInstances;

  constructor(dependencies: ClientTelemetryDependencies) {
    this.#dependencies = dependencies;
    const { logger } = dependencies;
    this.#instances = new ClientInstances((client) =>
      subscriptionOf(dependencies.subscriptions(), client, (pattern) =>
        logger.warn(
          { code: 'SB_METRICS_PATTERN', pattern },
          'a client metrics subscription matches no client: its pattern takes too long to evaluate',
        ),
      ),
    );
  }

  /** Whether there is any subscription. */
  get isWanted(): boolean {
    return this.#dependencies.subscriptions().size > 0;
  }

  /** Returns a client's subscription, or an error if it asks too often. */
  ask(client: ClientFacts): Subscription | TelemetryError {
    const { clock, subscriptions } = this.#dependencies;
    return this.#instances.ask(client, subscriptions(), clock.monotonicMs());
  }

  /** Stores pushed metrics. @returns the error, if they are refused */
  async push(client: ClientFacts, push: Push): Promise<TelemetryError | undefined> {
    const { clock, subscriptions } = this.#dependencies;
    const type = compressionTypes[push.compressionType];
    const problem =
      type === undefined
        ? 'UNSUPPORTED_COMPRESSION_TYPE'
        : push.metrics.length > telemetryMaxBytes
          ? 'TELEMETRY_TOO_LARGE'
          : undefined;
    const response = this.#instances.push(client, subscriptions(), { ...push, problem }, clock.monotonicMs());
    if (typeof response === 'string') return response;
    if (type === undefined) return undefined;
    return this.#recordMetrics(client, response, type, push.metrics);
  }

  /** All metrics, for the exposition. */
  families(): readonly MetricFamily[] {
    this.#series.expire(this.#dependencies.clock.monotonicMs());
    return this.#series.families();
  }

  async #recordMetrics(
    client: ClientFacts,
    subscription: Subscription,
    type: CompressionType,
    metrics: Uint8Array,
  ): Promise<TelemetryError | undefined> {
    const { clock, logger, compression } = this.#dependencies;
    try {
      const codec = await compression.load(type);
      const bytes = codec.decompress(metrics, maxDecompressedBytes);
      // Metrics from a client without a subscription are accepted and discarded.
      if (subscription.metrics.length === 0) return undefined;
      const lifetimeMs = missedPushes * subscription.pushIntervalMs;
      const { readMetrics } = await import('./otlp-metrics.ts');
      const turns = createTurns(clock, turnMs, 8);
      let count = 0;
      for (const point of readMetrics(bytes)) {
        count += 1;
        if (count > maxPointsPerPush) break;
        if (wants(subscription, point.name)) this.#series.add(client, point, lifetimeMs, clock.monotonicMs());
        if (turns.isOver()) await turns.next();
      }
      return undefined;
    } catch (thrown) {
      // protobufjs throws RangeError for a truncated message.
      if (!(thrown instanceof RangeError)) reportIfProgrammingError(thrown);
      const { client_id: clientId, client_source_address: host } = client;
      const reason = toError(thrown).message;
      logger.warn({ client: host, clientId, reason }, 'cannot read metrics pushed by a client');
      return 'INVALID_RECORD';
    }
  }
}
