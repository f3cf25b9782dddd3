import type { describeLoad } from '@streambus/broker-api';
import type { ResponseOf } from '@streambus/kafka';
import { type Clock, mapLimited, partitionKey, reportIfProgrammingError, withDeadline } from '@streambus/runtime';
import type { LoadReport } from './balance-view.ts';

/** Requests the load of a broker, which may be this one. */
export type RequestLoad = (
  brokerId: number,
  endsMeasurement: boolean,
  signal: AbortSignal,
) => Promise<ResponseOf<typeof describeLoad>>;

/** A broker that does not report within this time gets no partitions for now. */
const timeoutMs = 5_000;
const maxConcurrentRequests = 10;

/** The latest reports of brokers about their load. */
export class LoadReports {
  readonly #requestLoad: RequestLoad;
  readonly #clock: Clock;
  readonly #minMeasuredMs: number;
  #reports: ReadonlyMap<number, LoadReport> = new Map();
  /** Undefined before the first reports. */
  #readAtMs: number | undefined;

  /** @param minMeasuredMs - shorter traffic measurements are ignored, because they may reflect a single burst */
  constructor(ask: RequestLoad, clock: Clock, minMeasuredMs: number) {
    this.#requestLoad = ask;
    this.#clock = clock;
    this.#minMeasuredMs = minMeasuredMs;
  }

  get all(): ReadonlyMap<number, LoadReport> {
    return this.#reports;
  }

  /** Whether there are reports that are not older than this. */
  areYoungerThan(ms: number): boolean {
    return this.#readAtMs !== undefined && this.#clock.monotonicMs() - this.#readAtMs <= ms;
  }

  /** Requests reports from these brokers. @param endsMeasurement - whether to start a new traffic measurement */
  async read(brokerIds: Iterable<number>, endsMeasurement: boolean): Promise<void> {
    const reports = new Map<number, LoadReport>();
    await mapLimited(this.#clock, [...brokerIds], maxConcurrentRequests, async (id) => {
      const response = await this.#requestWithTimeout(id, endsMeasurement);
      if (response === undefined) return;
      const report = reportOf(response);
      const isMeasured = response.measuredMs >= this.#minMeasuredMs;
      reports.set(id, isMeasured ? report : { ...report, traffic: this.#reports.get(id)?.traffic });
    });
    this.#reports = reports;
    this.#readAtMs = this.#clock.monotonicMs();
  }

  /** Undefined if the broker does not respond, or runs a version without this API. */
  async #requestWithTimeout(
    id: number,
    endsMeasurement: boolean,
  ): Promise<ResponseOf<typeof describeLoad> | undefined> {
    try {
      const ask = (signal: AbortSignal) => this.#requestLoad(id, endsMeasurement, signal);
      return await withDeadline(ask, { clock: this.#clock, timeoutMs });
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      return undefined;
    }
  }
}

function reportOf({ usedBytes, totalBytes, measuredMs, topics }: ResponseOf<typeof describeLoad>): LoadReport {
  const sizes = new Map<string, number>();
  const traffic = new Map<string, number>();
  for (const { topicId, partitions } of topics) {
    for (const { partition, sizeBytes, writtenBytes } of partitions) {
      const key = partitionKey(topicId, partition);
      sizes.set(key, sizeBytes);
      if (writtenBytes > 0) traffic.set(key, (writtenBytes / Math.max(1, measuredMs)) * 1000);
    }
  }
  return { disk: totalBytes > 0 ? { usedBytes, totalBytes } : undefined, sizes, traffic };
}
