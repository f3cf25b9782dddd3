import { apis } from '@streambus/kafka';
import { backoffMs, defer, delay } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { Lane } from '../cluster/connections.ts';
import { retryBounds } from '../cluster/patience.ts';
import { ClientError } from '../errors/client-error.ts';
import type { FetchedBatch } from '../fetching/core/partition-fetch.ts';
import { Fetcher } from '../fetching/fetcher.ts';
import { reportMissing } from '../reading/missing-records.ts';
import { defaultAheadBytes } from '../reading/read-options.ts';
import { RecordReader, type TakenRecord } from '../reading/record-reader.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import type { AnyCodec } from '../topics/codec.ts';
import type { Topic } from '../topics/topic.ts';
import type { GroupMember } from '../transactions/commit-offsets.ts';
import { ClassicMembership } from './classic-membership.ts';
import { CommitLoop } from './commit-loop.ts';
import { GroupBeginning } from './group-beginning.ts';
import { isMembershipError } from './group-offsets.ts';
import type { GroupReadOptions } from './group-options.ts';
import { type GroupWork, TakenWork, type WorkOwner } from './group-work.ts';
import { HeldPartition } from './held-partition.ts';
import type { MemberSettings, Membership, PartitionOwner } from './membership.ts';
import { ModernMembership } from './modern-membership.ts';

/** Above this limit, a partition is paused until its oldest unfinished record is finished. */
const maxUnfinishedRecords = 10_000;
/** How long `close` waits for records in progress. */
const closeMs = 20_000;
/** How long `close` then waits for the coordinator. */
const leaveMs = 2000;

/** Errors which mean that a group or a broker does not support the KIP-848 protocol. */
const classicErrors: ReadonlySet<string | undefined> = new Set(['UNSUPPORTED_VERSION', 'GROUP_ID_NOT_FOUND']);

/** Options for tools that join other applications' groups. */
export interface GroupConsumerOptions extends GroupReadOptions {
  /** Always uses the classic protocol, so that the group is never migrated to KIP-848. Default false. */
  readonly isClassic?: boolean;
}

/** Reads a topic as a member of a group. */
export class GroupConsumer implements PartitionOwner {
  readonly #link: ClusterLink;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  readonly #options: GroupConsumerOptions;
  readonly #fetcher: Fetcher;
  readonly #reader: RecordReader;
  readonly #commits: CommitLoop;
  readonly #lane: Lane;
  readonly #beginning: GroupBeginning;
  readonly #hasCommits: boolean;
  readonly #held = new Map<number, HeldPartition>();
  readonly #owner: WorkOwner;
  /** Called when `isMoving` of a record in progress has changed. */
  onMoving: () => void = () => {};
  #membership: Membership | undefined;
  #hasAssignment = false;
  #failure: unknown;
  #closing: Promise<void> | undefined;
  readonly #isTooLate = defer<void>();

  /** @param hasCommits - false if the offsets are committed in transactions */
  constructor(link: ClusterLink, topic: Topic<AnyCodec, AnyCodec>, options: GroupConsumerOptions, hasCommits = true) {
    this.#link = link;
    this.#hasCommits = hasCommits;
    this.#topic = topic;
    this.#options = options;
    this.#lane = link.openLane('group');
    this.#beginning = new GroupBeginning(link, topic.name, options);
    this.#fetcher = new Fetcher(link, {
      maxAheadBytes: options.maxAheadBytes ?? defaultAheadBytes,
      isCommittedOnly: options.uncommitted !== true,
      checkCrcs: options.checkCrcs,
      rack: options.rack ?? '',
    });
    this.#reader = new RecordReader({
      fetcher: this.#fetcher,
      clock: link.ports.clock,
      topic,
      isOver: () => this.#closing !== undefined || this.#failure !== undefined,
      onEnd: (batch) => this.#finishBatch(batch),
    });
    this.#owner = { view: link.view, onEnd: (held, batch, isProcessed) => this.#end(held, batch, isProcessed) };
    this.#commits = new CommitLoop({
      link,
      groupId: options.group,
      instanceId: options.instanceId ?? null,
      membership: () => this.#membership,
      held: () => this.#held.values(),
      onFailure: (error) => this.#fail(error),
    });
  }

  /** Joins the group. @throws ClientError if the topic does not exist, or no broker responds */
  async start(): Promise<void> {
    try {
      await this.#link.topic(this.#topic.name);
      const { assign, isClassic = false } = this.#options;
      const isModern = assign === undefined && !isClassic && (await this.#hasModernGroups());
      if (this.#closing === undefined) void this.#runMembership(isModern);
    } catch (thrown) {
      // A startup failure is not reported once the consumer is being closed.
      if (this.#closing === undefined) throw thrown;
    }
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /**
   * The partitions of this member, each with the offset of its next record if that is known. Undefined before the first
   * assignment.
   */
  get positions(): ReadonlyMap<number, number | undefined> | undefined {
    if (!this.#hasAssignment) return undefined;
    return new Map(Array.from(this.#held, ([partition, { nextOffset }]) => [partition, nextOffset]));
  }

  /** The member's identity, for transactional offset commits. */
  get member(): GroupMember {
    const { group, instanceId = null } = this.#options;
    return { groupId: group, instanceId, ...this.#membership?.identity };
  }

  /**
   * Returns the next record.
   *
   * @param mayWait - false to return undefined when nothing was prefetched
   * @returns undefined when the consumer was closed
   * @throws ClientError when it cannot continue
   */
  next(mayWait = true): GroupWork | undefined | Promise<GroupWork | undefined> {
    if (this.#failure !== undefined) throw this.#failure;
    const taken = this.#reader.next(mayWait);
    if (!(taken instanceof Promise)) return taken && (this.#begin(taken) ?? this.next(mayWait));
    return taken.then((found) => {
      if (found === undefined && this.#failure !== undefined) throw this.#failure;
      return found && (this.#begin(found) ?? this.next(mayWait));
    });
  }

  /** Stops taking records, waits for those in progress, commits, and leaves the group. */
  close(timeoutMs: number = closeMs): Promise<void> {
    this.#closing ??= this.#close();
    const { clock } = this.#link.ports;
    const waitMs = Math.min(timeoutMs, closeMs);
    const timers = [
      clock.setTimer(waitMs, () => {
        for (const held of this.#held.values()) held.lose();
      }),
      clock.setTimer(waitMs + leaveMs, () => this.#isTooLate.resolve()),
    ];
    return this.#closing.finally(() => {
      for (const timer of timers) timer.cancel();
    });
  }

  assign(partitions: readonly TopicPartition[]): void {
    // A group leader that uses another client may assign topics to which this member does not subscribe.
    const own = partitions.filter(({ topic }) => topic === this.#topic.name);
    this.#hasAssignment = true;
    const added = own.map((partition) => new HeldPartition(partition));
    for (const held of added) this.#held.set(held.partition, held);
    if (added.length > 0) void this.#locate(added);
  }

  async revoke(partitions: readonly TopicPartition[]): Promise<void> {
    const moving = partitions.flatMap(({ partition }) => this.#held.get(partition) ?? []);
    this.#move(moving);
    await Promise.all(moving.map((held) => held.idle()));
    if (this.#hasCommits) await this.#commits.flush(moving);
    for (const held of moving) {
      held.lose();
      if (this.#held.get(held.partition) === held) this.#held.delete(held.partition);
    }
  }

  /** Rewinds to the committed offsets after an aborted transaction. */
  rewind(): void {
    const stale = [...this.#held.values()].filter(({ isMoving }) => !isMoving);
    this.#move(stale);
    for (const held of stale) held.lose();
    this.assign(stale);
  }

  loseAll(): void {
    const lost = [...this.#held.values()];
    this.#held.clear();
    for (const held of lost) held.lose();
    this.#move(lost);
  }

  /** @returns undefined if the partition was revoked meanwhile */
  #begin(taken: TakenRecord): GroupWork | undefined {
    const held = this.#held.get(taken.record.partition);
    if (held === undefined || held.source !== taken.batch.source) return undefined;
    const work = new TakenWork(taken, held, this.#owner);
    if (held.progress.size >= maxUnfinishedRecords) this.#fetcher.pause(taken.batch.source);
    return work;
  }

  #end(held: HeldPartition, { source }: FetchedBatch, isProcessed: boolean): void {
    if (source.isPaused && held.progress.size < maxUnfinishedRecords) this.#fetcher.resume(source);
    if (isProcessed && this.#hasCommits) this.#commits.schedule();
  }

  #move(partitions: readonly HeldPartition[]): void {
    for (const held of partitions) {
      held.isMoving = true;
      if (held.source !== undefined) this.#fetcher.delete(held.source);
    }
    this.onMoving();
  }

  async #hasModernGroups(): Promise<boolean> {
    const { group } = this.#options;
    const target = { coordinator: 'group', key: group } as const;
    const connection = await this.#link.retry(`find the coordinator of the group ${group}`, () =>
      this.#link.connect(target),
    );
    return connection.versionOf(apis.consumerGroupHeartbeat) !== undefined && connection.levelOf('group.version') > 0;
  }

  async #runMembership(isModern: boolean): Promise<void> {
    const { group, instanceId = null, rack = '', rebalanceTimeoutMs = 300_000, assign } = this.#options;
    const settings: MemberSettings = {
      groupId: group,
      instanceId,
      topic: this.#topic.name,
      rack,
      rebalanceTimeoutMs,
      assign,
    };
    const Protocol = isModern ? ModernMembership : ClassicMembership;
    const membership = new Protocol(this.#link, this.#lane, settings, this);
    this.#membership = membership;
    try {
      await membership.run();
    } catch (thrown) {
      const mayBeClassic = isModern && membership.identity.generation === 0 && thrown instanceof ClientError;
      if (mayBeClassic && classicErrors.has(thrown.kafkaError)) await this.#runMembership(false);
      else this.#fail(thrown);
    }
  }

  /** Starts reading at the committed offsets. */
  async #locate(added: readonly HeldPartition[]): Promise<void> {
    for (let failures = 1; ; failures++) {
      const left = added.filter(({ isMoving }) => !isMoving);
      if (left.length === 0 || this.#closing !== undefined || this.#membership === undefined) return;
      try {
        const partitions = left.map(({ partition }) => partition);
        const starts = await this.#beginning.find(this.#membership.identity, partitions);
        if (starts === undefined) continue;
        for (const held of left) {
          const start = starts.get(held.partition);
          if (!held.isMoving && start !== undefined) held.source = this.#fetcher.add(held, start);
        }
        return;
      } catch (thrown) {
        if (!this.#isPassing(thrown)) {
          this.#fail(thrown);
          return;
        }
        this.#link.forgetCoordinator('group', this.#options.group);
        await delay(this.#link.ports.clock, backoffMs(failures, retryBounds, this.#link.ports.random));
      }
    }
  }

  #isPassing(thrown: unknown): boolean {
    if (!(thrown instanceof ClientError) || this.#link.isClosed) return false;
    return thrown.retriable || isMembershipError(thrown);
  }

  #finishBatch(batch: FetchedBatch): void {
    reportMissing(batch, this.#options);
    const held = this.#held.get(batch.source.partition);
    if (held === undefined || held.source !== batch.source) return;
    const { nextOffset: offset, leaderEpoch, topicId } = batch;
    held.progress.pass({ offset, leaderEpoch, topicId });
    if (this.#hasCommits) this.#commits.schedule();
  }

  #fail(thrown: unknown): void {
    if (this.#closing === undefined) this.#failure ??= thrown;
    this.loseAll();
    this.#fetcher.wake();
  }

  async #close(): Promise<void> {
    this.#fetcher.wake();
    await Promise.race([this.#leave(), this.#isTooLate.promise]);
    this.#commits.stop();
    this.#fetcher.close();
    this.#link.closeLane(this.#lane);
  }

  async #leave(): Promise<void> {
    const held = [...this.#held.values()];
    this.#move(held);
    await Promise.all(held.map((each) => each.idle()));
    if (this.#hasCommits && this.#failure === undefined) await this.#commits.flush(held);
    await this.#membership?.leave();
  }
}
