import { assert, type Clock, checkFields, is, type Logger, PacedCalls, silentLogger } from '@streambus/runtime';
import { CoordinatorError } from '../../api/errors.ts';
import type { SharePartitionKey, ShareState, ShareStateSummary } from '../../api/share-state.ts';
import { DeadlineTimer } from '../../driver/deadline-timer.ts';
import { assertPartition, LoadedPartitions } from '../../driver/loaded-partitions.ts';
import { OpenCalls } from '../../driver/open-calls.ts';
import { StatePartition } from '../../driver/state-partition.ts';
import type { Unserved } from '../../managed/calls.ts';
import { groupPartition, hashCode } from '../../records/group-partition.ts';
import type { CallToken } from '../../state/effects.ts';
import {
  type ResolvedShareStateOptions,
  resolveShareStateOptions,
  type ShareStateCoordinatorOptions,
} from '../api/options.ts';
import type {
  ShareStateCoordinator,
  ShareStateCoordinatorDependencies,
  ShareStateStatistics,
} from '../api/share-state-coordinator.ts';
import { refusal } from '../core/refusals.ts';
import { ShareStateCore } from '../core/share-state-core.ts';
import type { ShareStateEffect, ShareStateOutcome, ShareStateRequest } from '../state/partition-state.ts';

/** Limits the work per event loop turn, because each response is encoded and sent. */
const deliveredPerTurn = 50;

/**
 * Makes a share state coordinator without any loaded partition.
 *
 * @throws CoordinatorError `COORDINATOR_OPTION_INVALID`
 */
export function createShareStateCoordinator(
  options: ShareStateCoordinatorOptions,
  dependencies: ShareStateCoordinatorDependencies,
): ShareStateCoordinator {
  checkFields('createShareStateCoordinator', dependencies, {
    clock: is.clock,
    log: is.withMethods('an OffsetsLog', 'append', 'load'),
    logger: is.optional(is.logger),
  });
  return new DrivenShareStateCoordinator(resolveShareStateOptions(options, dependencies.logger), dependencies);
}

class DrivenShareStateCoordinator implements ShareStateCoordinator {
  readonly #options: ResolvedShareStateOptions;
  readonly #dependencies: ShareStateCoordinatorDependencies;
  readonly #logger: Logger;
  readonly #calls: OpenCalls<ShareStateOutcome>;
  readonly #partitions = new LoadedPartitions<ShareStatePartition>();
  readonly #timer: DeadlineTimer;
  /** The counters of unloaded partitions. */
  readonly #counters = { snapshots: 0, updates: 0, failedAppends: 0 };
  /** A request names one group for many partitions, and its id may have 32,000 characters. */
  #lastGroup = { groupId: '', hash: 0 };
  #lastToken = 0;
  #closed = false;

  constructor(options: ResolvedShareStateOptions, dependencies: ShareStateCoordinatorDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.#logger = dependencies.logger ?? silentLogger;
    this.#calls = new OpenCalls(new PacedCalls(dependencies.clock, deliveredPerTurn));
    this.#timer = new DeadlineTimer(dependencies.clock, () => {
      for (const partition of this.#active()) partition.run((core, moment) => core.advance(moment));
    });
  }

  get #partitionCount(): number {
    return this.#dependencies.log.partitionCount ?? this.#options.partitionCount;
  }

  partitionFor({ groupId, topicId, partition }: SharePartitionKey): number {
    // Kafka writes the id of a topic in base64.
    const id = Buffer.from(topicId.replaceAll('-', ''), 'hex').toString('base64url');
    if (groupId !== this.#lastGroup.groupId) this.#lastGroup = { groupId, hash: hashCode(groupId) };
    return groupPartition(`:${id}:${partition}`, this.#partitionCount, this.#lastGroup.hash);
  }

  async load(index: number): Promise<void> {
    assertPartition(index, this.#partitionCount);
    if (this.#closed) throw closedError();
    const present = this.#partitions.get(index);
    if (present !== undefined) return present.load();
    await this.#partitions.load(index, this.#createPartition(index));
  }

  unload(index: number): void {
    assertPartition(index, this.#partitionCount);
    const partition = this.#partitions.unload(index);
    if (partition === undefined) return;
    const { counters } = partition.core.figures();
    this.#counters.snapshots += counters.snapshots;
    this.#counters.updates += counters.updates;
    this.#counters.failedAppends += counters.failedAppends;
  }

  async initialize(key: SharePartitionKey, state: Pick<ShareState, 'stateEpoch' | 'startOffset'>): Promise<void> {
    await this.#call({ api: 'initialize', key, state });
  }

  async read(key: SharePartitionKey, leaderEpoch: number): Promise<ShareState> {
    const { state } = await this.#call({ api: 'read', key, leaderEpoch });
    assert(state !== undefined, 'a read without an error has a state');
    return state;
  }

  async write(key: SharePartitionKey, leaderEpoch: number, change: ShareState): Promise<void> {
    await this.#call({ api: 'write', key, leaderEpoch, change });
  }

  async summarize(key: SharePartitionKey): Promise<ShareStateSummary | undefined> {
    const { summary } = await this.#call({ api: 'summarize', key });
    return summary;
  }

  async delete(key: SharePartitionKey, stateEpoch: number): Promise<void> {
    await this.#call({ api: 'delete', key, stateEpoch });
  }

  *progress(): Generator<SharePartitionKey & ShareStateSummary, void, undefined> {
    for (const { core } of this.#active()) yield* core.progress();
  }

  topicIds(): ReadonlySet<string> {
    return new Set(this.#active().flatMap(({ core }) => [...core.topicIds()]));
  }

  forgetTopics(topicIds: Iterable<string>): void {
    for (const partition of this.#active()) partition.run((core, moment) => core.forgetTopics(topicIds, moment));
  }

  statistics(): ShareStateStatistics {
    const totals = { loadedPartitions: 0, loadingPartitions: 0, states: 0, pendingCalls: 0, ...this.#counters };
    for (const { state, core } of this.#partitions.values()) {
      if (state === 'loading') totals.loadingPartitions++;
      if (state !== 'active') continue;
      const { counters, states, pendingCalls } = core.figures();
      totals.loadedPartitions++;
      totals.states += states;
      totals.pendingCalls += pendingCalls;
      totals.snapshots += counters.snapshots;
      totals.updates += counters.updates;
      totals.failedAppends += counters.failedAppends;
    }
    return totals;
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (let index = 0; index < this.#partitionCount; index++) this.unload(index);
    this.#timer.cancel();
    await this.#partitions.settled();
  }

  #active(): ShareStatePartition[] {
    return [...this.#partitions.values()].filter(({ state }) => state === 'active');
  }

  #createPartition(partition: number): ShareStatePartition {
    return new ShareStatePartition({
      ...this.#dependencies,
      partition,
      options: this.#options,
      logger: this.#logger,
      onResponse: (token, outcome) => this.#calls.respond(token, outcome),
      onDeadlineMs: (deadlineMs) => this.#timer.notAfter(deadlineMs),
    });
  }

  #find(key: SharePartitionKey): ShareStatePartition | Unserved {
    return this.#partitions.serving(this.partitionFor(key), this.#dependencies.log);
  }

  async #call(request: ShareStateRequest): Promise<ShareStateOutcome> {
    if (this.#closed) throw closedError();
    const found = this.#find(request.key);
    if (typeof found === 'string') throw refusal(request.key, found);
    const token = ++this.#lastToken as CallToken;
    const response = this.#calls.begin(token, undefined, () => undefined);
    found.run((core, moment) => core.call(request, token, moment));
    const outcome = await response;
    if (outcome.error !== 'NONE') throw refusal(request.key, outcome.error);
    return outcome;
  }
}

function closedError(): CoordinatorError {
  return new CoordinatorError('COORDINATOR_CLOSED', 'the share state coordinator is closed');
}

interface ShareStatePartitionDependencies extends ShareStateCoordinatorDependencies {
  readonly partition: number;
  readonly options: ResolvedShareStateOptions;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onResponse: (token: CallToken, outcome: ShareStateOutcome) => void;
  /** Called when the earliest deadline may be earlier than before. */
  readonly onDeadlineMs: (deadlineMs: number) => void;
}

/** Runs the share states of one partition of their topic. */
class ShareStatePartition extends StatePartition<ShareStateCore, ShareStateEffect> {
  readonly #dependencies: ShareStatePartitionDependencies;

  constructor(dependencies: ShareStatePartitionDependencies) {
    super(new ShareStateCore(dependencies.options), dependencies);
    this.#dependencies = dependencies;
  }

  protected execute(effect: ShareStateEffect): void {
    if (effect.type === 'append') this.append(effect);
    else this.#dependencies.onResponse(effect.token, effect.outcome);
  }

  protected async recover(): Promise<void> {
    const { partition, logger, clock } = this.#dependencies;
    const beganMs = clock.monotonicMs();
    const { records, unknown } = await this.replayRecords();
    if (this.hasEnded()) return;
    if (unknown > 0) logger.warn({ partition, unknown }, "skipped records of unknown types in the share groups' log");
    this.activate();
    const durationMs = clock.monotonicMs() - beganMs;
    logger.debug({ partition, records, durationMs }, 'share state coordinator partition loaded');
  }
}
