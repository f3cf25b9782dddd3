import type { Clock } from '@streambus/runtime';
import { Outage } from '../../cluster/outage.ts';
import type { ClientPorts } from '../../connection/ports.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { messageOf } from '../../support/options/callbacks.ts';
import { acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery, SharedPartition } from './delivery.ts';
import { ShareError } from './share-error.ts';
import type { ShareRecord } from './share-record.ts';

/** A failover takes less time than this, and is not worth reporting. */
const reportAfterMs = 5000;
/** A message names this many records. */
const maxNamed = 10;
const maxRemembered = 1000;

/** Decides which errors the application sees: each problem once, and none that is only transient. */
export class ErrorReports {
  readonly outage: Outage;
  readonly #clock: Clock;
  readonly #report: (error: ShareError) => void;
  readonly #nameOf: (record: Delivery) => string;
  /** The messages that were reported during this outage. */
  readonly #reported = new Set<string>();
  readonly #unconfirmed: { readonly record: Delivery; readonly error: ShareError }[] = [];
  #wasReached = false;
  /** The group archives a record after this many deliveries. Undefined if unknown. */
  maxDeliveries: number | undefined;

  /** @param idOf - for a queue */
  constructor(
    ports: Pick<ClientPorts, 'clock' | 'logger'>,
    report: (error: ShareError) => void,
    idOf?: (job: Delivery) => string,
  ) {
    this.#nameOf = idOf === undefined ? nameOf : (job) => `the job ${idOf(job)} of ${job.topic}`;
    this.outage = new Outage(ports, 'read as a worker');
    this.#clock = ports.clock;
    this.#report = report;
  }

  /** Called when a broker was reached. Before that, failures are reported at once, as the addresses may be wrong. */
  reached(): void {
    this.#wasReached = true;
  }

  recovered(): void {
    this.outage.note(undefined);
    this.#reported.clear();
  }

  /** Called when an attempt failed and will be retried. */
  failed(error: ShareError): void {
    this.outage.note(error);
    const isCorrupt = error.cause instanceof ClientError && error.cause.code === 'CLIENT_CORRUPT';
    const isBrief = this.#wasReached && !isCorrupt && (this.outage.problem?.durationMs ?? 0) < reportAfterMs;
    if (isBrief || this.#reported.has(error.message)) return;
    if (this.#reported.size === maxRemembered) this.#reported.clear();
    this.#reported.add(error.message);
    this.#report(error);
  }

  /** Reports a failed handler. An acknowledgement that the handler made before failing still counts. */
  handlerFailed(record: Delivery, cause: unknown): void {
    const { settledAs } = record;
    const reason = typeof cause === 'string' ? cause : messageOf(cause);
    const isAccepted = settledAs === acknowledgeTypes.accept;
    const isRejected = settledAs === acknowledgeTypes.reject;
    const isArchived = isRejected || (!isAccepted && this.#isLast(record));
    const after = isAccepted ? ', after accepting it' : isRejected ? ', after rejecting it' : '';
    const message = `the handler failed for ${nameOf(record)} in ${this.#describeDelivery(record)}${after}: ${reason}`;
    this.#report(
      new ShareError(isArchived ? 'SHARE_GIVEN_UP' : 'SHARE_HANDLER_FAILED', message, { cause, records: [record] }),
    );
  }

  /**
   * Called when a worker has finished a record without an error. Reports a release in the last delivery, which would
   * otherwise go unnoticed.
   */
  finished(record: Delivery): void {
    if (record.settledAs !== acknowledgeTypes.release || !this.#isLast(record)) return;
    const message = `${nameOf(record)} was released in ${this.#describeDelivery(record)}`;
    this.#report(new ShareError('SHARE_GIVEN_UP', message, { records: [record] }));
  }

  /** Reports records that were deleted before the group processed them. */
  removed({ topic, partition }: SharedPartition, count: number): void {
    const what = `${count} unprocessed ${count === 1 ? 'record' : 'records'} of ${topic}[${partition}]`;
    const message = `retention or an administrator has deleted ${what}; check retention.ms and retention.bytes of the topic`;
    this.#report(new ShareError('SHARE_RECORDS_MISSING', message));
  }

  /** Reports a failed acknowledgement. Records that failed for the same reason are reported together. */
  notAcknowledged(record: Delivery, error: ShareError): void {
    if (this.#unconfirmed.push({ record, error }) === 1) this.#clock.nextTurn(() => this.#reportUnconfirmed());
  }

  #isLast({ deliveryCount }: ShareRecord): boolean {
    return deliveryCount >= (this.maxDeliveries ?? Number.POSITIVE_INFINITY);
  }

  #describeDelivery(record: ShareRecord): string {
    return `delivery ${record.deliveryCount}${this.#isLast(record) ? ', the last one' : ''}`;
  }

  #reportUnconfirmed(): void {
    for (const all of Map.groupBy(this.#unconfirmed.splice(0), ({ error }) => error.code + error.message).values()) {
      const records = all.map(({ record }) => record);
      const others = records.length > maxNamed ? ` and ${records.length - maxNamed} more` : '';
      const names = records.slice(0, maxNamed).map(this.#nameOf).join(', ') + others;
      for (const { error: cause } of all.slice(0, 1))
        this.#report(
          new ShareError(cause.code, `${names} may be delivered again: ${cause.message}`, { cause, records }),
        );
    }
  }
}

function nameOf({ topic, partition, offset }: ShareRecord): string {
  return `${topic}[${partition}]@${offset}`;
}
