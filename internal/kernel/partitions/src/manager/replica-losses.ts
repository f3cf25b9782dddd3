import { moveDamagedPart } from '@streambus/log';
import type { OpenedPartition, ReplicaMemory } from '@streambus/replication';
import { type Disk, type Logger, reportIfProgrammingError } from '@streambus/runtime';
import { damagedDirectoryOf, preserveDamagedFiles } from '../disk/damaged-files.ts';
import { type Loss, type LostReplica, lossError, outdatedError } from '../failures/replica-loss.ts';
import type { HostedReplica } from './hosted-replica.ts';

export interface ReplicaLossesDependencies {
  readonly disk: Disk;
  readonly logger: Logger;
  /** Called when a replica lacks acknowledged records. It is not used until {@link ReplicaFailures.markLossReported}. */
  readonly onLoss?: (replica: LostReplica) => void;
}

/** A replica whose log has just been opened. */
export interface FoundReplica {
  readonly opened: OpenedPartition;
  readonly memory: ReplicaMemory | undefined;
  readonly isNew: boolean;
  readonly isCompacted: boolean;
}

/** Detects replicas that lost records, and keeps their damaged files until the replica is in sync again. */
export class ReplicaLosses {
  readonly #dependencies: ReplicaLossesDependencies;

  constructor(dependencies: ReplicaLossesDependencies) {
    this.#dependencies = dependencies;
  }

  /** Marks a replica as one that lacks records, and reports it. */
  begin(replica: HostedReplica, loss: Loss): void {
    const { logger, onLoss } = this.#dependencies;
    const { topic, partition } = replica;
    replica.loss = loss;
    replica.isRebuilt = false;
    logger.error(
      { err: loss.error, topic: topic.name, partition },
      'a replica lost records; it is copied again from another replica that has them, or else see: streambus cluster elect-leader --unclean --dry-run',
    );
    if (!loss.isReported) onLoss?.({ name: topic.name, topicId: topic.topicId, partition, lacks: loss.lacks });
  }

  /** Moves damaged files out of the replica's directory, so that the rest can be opened. */
  async beforeOpening(
    replica: HostedReplica,
    { isNew, memory }: Pick<FoundReplica, 'isNew' | 'memory'>,
  ): Promise<void> {
    const { topic, partition, loss } = replica;
    if (loss?.damage !== undefined) {
      if (loss.isOutdated === true) await memory?.lower(0);
      const directory = topic.directory.pathOf(partition);
      await moveDamagedPart(this.#dependencies.disk, {
        directory,
        damage: loss.damage,
        to: damagedDirectoryOf(directory),
      });
      loss.damage = undefined;
      replica.hasDamagedFiles = true;
    } else if (!isNew) {
      replica.hasDamagedFiles ||= await topic.directory.hasDamaged(partition);
    }
  }

  /** Compares the records that were found with the saved high watermark. */
  afterOpening(replica: HostedReplica, { opened, memory, isNew, isCompacted }: FoundReplica): void {
    const { logger } = this.#dependencies;
    const { topic, partition, role } = replica;
    const { logEndOffset } = opened.partition;
    const label = `${topic.name}-${partition}`;
    const mayBeOutdated = role.kind === 'follower' && role.mayBeOutdated;
    if (replica.loss !== undefined) {
      const fields = { topic: topic.name, partition, fromOffset: logEndOffset };
      logger.info(fields, 'copying a replica again because it lost records');
    } else if (memory !== undefined && opened.missing !== undefined) {
      const error = lossError(label, topic.directory.pathOf(partition), memory, logEndOffset);
      this.begin(replica, { lacks: opened.missing, error, isReported: false, damage: undefined });
    } else if (!isNew && mayBeOutdated && isCompacted && logEndOffset > 0) {
      const error = outdatedError(label);
      const fields = { topic: topic.name, partition, why: error.message };
      logger.info(fields, 'copying a replica of a compacted topic from the start');
      const damage = { file: undefined, position: 0 };
      replica.loss = { lacks: 'everything', error, isReported: false, isOutdated: true, damage };
      // The replica may have joined the ISR just before a crash. The controller must know before its records go.
      this.#dependencies.onLoss?.({ name: topic.name, topicId: topic.topicId, partition, lacks: 'everything' });
    }
  }

  /**
   * Clears the loss state when the replica is in sync or has become the leader. Returns a function that deletes the
   * damaged files, or preserves them if their records may not be recovered; undefined if there are no such files.
   */
  end(replica: HostedReplica): (() => Promise<void>) | undefined {
    const { logger, disk } = this.#dependencies;
    const { partition, role, loss, hasDamagedFiles } = replica;
    if (loss?.isReported === false) return undefined;
    replica.loss = undefined;
    replica.hasDamagedFiles = false;
    const topic = replica.topic.name;
    const isUnclean = loss !== undefined && role.kind === 'leader';
    if (isUnclean) {
      const message = 'a replica that lost records became leader in an unclean election: the lost records are gone';
      logger.warn({ topic, partition }, message);
    } else if (loss !== undefined) {
      logger.info({ topic, partition }, 'a replica that had lost records is complete again');
    }
    if (!hasDamagedFiles) return undefined;
    const directory = replica.topic.directory.pathOf(partition);
    // A leader that finds such files at its start may have been elected uncleanly just before a crash.
    const isRecovered = role.kind !== 'leader' || (loss === undefined && replica.isRebuilt === true);
    return () =>
      (isRecovered ? disk.remove(damagedDirectoryOf(directory)) : preserveDamagedFiles(disk, directory)).catch(
        (thrown: unknown) => {
          reportIfProgrammingError(thrown);
          logger.warn({ err: thrown, topic, partition }, 'cannot remove the damaged files of a replica');
        },
      );
  }
}
