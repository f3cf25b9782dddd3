import type { ShareFetchRequest } from '@streambus/kafka';
import { memoryBudgetsOf } from '@streambus/settings';
import type { ShareServices } from './share-services.ts';
import { partitionKey, type SessionPartition, type ShareSession } from './share-sessions.ts';

/**
 * A session keeps partitions that do not exist, because this broker's metadata may lag, and a member names each
 * partition only once.
 */
const maxUnknownPartitions = 1000;
/** This many claimed offsets take the memory of one partition. */
const offsetsPerPartition = 25;

/**
 * Adds the partitions that the member names to its session, and removes those that it forgets.
 *
 * @returns false if that exceeds a limit. The session is then unchanged
 */
export function updatePartitions(services: ShareServices, session: ShareSession, request: ShareFetchRequest): boolean {
  const { groupId, partitions } = session;
  const changed = findChanges(services, session, request);
  if (changed === undefined) return false;
  if (changed.size === 0 && request.forgottenTopicsData.length === 0) return true;

  const next = new Map([...partitions, ...changed]);
  for (const { topicId, partitions: forgotten } of request.forgottenTopicsData) {
    for (const partition of forgotten) next.delete(partitionKey({ topicId, partition }));
  }
  const kept = [...next.values()];
  const unknown = kept.filter((partition) => isUnknown(services, partition));
  const addsUnknown = unknown.some((partition) => !partitions.has(partitionKey(partition)));
  if (addsUnknown && unknown.length > maxUnknownPartitions) return false;
  const weight = kept.reduce((sum, { claimed }) => sum + 1 + (claimed?.length ?? 0) / offsetsPerPartition, 0);
  const total = services.sessions.weight - session.weight + weight;
  if (weight > session.weight && total > memoryBudgetsOf(services.config).fetchSessionPartitions) return false;

  session.weight = weight;
  for (const key of partitions.keys()) if (!next.has(key)) partitions.delete(key);
  for (const [key, partition] of next) {
    const known = partitions.get(key);
    if (known === partition) continue;
    if (known !== undefined) {
      known.claimed = partition.claimed;
      known.resuming = undefined;
      // The claim covers them, and the member may have acquired them again.
      known.unsent = undefined;
    } else {
      partitions.set(key, partition);
      services.sharePartitions.refresh({ groupId, ...partition });
    }
  }
  return true;
}

/** Returns the partitions that are new or have a new claim; undefined as soon as too many are unknown. */
function findChanges(
  services: ShareServices,
  { partitions }: ShareSession,
  { topics, wantsExtensions }: ShareFetchRequest,
): ReadonlyMap<string, SessionPartition> | undefined {
  const changed = new Map<string, SessionPartition>();
  let unknown = 0;
  for (const { topicId, partitions: named } of topics) {
    for (const { partitionIndex: partition, claimsLeases, heldOffsets } of named) {
      const key = partitionKey({ topicId, partition });
      if (partitions.has(key) || changed.has(key)) {
        if (claimsLeases) changed.set(key, { topicId, partition, claimed: heldOffsets });
        continue;
      }
      if (isUnknown(services, { topicId, partition }) && ++unknown > maxUnknownPartitions) return undefined;
      // An older worker of StreamBus has dropped its records, so it rightly claims none.
      changed.set(key, { topicId, partition, claimed: wantsExtensions ? heldOffsets : undefined });
    }
  }
  return changed;
}

function isUnknown({ store: { state } }: ShareServices, { topicId, partition }: SessionPartition): boolean {
  return state.topics.get(state.topicNamesById.get(topicId) ?? '')?.partitions[partition] === undefined;
}
