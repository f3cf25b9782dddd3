import type { MetadataState } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import { isDamage } from '../format/backup-error.ts';
import { decodeMetadataObject } from '../format/metadata-object.ts';
import { isoTime } from './describe-losses.ts';
import type { MetadataObject } from './find-metadata.ts';

/**
 * Says which `--until` restores a topic that the newest of the objects lacks. A week can have thousands of objects, so
 * the steps of the search grow, and it may miss a topic that existed only briefly.
 *
 * @param objects - newest first
 */
export async function describeDeletion(
  store: ObjectStore,
  objects: readonly MetadataObject[],
  topic: string,
): Promise<string> {
  const hasTopic = async (at: number): Promise<boolean> => (await read(store, objects[at]))?.topics.has(topic) === true;
  let without = 0;
  let found = 1;
  while (!(await hasTopic(found))) {
    if (found >= objects.length - 1) return 'if it was deleted, give --until a time before that';
    without = found;
    found = Math.min(found + Math.ceil(found / 8), objects.length - 1);
  }
  for (let middle = (without + found) >> 1; middle > without; middle = (without + found) >> 1) {
    if (await hasTopic(middle)) found = middle;
    else without = middle;
  }
  return `it was deleted, and ${lastStateOf(objects[without])}`;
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
    const state = await read(store, object);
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
  return next?.timeMs === untilMs + 1 && (await read(store, next))?.topicNamesById.has(topicId) === false;
}

const lastStateOf = (firstWithout: MetadataObject | undefined): string =>
  `--until ${isoTime((firstWithout?.timeMs ?? 1) - 1)} restores its last records`;

async function read(store: ObjectStore, object: MetadataObject | undefined): Promise<MetadataState | undefined> {
  try {
    return object && (await decodeMetadataObject(object.key, (await store.get(object.key)).bytes));
  } catch (thrown) {
    if (!isDamage(thrown)) throw thrown;
    return undefined;
  }
}
