import { isMembershipError, type PausedPartitions } from '@streambus/client/parts';
import { toError, untilAborted } from '@streambus/runtime';
import { convertCommitError } from '../errors/convert-error.ts';
import type { RetryOptions } from '../types/connection.ts';
import type { ConsumerRunConfig } from '../types/consumer.ts';
import type { Logger } from '../types/logger.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import type { GroupMembership, JoinedGroup, MembershipDependencies } from './group-membership.ts';
import type { GroupOffsets, TopicCommits } from './group-offsets.ts';
import { PartitionReader } from './partition-reader.ts';
import type { StartOffsets } from './start-offsets.ts';

export interface RunDependencies extends MembershipDependencies {
  readonly logger: Logger;
  readonly config: ConsumerRunConfig;
  readonly paused: PausedPartitions;
  readonly retry: RetryOptions;
  readonly starts: StartOffsets;
}

export interface GenerationDependencies extends RunDependencies {
  /** Identifies the consumer, so that `stop` can detect that it is called from one of its own handlers. */
  readonly consumer: { applyPauses(): void; commit(topics: TopicCommits): Promise<void> };
  readonly stopping: AbortSignal;
  readonly membership: GroupMembership;
  readonly offsets: GroupOffsets;
}

/** The state of a member between two rebalances. */
export class Generation {
  readonly parts: GenerationDependencies;
  readonly joined: JoinedGroup;
  /** Keyed by `AssignedPartition.name`. */
  readonly partitions: Map<string, AssignedPartition> = new Map();
  readonly reader: PartitionReader;
  readonly #end = new AbortController();
  /** The error that ended the generation, if any. It may crash the consumer. */
  failure: unknown;

  constructor(parts: GenerationDependencies, joined: JoinedGroup) {
    this.parts = parts;
    this.joined = joined;
    this.reader = new PartitionReader(parts.link, parts.settings, parts.paused);
  }

  get assigned(): readonly AssignedPartition[] {
    return [...this.partitions.values()];
  }

  /**
   * The partitions whose positions may be committed: none once the member has joined again, because the coordinator
   * would accept the outdated positions under its new identity.
   */
  get committable(): readonly AssignedPartition[] {
    return this.parts.membership.identity === this.joined.identity ? this.assigned : [];
  }

  /** Aborted when the generation ends. */
  get signal(): AbortSignal {
    return this.#end.signal;
  }

  get isOver(): boolean {
    return this.#end.signal.aborted;
  }

  /** Ends the generation. Handlers finish their current message, and then the member rejoins. */
  end(failure?: unknown): void {
    this.failure ??= failure;
    if (this.isOver) return;
    this.#end.abort();
    this.reader.end();
    this.parts.membership.rejoin();
  }

  /** Resolves when a handler may start, or the generation is over. */
  async keepAlive(): Promise<void> {
    const { membership } = this.parts;
    // Handlers that do no I/O would never let the timer of the heartbeats fire.
    let wait = membership.dueHeartbeat() ?? membership.suspension();
    for (; wait !== undefined && !this.isOver; wait = membership.suspension())
      await untilAborted(wait, this.signal).catch(() => {});
  }

  /** Commits offsets of the application's choice. @throws a kafkajs error */
  async commit(topics: TopicCommits): Promise<void> {
    await this.parts.offsets.commit(this.assigned, topics).catch((thrown) => {
      this.#endIfOutdated(thrown);
      throw convertCommitError(thrown);
    });
  }

  /** Stores where the group starts, so that a successor skips nothing. @throws ClientError */
  async commitStarts(): Promise<void> {
    if (!this.parts.config.autoCommit) return;
    await this.parts.offsets.commitStarts(this.committable).catch((thrown) => {
      this.#endIfOutdated(thrown);
      throw thrown;
    });
  }

  async autoCommit(isWanted: (partition: AssignedPartition) => boolean = () => true): Promise<void> {
    if (this.parts.config.autoCommit) await this.#commitProcessed(this.committable.filter(isWanted));
  }

  /** Commits if `autoCommitInterval` or `autoCommitThreshold` is reached, even if `autoCommit` is false. */
  async commitIfNecessary(): Promise<void> {
    if (this.parts.offsets.isDue(this.partitions.values())) await this.#commitProcessed(this.committable);
  }

  async #commitProcessed(partitions: readonly AssignedPartition[]): Promise<void> {
    const { offsets, logger, settings } = this.parts;
    await offsets.commit(partitions).catch((thrown) => {
      // A failed commit loses nothing: the messages are redelivered to this member or to another one.
      this.#endIfOutdated(thrown);
      logger.warn(`Offsets could not be committed: ${toError(thrown).message}`, { groupId: settings.groupId });
    });
  }

  #endIfOutdated(thrown: unknown): void {
    if (isMembershipError(thrown, this.joined.identity, this.parts.membership.identity)) this.end();
  }
}
