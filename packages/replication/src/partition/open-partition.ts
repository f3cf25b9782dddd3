import { type Compression, compressionTypes } from '@streambus/kafka';
import { type Log, type LogError, type LogObserver, openLog, type RecoveryReport } from '@streambus/log';
import { checkFields, directoryOf, is } from '@streambus/runtime';
import { partitionErrorOf } from '../errors/partition-error.ts';
import { recordBatchFormatWith } from '../records/record-batch-format.ts';
import { checkSettings } from '../settings/check-settings.ts';
import { PartitionState } from '../state/partition-state.ts';
import type { Partition, PartitionDependencies, PartitionOptions } from './partition.ts';
import { Replica } from './replica.ts';
import { type MissingRecords, missingRecords } from './replica-memory.ts';

/** Also with `interval` and `os`: thousands of partitions cannot afford a checkpoint after each sync. */
const checkpointBytes = 32 * 1024 * 1024;

const optionalObject = is.optional(is.object);

// Plain rules, because a broker opens thousands of partitions at its start.
const optionRules = {
  topic: is.string,
  partition: is.integer(),
  brokerId: is.integer(),
  directory: is.optional(is.nonEmptyString),
  folder: is.optional(is.nonEmptyString),
  isNew: is.optional(is.boolean),
  settings: is.object,
  memory: optionalObject,
  remote: is.optional(is.function),
  lagTimeMaxMs: is.optional(is.number()),
};

const dependencyRules = {
  disk: is.disk,
  clock: is.clock,
  logger: is.logger,
  compression: is.withMethods('a Compression', 'load'),
  resources: optionalObject,
  observer: optionalObject,
  brokers: optionalObject,
  refuseCopies: is.optional(is.function),
};

/** The result of {@link openPartition}. */
export interface OpenedPartition {
  readonly partition: Partition;
  readonly recovery: RecoveryReport;
  /**
   * The records that are missing according to {@link PartitionOptions.memory}. A replica that lacks records must not
   * be elected or count as in sync.
   */
  readonly missing: MissingRecords | undefined;
}

/**
 * Opens a replica of a partition, and recovers its log and its state. It is neither leader nor follower yet.
 *
 * @throws PartitionError `PARTITION_DAMAGED`, `PARTITION_STORAGE_FAILED`
 */
export async function openPartition(
  options: PartitionOptions,
  dependencies: PartitionDependencies,
): Promise<OpenedPartition> {
  checkFields('openPartition', dependencies, dependencyRules);
  checkFields('openPartition', options, optionRules, dependencies.logger);
  checkSettings(options.settings, dependencies.logger);
  const { topic, partition, settings, memory, isNew = false } = options;
  const directory = directoryOf('openPartition', options);
  const { disk, clock, resources, observer, compression } = dependencies;
  const logger = dependencies.logger.child({ topic, partition });
  let opened: Log | undefined;
  let replica: Replica | undefined;
  const events = new LogEvents(observer);
  let partitionState: PartitionState | undefined;
  try {
    const { log, recovery } = await openLog(
      {
        checkpointBytes,
        ...settings.log,
        directory,
        isNew,
        format: recordBatchFormatWith((offset) => partitionState?.epochs.epochOf(offset) ?? -1),
      },
      {
        disk,
        clock,
        logger,
        ...(resources && { resources }),
        observer: events,
      },
    );
    opened = log;
    const remembered = Math.min(memory?.highWatermark ?? 0, log.endOffset);
    const highWatermark = (): number => replica?.highWatermark ?? Math.max(remembered, log.startOffset);
    partitionState = new PartitionState(directory, log, {
      disk,
      clock,
      logger,
      highWatermark,
      rememberedEpoch: memory?.epoch,
    });
    // All records are durable here: the log's recovery has synced those that a killed process left unsynced.
    if (!recovery.isNew) await partitionState.restore();
    const missing = missingRecords(log, memory);
    replica = new Replica({ ...options, directory }, dependencies, { log, partitionState, logger });
    events.passTo(replica);
    // Compacted topics need to decompress every batch to check its keys, so the codecs are loaded before the first
    // append.
    if (settings.compacted && !('inspect' in compression)) await loadCodecs(compression);
    return { partition: replica, recovery, missing };
  } catch (thrown) {
    await opened?.close();
    throw partitionErrorOf(`${topic}-${partition}`, thrown);
  }
}

/** Passes the events of a log to its replica, once that exists. */
class LogEvents implements LogObserver {
  #replica: Replica | undefined;
  readonly #observer: PartitionDependencies['observer'];

  constructor(observer: PartitionDependencies['observer']) {
    this.#observer = observer;
  }

  passTo(replica: Replica): void {
    this.#replica = replica;
  }

  onAdvanced(): void {
    this.#replica?.advanced();
  }

  wantsUnsyncedFrames(): boolean {
    return (this.#replica?.registration?.replicas.length ?? 0) > 1;
  }

  onRejected(_log: Log, error: LogError): void {
    this.#replica?.rejected(error);
  }

  onSync(durationMs: number, bytes: number): void {
    this.#observer?.onSync?.(durationMs, bytes);
  }
}

async function loadCodecs(compression: Compression): Promise<void> {
  await Promise.allSettled(compressionTypes.map((type) => compression.load(type)));
}
