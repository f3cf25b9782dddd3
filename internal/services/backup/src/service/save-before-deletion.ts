import type { MetadataState, Topic } from '@streambus/metadata';
import { type Clock, delay, fallbackTo, type Logger, onAbort, partitionKey, withDeadline } from '@streambus/runtime';
import { nameMany } from '../restoring/describe-losses.ts';

export interface DeletionDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metadata: () => MetadataState;
  /** Calls `BackupService.flush` on a broker. */
  readonly flush: (brokerId: number, partitions: readonly string[], signal: AbortSignal) => Promise<boolean>;
}

/** A deletion must stay possible without the store, for instance to free a full disk. */
const maxWaitMs = 15_000;
const backoffMs = 500;

/**
 * Uploads the records of topics that are about to be deleted. Every running broker takes part, because a restore also
 * needs the controller's metadata and the coordinators' group offsets. The topics still exist meanwhile, so after a
 * restart or a failover the new leader is asked. What is not confirmed in time is logged.
 *
 * @returns whether everything was confirmed
 */
export async function saveBeforeDeletion(
  topics: readonly Topic[],
  timeoutMs: number,
  { clock, logger, metadata, flush }: DeletionDependencies,
): Promise<boolean> {
  const savedKeys = new Set<string>();
  const flushedBrokers = new Set<number>();
  const findUnsaved = () => partitionsOf(topics, metadata()).filter(({ key }) => !savedKeys.has(key));
  const findUnflushed = () =>
    Array.from(metadata().brokers.values()).flatMap(({ brokerId, status }) =>
      status !== 'fenced' && !flushedBrokers.has(brokerId) ? brokerId : [],
    );
  const isDone = (): boolean => findUnsaved().length === 0 && findUnflushed().length === 0;
  const askAll = (signal: AbortSignal): Promise<unknown> => {
    const byLeader = Map.groupBy(findUnsaved(), ({ leader }) => leader);
    const asked = Array.from(new Set([...byLeader.keys(), ...findUnflushed()]), async (brokerId) => {
      const keys = byLeader.get(brokerId)?.map(({ key }) => key) ?? [];
      if (brokerId === undefined || !(await flush(brokerId, keys, signal).catch(fallbackTo(false)))) return;
      flushedBrokers.add(brokerId);
      for (const key of keys) savedKeys.add(key);
    });
    return Promise.all(asked);
  };
  const askUntilDone = async (signal: AbortSignal): Promise<void> => {
    const timeout = new Promise<void>((resolve) => onAbort(signal, resolve));
    while (!signal.aborted) {
      await Promise.race([askAll(signal), timeout]);
      if (isDone()) return;
      await delay(clock, backoffMs, signal).catch(() => {});
    }
  };
  await withDeadline(askUntilDone, { clock, timeoutMs: Math.min(timeoutMs, maxWaitMs) });
  if (isDone()) return true;
  logger.warn(
    { partitions: nameMany(findUnsaved().map(({ name }) => name)), brokers: findUnflushed() },
    'deleting topics before the backup has confirmed their newest records',
  );
  return false;
}

/** The current partitions of those topics that still exist. */
function partitionsOf(topics: readonly Topic[], state: MetadataState) {
  return topics.flatMap(({ name, topicId }) => {
    const current = state.topics.get(name);
    if (current?.topicId !== topicId) return [];
    return current.partitions.map(({ leader }, partition) => ({
      key: partitionKey(topicId, partition),
      name: `${name}-${partition}`,
      leader,
    }));
  });
}
