import type { MetadataState, Topic } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import { isoTime } from './describe-losses.ts';
import { type MetadataObject, readIntactMetadata } from './find-metadata.ts';

/** Says which `--until` restores a topic that the newest of the objects lacks. */
export async function describeDeletion(
  store: ObjectStore,
  objects: readonly MetadataObject[],
  topic: string,
): Promise<string> {
  const deletion = await findDeletion(store, objects, topic);
  return deletion
    ? `it was deleted, and ${lastStateOf(deletion)}`
    : 'if it was deleted, give --until a time before that';
}

/** Clients create a deleted topic again, so the operator may mean an earlier topic with the name. Undefined if there is none. */
export async function describeEarlierTopic(
  store: ObjectStore,
  objects: readonly MetadataObject[],
  { name, topicId }: Topic,
): Promise<string | undefined> {
  const deletion = await findDeletion(store, objects, name, topicId);
  return deletion && `an earlier ${name} was deleted, and ${lastStateOf(deletion)}`;
}

/**
 * Finds the first object after the last deletion of a topic. A week can have thousands of objects, so the steps of the
 * search grow, and it may miss a topic that existed only briefly.
 *
 * @param objects - newest first
 * @param currentId - the id of the topic that has the name in the newest object
 */
async function findDeletion(
  store: ObjectStore,
  objects: readonly MetadataObject[],
  name: string,
  currentId?: string,
): Promise<MetadataObject | undefined> {
  const hasTopic = async (at: number): Promise<boolean> => {
    const topic = (await readIntactMetadata(store, objects[at]))?.topics.get(name);
    return topic !== undefined && topic.topicId !== currentId;
  };
  let without = 0;
  let found = 1;
  while (!(await hasTopic(found))) {
    if (found >= objects.length - 1) return undefined;
    without = found;
    found = Math.min(found + Math.ceil(found / 8), objects.length - 1);
  }
  for (let middle = (without + found) >> 1; middle > without; middle = (without + found) >> 1) {
    if (await hasTopic(middle)) found = middle;
    else without = middle;
  }
  return objects[without];
}

/**
 * Names the topics of a state that were deleted right after it. Their last records were uploaded for the deletion, and
 * so are in a later state.
 *
 * @param later - the objects that follow the state shortly, oldest first
 */
export async function describeLaterDeletions(
  store: ObjectStore,
  { topics }: MetadataState,
  later: readonly MetadataObject[],
  untilMs: number,
): Promise<readonly string[]> {
  const advice: string[] = [];
  const remaining = new Set(topics.values());
  for (const object of later) {
    const state = await readIntactMetadata(store, object);
    for (const topic of remaining) {
      if (state?.topicNamesById.has(topic.topicId) !== false) continue;
      remaining.delete(topic);
      // The requested state may be the last one with the topic already.
      if (object.timeMs - 1 > untilMs)
        advice.push(`${topic.name} was deleted shortly afterwards; ${lastStateOf(object)}`);
    }
  }
  return advice;
}

/**
 * Whether a time selects the last state that has a topic, as the one that {@link describeDeletion} names does.
 *
 * @param next - the first object after that time
 */
export async function isLastStateWith(
  store: ObjectStore,
  topicId: string,
  untilMs: number | undefined,
  next: MetadataObject | undefined,
): Promise<boolean> {
  if (untilMs === undefined) return true;
  return next?.timeMs === untilMs + 1 && (await readIntactMetadata(store, next))?.topicNamesById.has(topicId) === false;
}

const lastStateOf = (firstWithout: MetadataObject): string =>
  `--until ${isoTime(firstWithout.timeMs - 1)} restores its last records`;
