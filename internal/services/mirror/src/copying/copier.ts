import { ClientError } from '@streambus/client/parts';
import {
  type BackoffBounds,
  backoffMs,
  type Clock,
  delay,
  type Logger,
  mapInTurns,
  type Random,
} from '@streambus/runtime';
import type { FetchedPartition, SettingsResult, SourceCluster } from '../source/source-cluster.ts';
import { identityProblem } from '../topics/plan-topics.ts';
import { tombstoneRetentionOf, tombstoneSettings } from '../topics/tombstone-retention.ts';
import type { CatchUpLimit } from './catch-up-limit.ts';
import type { NextStep, PartitionCopy } from './partition-copy.ts';
import { type PlannedCopy, planFetch } from './plan-fetch.ts';

/** The poll interval for partitions that wait for something other than records. */
const pollIntervalMs = 100;
/** Stands for the broker that responds to a request for metadata. */
const anyBroker = -1;
const maxBytes = 16 * 1024 * 1024;
/** The backoff after a failure. A server may lock out a user whose authentication fails too often. */
const retryBounds: BackoffBounds = { minMs: 100, maxMs: 3000 };

export interface CopierDependencies {
  readonly source: SourceCluster;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** The limit for partitions that are behind, shared by all mirrors of this broker. */
  readonly throttle: CatchUpLimit;
}

/** The connection state for one broker of the source cluster. */
interface Link {
  readonly broker: number;
  roundTripMs: number;
}

/** See {@link PartitionCopy.take}. */
interface ResponseContext {
  readonly askedMs: number;
  readonly isFirst: boolean;
  readonly retentionMs: number | undefined;
}

/**
 * Fetches the partitions of a mirror that this broker leads: one request at a time from each broker of the source
 * cluster.
 */
export class Copier {
  readonly #parts: CopierDependencies;
  readonly #copies = new Set<PartitionCopy>();
  readonly #loops = new Map<number, Promise<void>>();
  #leaderless: Promise<void> | undefined;
  /** The number of leader lookups that did not find every leader. */
  #searches = 0;
  /** By source broker, or {@link anyBroker}: a response of one broker says nothing about the link to another. */
  readonly #problems = new Map<number, string>();
  #lastResponseMs: number;
  #isClosed = false;

  constructor(parts: CopierDependencies) {
    this.#parts = parts;
    // The source cluster gets the full response timeout from now.
    this.#lastResponseMs = parts.clock.monotonicMs();
  }

  /** Why the source cluster cannot be read; empty if it can. */
  get problem(): string {
    const [first = ''] = this.#problems.values();
    return this.#problems.get(anyBroker) ?? first;
  }

  /** When a broker of the source cluster last responded, in monotonic milliseconds. */
  get lastResponseMs(): number {
    return this.#lastResponseMs;
  }

  add(copy: PartitionCopy): void {
    this.#copies.add(copy);
    this.#startLoops();
  }

  has(copy: PartitionCopy): boolean {
    return this.#copies.has(copy);
  }

  delete(copy: PartitionCopy): void {
    this.#copies.delete(copy);
  }

  close(): void {
    this.#isClosed = true;
    this.#copies.clear();
  }

  /** Starts a fetch loop for each source broker that leads a partition, and a loop that looks up leaders. */
  #startLoops(): void {
    if (this.#isClosed) return;
    for (const copy of this.#copies) {
      const broker = this.#leaderOf(copy);
      if (broker === undefined) this.#leaderless ??= this.#findLeaders();
      else if (!this.#loops.has(broker)) this.#loops.set(broker, this.#run(broker));
    }
  }

  #leaderOf({ partition: { topic, partition } }: PartitionCopy): number | undefined {
    return this.#parts.source.leaderOf(topic, partition);
  }

  async #findLeaders(): Promise<void> {
    const { clock, random } = this.#parts;
    await this.#refresh();
    const leaderless = [...this.#copies].filter((copy) => this.#leaderOf(copy) === undefined);
    for (const copy of leaderless) copy.noteOutage();
    // The topic may be gone.
    if (!this.#problems.has(anyBroker)) for (const copy of leaderless) this.#isSameTopic(copy);
    this.#searches = leaderless.length === 0 ? 0 : this.#searches + 1;
    await delay(clock, backoffMs(this.#searches, retryBounds, random));
    this.#leaderless = undefined;
    this.#startLoops();
  }

  async #refresh(): Promise<void> {
    try {
      await this.#parts.source.refresh();
      this.#hear(anyBroker);
    } catch (thrown) {
      this.#note(anyBroker, thrown);
    }
  }

  async #run(broker: number): Promise<void> {
    const { clock, random, throttle } = this.#parts;
    const link: Link = { broker, roundTripMs: 0 };
    let failures = 0;
    while (!this.#isClosed) {
      const own = [...this.#copies].filter((copy) => this.#leaderOf(copy) === broker);
      if (own.length === 0) break;
      const nowMs = clock.monotonicMs();
      const ready = own.filter((copy) => copy.isReady(nowMs) && this.#isSameTopic(copy));
      throttle.noteInflow(link, failures === 0 ? inflowOfBehind(own) : 0, nowMs);
      const { planned, waitMs } = planFetch(ready, throttle, { nowMs, roundTripMs: link.roundTripMs });
      const atMostMs = ready.length === own.length ? waitMs : Math.min(waitMs, pollIntervalMs);
      if (planned.length === 0) await delay(clock, ready.length === 0 ? pollIntervalMs : atMostMs);
      else if (await this.#fetch(link, planned, atMostMs)) failures = 0;
      else await delay(clock, backoffMs(++failures, retryBounds, random));
      // Any refresh of the metadata can move a partition to a broker without a loop.
      this.#startLoops();
    }
    throttle.noteInflow(link, 0, clock.monotonicMs());
    this.#loops.delete(broker);
    this.#forgetProblems([broker]);
    this.#startLoops();
  }

  /** A topic that was deleted and created again has other records at the same offsets. */
  #isSameTopic(copy: PartitionCopy): boolean {
    const { topic: name } = copy.partition;
    const problem = identityProblem({ name, id: copy.sourceTopicId }, this.#parts.source.topics.get(name));
    if (problem !== undefined) copy.fail(problem);
    return problem === undefined;
  }

  /** @returns whether the source cluster could be read */
  async #fetch(link: Link, planned: readonly PlannedCopy[], waitMs: number): Promise<boolean> {
    const { source, clock } = this.#parts;
    const askedMs = clock.monotonicMs();
    const wanted = planned.map(({ copy, partitionMaxBytes }) => {
      const { partition, fetchOffset, lastFetchedEpoch } = copy;
      return {
        topic: partition.topic,
        partition: partition.partition,
        fetchOffset,
        lastFetchedEpoch,
        partitionMaxBytes,
      };
    });
    let hasFetched = false;
    try {
      const responses = await source.fetch(link.broker, wanted, { maxWaitMs: waitMs, maxBytes });
      hasFetched = true;
      // Only throttled requests measure the round trip, because the others long-poll.
      if (planned[0]?.isThrottled) link.roundTripMs = clock.monotonicMs() - askedMs;
      this.#hear(link.broker);
      const withGaps = new Set<PartitionCopy>();
      await mapInTurns(clock, [...planned.entries()], ([index, { copy }]) => {
        const response = responses[index];
        if (response !== undefined && copy.needsRetention(response)) withGaps.add(copy);
      });
      const { settings, problems } = await this.#readTombstoneSettings(withGaps);
      const steps = new Map<PartitionCopy, NextStep>();
      const firstWithRecords = responses.findIndex((response) => response?.records?.length);
      await mapInTurns(clock, [...planned.entries()], ([index, one]) => {
        const response = responses[index];
        if (response === undefined || !this.#copies.has(one.copy)) return;
        // The log has changed meanwhile. After a full disk, the dropped offsets would be filled as if they were
        // compacted. After a fetch from a new source leader, the old leader's epoch would look like a divergence.
        if (wanted[index]?.fetchOffset !== one.copy.fetchOffset) return;
        const { topic } = one.copy.partition;
        const effective = settings.get(topic)?.effective;
        if (effective === undefined && withGaps.has(one.copy)) {
          const reason = problems.get(topic) ?? 'the response omits the topic';
          one.copy.fail(`compacted offsets are not copied until the source's delete.retention.ms is known: ${reason}`);
          return;
        }
        const retentionMs = effective && tombstoneRetentionOf(effective);
        const isFirst = firstWithRecords < 0 || index <= firstWithRecords;
        steps.set(one.copy, this.#handlePartitionResponse(one, response, { askedMs, isFirst, retentionMs }));
      });
      await this.#follow(steps);
      return true;
    } catch (thrown) {
      this.#note(link.broker, thrown);
      // A failed offset lookup is not an outage: if it persisted, every fetch would only compare the last batches.
      if (!hasFetched) {
        for (const copy of this.#copies) if (this.#leaderOf(copy) === link.broker) copy.noteOutage();
        for (const { copy } of planned) copy.noteOutage();
      }
      await this.#refresh();
      return false;
    }
  }

  /** Called after the fetch, because a value from before it may be older than the compaction that left a gap. */
  async #readTombstoneSettings(copies: ReadonlySet<PartitionCopy>): Promise<SettingsResult> {
    const topics = [...new Set(Array.from(copies, ({ partition }) => partition.topic))];
    if (topics.length === 0) return { settings: new Map(), problems: new Map() };
    try {
      return await this.#parts.source.settingsOf(topics, tombstoneSettings);
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      // The other partitions of the response are still copied.
      return { settings: new Map(), problems: new Map(topics.map((topic) => [topic, thrown.message])) };
    }
  }

  #handlePartitionResponse(
    { copy, isThrottled }: PlannedCopy,
    response: FetchedPartition,
    { askedMs, isFirst, retentionMs }: ResponseContext,
  ): NextStep {
    const sizeBytes = response.records?.length ?? 0;
    const step = copy.take(response, askedMs, isFirst, retentionMs);
    if (isThrottled) {
      this.#parts.throttle.charge(sizeBytes);
    } else if (sizeBytes > 0) {
      // A broker fills its response in partition order, so this partition moves to the end.
      this.#copies.delete(copy);
      this.#copies.add(copy);
    }
    return step;
  }

  async #follow(steps: ReadonlyMap<PartitionCopy, NextStep>): Promise<void> {
    for (const [copy, step] of steps) {
      const { topic, partition } = copy.partition;
      if (step !== 'find ends') continue;
      const ends = await this.#parts.source.ends(topic, partition);
      if (this.#copies.has(copy)) copy.limit(ends);
    }
    if ([...steps.values()].includes('find leader')) await this.#refresh();
  }

  #hear(broker: number): void {
    this.#lastResponseMs = this.#parts.clock.monotonicMs();
    this.#forgetProblems([broker, anyBroker]);
  }

  #forgetProblems(brokers: readonly number[]): void {
    if (this.#problems.size === 0) return;
    for (const broker of brokers) this.#problems.delete(broker);
    if (this.#problems.size === 0 && !this.#isClosed) this.#parts.logger.info({}, 'the source cluster responds again');
  }

  #note(broker: number, thrown: unknown): void {
    if (!(thrown instanceof ClientError)) throw thrown;
    if (this.#isClosed) return;
    if (this.#problems.size === 0)
      this.#parts.logger.warn({ err: thrown }, 'the source cluster cannot be read; retrying');
    this.#problems.set(broker, thrown.message);
  }
}

/** Bytes per second that producers add to the partitions that are catching up. */
function inflowOfBehind(copies: readonly PartitionCopy[]): number {
  let sum = 0;
  for (const { isCaughtUp, problem, inflow } of copies) if (!isCaughtUp && problem === '') sum += inflow.bytesPerSecond;
  return sum;
}
