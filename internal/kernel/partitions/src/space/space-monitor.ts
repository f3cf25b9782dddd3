import { type DiskReport, describeFullDisk, needsAttention, resumeFactor } from '@streambus/broker-api';
import type { Partition } from '@streambus/replication';
import {
  alignedDelayMs,
  type Clock,
  Listeners,
  type Logger,
  reportIfProgrammingError,
  type Timer,
} from '@streambus/runtime';
import type { SetAsideSizes } from './set-aside.ts';
import { SpaceForecast } from './space-forecast.ts';
import { automaticFloorBytes, type DiskUse, wantedDelayBytes, wantedReserveBytes } from './space-limits.ts';
import type { SpaceReserve } from './space-reserve.ts';

/** The intervals between measurements near the floor, and far from it. */
const nearIntervalMs = 1000;
const farIntervalMs = 5000;
/** More than any disk takes within the long interval. */
const farBytes = 8 * 1024 ** 3;
/** A request waits this long for a measurement of a disk that hangs. */
const responseTimeoutMs = 1000;
/** An older measurement says nothing about the disk. */
const staleAfterMs = 3 * farIntervalMs;
/** A disk with this multiple of the floor can take over from a full one. */
const ampleFactor = 2;
const recountAfterMs = 30_000;
/** Only failed writes show a disk quota. They count for this long, so that a scrape of the metrics sees them. */
const failureCountsMs = 60_000;
/** The interval between searches of the data directory, and their share of the time. */
const searchIntervalMs = 10_000;
const maxSearchShare = 1 / 20;
/** Without this minimum, a short burst on a roomy disk would be reported as a trend. */
const minForecastSpanMs = 600_000;
const minLowForecastSpanMs = 2000;
/** Topics in a report. Some may be hidden from the client. */
const reportedTopics = 10;

export interface SpaceMonitorOptions {
  readonly nodeId: number;
  /** `disk.free.min.bytes`: -1 scales the floor to the disk, and 0 turns it off. */
  readonly diskFreeMinBytes: number;
  readonly diskFreeWarningPercent: number;
}

export interface SpaceMonitorDependencies {
  readonly dataDir: {
    readonly path: string;
    freeBytes(): Promise<number>;
    totalBytes(): Promise<number | undefined>;
    inodes(): Promise<{ readonly free: number; readonly total: number } | undefined>;
    orphanBytes(): Promise<number>;
    setAsideSizes(): Promise<SetAsideSizes>;
    /** Lets `freeBytes` include what is preallocated for the files of earlier and other broker processes. */
    trackPreallocation(): Promise<void>;
  };
  readonly reserve: Pick<
    SpaceReserve,
    'delayBytes' | 'failedMs' | 'grow' | 'load' | 'releasedBytes' | 'remove' | 'sizeBytes'
  >;
  readonly replicas: () => Iterable<Pick<Partition, 'topic' | 'sizeBytes'>>;
  readonly clock: Clock;
  readonly logger: Logger;
}

type Space = Pick<DiskReport, 'freeBytes' | 'freeInodes' | 'totalBytes' | 'totalInodes'>;

interface Measurement extends Space {
  readonly floorBytes: number;
}

/** The sizes of this broker's replicas. */
interface Count extends Omit<DiskUse, 'totalBytes'> {
  readonly topics: DiskReport['topics'];
  readonly atMs: number;
  readonly freeBytes: number;
}

/**
 * Measures the free space of the data directory's disk, decides whether it is below the floor, and keeps the reserve
 * filled. A disk whose space is unknown is never full.
 */
export class SpaceMonitor {
  readonly #options: SpaceMonitorOptions;
  readonly #dependencies: SpaceMonitorDependencies;
  readonly #forecast = new SpaceForecast();
  readonly #listeners = new Listeners<() => void>();
  #measured: Measurement | undefined;
  #measuredMs: number;
  #count: Count | undefined;
  #isFull = false;
  /** Until this time, the floor or the lack of inodes explains a failed write. */
  #explainedUntilMs = Number.NEGATIVE_INFINITY;
  #setAside: SetAsideSizes = { orphanBytes: 0, damagedBytes: 0 };
  /** When each search may run again. */
  readonly #dueMs = { all: Number.NEGATIVE_INFINITY, orphans: Number.NEGATIVE_INFINITY };
  /** Bytes that may be written before the next measurement. */
  #creditBytes = Number.POSITIVE_INFINITY;
  #measuring: Promise<void> | undefined;
  #growing: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStarted = false;
  #isStopped = false;

  constructor(options: SpaceMonitorOptions, dependencies: SpaceMonitorDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#measuredMs = dependencies.clock.monotonicMs();
  }

  /** Whether the free space is below the floor. */
  get isFull(): boolean {
    return this.#isFull && !this.#isStale;
  }

  /** Whether the disk is full, or has too little space above the floor to take over from a full one. */
  get isNearFloor(): boolean {
    const { freeBytes = 0, floorBytes = 0 } = this.#measured ?? {};
    return !this.#isStale && (this.#isFull || freeBytes < ampleFactor * floorBytes);
  }

  get #isStale(): boolean {
    return this.#dependencies.clock.monotonicMs() - this.#measuredMs >= staleAfterMs;
  }

  /** Whether the disk is full, and writes have needed space from the reserve. */
  get isUsingReserve(): boolean {
    return this.isFull && this.#dependencies.reserve.releasedBytes > 0;
  }

  get reserveBytes(): number {
    return this.#dependencies.reserve.sizeBytes;
  }

  /** How many acknowledged bytes may be missing in segment files. The free space does not show them, so none near the floor. */
  get delayableBytes(): number {
    const { delayBytes } = this.#dependencies.reserve;
    const { freeBytes = 0, floorBytes = 0 } = this.#measured ?? {};
    return !this.#isStale && freeBytes >= ampleFactor * (floorBytes + delayBytes) ? delayBytes : 0;
  }

  /** Resolves after the first measurement. */
  async start(): Promise<void> {
    const { reserve } = this.#dependencies;
    await (this.#options.diskFreeMinBytes === 0 ? reserve.remove() : reserve.load());
    this.#isStarted = true;
    await this.measure();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    await this.#growing;
  }

  /** Calls the listener when {@link isFull} or {@link isNearFloor} has changed. @returns a function that removes it */
  onChange(listener: () => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Counts written bytes: fast producers can reach the floor between two periodic measurements. */
  noteWritten(bytes: number): void {
    this.#creditBytes -= bytes;
    if (this.#creditBytes < 0) void this.measure();
  }

  /** Reads the free space now, unless that is being done. Never rejects, and waits at most a second. */
  measure(): Promise<void> {
    if (!this.#isStarted || this.#isStopped) return Promise.resolve();
    this.#creditBytes = Number.POSITIVE_INFINITY;
    this.#measuring ??= new Promise((resolve) => {
      const { clock } = this.#dependencies;
      this.#timer?.cancel();
      this.#timer = clock.setTimer(responseTimeoutMs, resolve);
      void this.#read().finally(() => {
        this.#measuring = undefined;
        this.#timer?.cancel();
        resolve();
        if (!this.#isStopped)
          this.#timer = clock.setTimer(alignedDelayMs(clock, this.#intervalMs), () => void this.measure());
      });
    });
    return this.#measuring;
  }

  /** The last measurement; undefined if there is none, or it is stale. */
  report(): DiskReport | undefined {
    const measured = this.#measured;
    if (measured === undefined || this.#isStale) return undefined;
    const { freeBytes, totalBytes, floorBytes, freeInodes, totalInodes } = measured;
    const isRejecting = !this.#isFull && (lacksInodes(measured) || this.#hasUnexplainedFailure);
    const hasAmpleSpace = !this.#isFull && !isRejecting && freeBytes >= ampleFactor * floorBytes;
    const isScarce = (free: number, total: number): boolean =>
      100 * free < this.#options.diskFreeWarningPercent * total;
    const isLow = !hasAmpleSpace || isScarce(freeBytes, totalBytes) || isScarce(freeInodes, totalInodes);
    const fullInMs = this.#forecast.untilMs(floorBytes, isLow ? minLowForecastSpanMs : minForecastSpanMs);
    return {
      ...measured,
      ...this.#setAside,
      brokerId: this.#options.nodeId,
      path: this.#dependencies.dataDir.path,
      isFull: this.#isFull,
      isRejecting,
      isLow,
      hasAmpleSpace,
      fullInMs: this.#isFull ? 0 : (fullInMs ?? -1),
      topics: this.#count?.topics ?? [],
    };
  }

  get #hasUnexplainedFailure(): boolean {
    const { reserve, clock } = this.#dependencies;
    return reserve.failedMs > this.#explainedUntilMs && clock.monotonicMs() - reserve.failedMs < failureCountsMs;
  }

  get #intervalMs(): number {
    const { freeBytes = 0, floorBytes = 0 } = this.#measured ?? {};
    return freeBytes - floorBytes < farBytes ? nearIntervalMs : farIntervalMs;
  }

  async #read(): Promise<void> {
    const { dataDir, logger } = this.#dependencies;
    try {
      const [freeBytes, totalBytes = 0, inodes] = await Promise.all([
        dataDir.freeBytes(),
        dataDir.totalBytes(),
        dataDir.inodes(),
      ]);
      if (totalBytes === 0 || this.#isStopped) return;
      this.#assess({ freeBytes, totalBytes, freeInodes: inodes?.free ?? 0, totalInodes: inodes?.total ?? 0 });
      this.#searchFiles().catch(reportIfProgrammingError);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      logger.debug({ err: thrown }, 'cannot read the free space of the data directory');
    }
  }

  /** A full search reads the directory of every topic, so a disk with enough space is searched only for orphans. */
  async #searchFiles(): Promise<void> {
    const { dataDir, clock } = this.#dependencies;
    const report = this.report();
    const search = report !== undefined && needsAttention(report) ? 'all' : 'orphans';
    const startedMs = clock.monotonicMs();
    if (startedMs < this.#dueMs[search]) return;
    this.#dueMs[search] = Number.POSITIVE_INFINITY;
    if (search === 'all') {
      this.#setAside = await dataDir.setAsideSizes();
      this.#dueMs.orphans = startedMs;
      await dataDir.trackPreallocation().catch(reportIfProgrammingError);
    } else {
      this.#setAside = { orphanBytes: await dataDir.orphanBytes(), damagedBytes: 0 };
      // Only a start creates orphans.
      if (this.#setAside.orphanBytes === 0) return;
    }
    const nowMs = clock.monotonicMs();
    this.#dueMs[search] = nowMs + Math.max(searchIntervalMs, (nowMs - startedMs) / maxSearchShare);
  }

  #assess(space: Space): void {
    const { freeBytes, totalBytes } = space;
    const { clock, reserve } = this.#dependencies;
    const { diskFreeMinBytes } = this.#options;
    const nowMs = clock.monotonicMs();
    const use = { ...this.#countReplicas(freeBytes, nowMs), totalBytes };
    const floorBytes = diskFreeMinBytes < 0 ? automaticFloorBytes(use) : diskFreeMinBytes;
    // After a stale measurement, the disk becomes full again.
    const { isFull: wasFull, isNearFloor: wasNearFloor } = this;
    this.#measured = { ...space, floorBytes };
    if (this.#isFull || lacksInodes(space)) this.#explainedUntilMs = nowMs + nearIntervalMs;
    this.#measuredMs = nowMs;
    this.#forecast.add({ atMs: nowMs, freeBytes });
    if (floorBytes === 0) return;
    // Records must not take the space that the reserve has released.
    const usableBytes = freeBytes - reserve.releasedBytes;
    const isFull = usableBytes < (this.#isFull ? resumeFactor * floorBytes : floorBytes);
    if (isFull !== wasFull || isFull !== this.#isFull) this.#setFull(isFull);
    else if (this.isNearFloor !== wasNearFloor) this.#listeners.tell((listener) => listener());
    this.#creditBytes = Math.max((usableBytes - floorBytes) / 4, floorBytes / 8);
    this.#growing ??= reserve
      .grow(wantedReserveBytes(use), freeBytes - floorBytes, wantedDelayBytes(use))
      .then((hasGrown) => {
        this.#growing = undefined;
        if (hasGrown) void this.measure();
      });
  }

  /** There may be 100,000 replicas, so they are counted again only when the result may have changed noticeably. */
  #countReplicas(freeBytes: number, nowMs: number): Count {
    const last = this.#count;
    const isCurrent = last !== undefined && nowMs - last.atMs < recountAfterMs;
    if (isCurrent && Math.abs(freeBytes - last.freeBytes) <= last.dataBytes / 64) return last;
    const sizes = new Map<string, number>();
    let [dataBytes, replicaCount] = [0, 0];
    for (const { topic, sizeBytes } of this.#dependencies.replicas()) {
      if (sizeBytes > 0) sizes.set(topic, (sizes.get(topic) ?? 0) + sizeBytes);
      dataBytes += sizeBytes;
      replicaCount += 1;
    }
    const topics = Array.from(sizes, ([name, sizeBytes]) => ({ name, sizeBytes }))
      .sort((one, other) => other.sizeBytes - one.sizeBytes)
      .slice(0, reportedTopics);
    this.#count = { dataBytes, replicaCount, topics, atMs: nowMs, freeBytes };
    return this.#count;
  }

  #setFull(isFull: boolean): void {
    this.#isFull = isFull;
    const { logger } = this.#dependencies;
    const report = this.report();
    if (isFull && report !== undefined) logger.error({ ...this.#measured }, describeFullDisk(report));
    else logger.info({ ...this.#measured }, 'the disk has space again: records are accepted');
    this.#listeners.tell((listener) => listener());
  }
}

function lacksInodes({ freeInodes, totalInodes }: Space): boolean {
  return totalInodes > 0 && freeInodes === 0;
}
