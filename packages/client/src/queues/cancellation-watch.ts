import { Backoff, delay, fallbackTo, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import { callQueue } from '../admin/operations/queues.ts';
import type { AdminTransport } from '../admin/operations/transport.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { queueWatchMs } from '../connection/broker-connection.ts';
import type { Delivery, DeliverySource } from '../consumer/share/delivery.ts';
import { maxTimerMs } from '../support/max-timer.ts';
import { onAbort } from '../support/options/on-abort.ts';
import { JobCancelledError } from './job-cancelled-error.ts';

/** Jobs that take less time than this cause no requests. */
const checkMs = 250;
const retryBounds = { minMs: 50, maxMs: 1000 };

/**
 * Tells running handlers that their jobs were cancelled. A busy worker has no open fetch, and renews its leases only
 * every few seconds, so it keeps a long poll open at each partition of which it runs a slow job.
 */
export class CancellationWatch {
  readonly #link: ClusterLink;
  readonly #running: ReadonlySet<Delivery>;
  readonly #ended: AbortSignal;
  /** The offsets of the cancelled jobs in each watched partition. */
  readonly #cancelled = new Map<DeliverySource, ReadonlySet<number>>();
  #timer: Timer | undefined;

  /** @param ended - aborted when the worker no longer waits for any handler */
  constructor(link: ClusterLink, running: ReadonlySet<Delivery>, ended: AbortSignal) {
    this.#link = link;
    this.#running = running;
    this.#ended = ended;
    onAbort(ended, () => this.#timer?.cancel());
  }

  /** Checks the running jobs from now on, until none is left. */
  start(): void {
    if (this.#timer !== undefined || this.#ended.aborted) return;
    this.#timer = this.#link.ports.clock.setTimer(checkMs, () => {
      this.#timer = undefined;
      // A job may have been cancelled while it was prefetched.
      this.#abortCancelled();
      for (const from of this.#partitionsToWatch()) if (!this.#cancelled.has(from)) void this.#watch(from);
      if (this.#running.size > 0) this.start();
    });
  }

  #partitionsToWatch(): ReadonlySet<DeliverySource> {
    const { view, ports } = this.#link;
    const slowFromMs = ports.clock.monotonicMs() - checkMs;
    const partitions = new Set<DeliverySource>();
    for (const { from, takenAtMs, cancellation } of this.#running) {
      if (takenAtMs > slowFromMs || cancellation !== undefined) continue;
      const topic = view.topic(from.topic);
      // Offsets start over in a queue that is deleted and created again.
      if (topic?.id === from.topicId && (topic.hasJobControl || from.leader.hasJobControl)) partitions.add(from);
    }
    return partitions;
  }

  #abortCancelled(): void {
    for (const delivery of this.#running)
      if (delivery.cancellation === undefined && this.#cancelled.get(delivery.from)?.has(delivery.offset))
        delivery.cancel(new JobCancelledError());
  }

  async #watch(from: DeliverySource): Promise<void> {
    const link = this.#link;
    const { topic, partition } = from;
    // A broker handles the requests of a connection in turn.
    const connectionId = link.reserveConnection('fetch');
    const stopListening = onAbort(this.#ended, () => link.releaseConnection(connectionId));
    const isMoved = (address: string): boolean => link.view.isLedElsewhere(from, address);
    const timeoutMs = Math.min(queueWatchMs + link.settings.requestTimeoutMs, maxTimerMs);
    const transport: AdminTransport = {
      call: (target, api, request, limits) =>
        link.call(target, api, request, { ...limits, connectionId, isMoved, timeoutMs }),
    };
    const backoff = new Backoff(retryBounds, link.ports.random);
    this.#cancelled.set(from, new Set());
    while (!this.#ended.aborted && this.#partitionsToWatch().has(from)) {
      const leader = link.view.topic(topic)?.partitions[partition]?.leader ?? -1;
      const aborted = [...(this.#cancelled.get(from) ?? [])];
      try {
        const response = await callQueue(transport, { topic, partition, leader, hasJobControl: true }, 'watch', {
          aborted,
        });
        this.#cancelled.set(from, new Set(response.aborted));
        this.#abortCancelled();
        backoff.reset();
      } catch (thrown) {
        // The worker's session reports outages.
        reportIfProgrammingError(thrown);
        if (!this.#ended.aborted) link.refresh().catch(fallbackTo(undefined));
        await delay(link.ports.clock, backoff.next(), this.#ended).catch(fallbackTo(undefined));
      }
    }
    this.#cancelled.delete(from);
    stopListening();
    link.releaseConnection(connectionId);
  }
}
