import { decodeRecords, type RecordProcessor } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { type Clock, createTurns } from '@streambus/runtime';
import { SeenIds } from '../queue/seen-ids.ts';
import type { SeenId, TargetPartition, WaitingRecord } from '../records/stored-records.ts';
import { identityOf, readDeliveries, scheduleNameOf } from '../sources/delivered-records.ts';
import { findHeldBack } from '../sources/held-back-reader.ts';
import { Fingerprints, hashKey } from './fingerprints.ts';
import {
  type Item,
  isPosition,
  isRecord,
  partitionOf,
  positionItem,
  recordItem,
  recordOf,
  removal,
  scheduleName,
  scheduleOf,
  seenItem,
  seenOf,
} from './items.ts';
import type { QueueClient } from './queue-client.ts';

/** The position of a partition that has been released. */
const released = Number.MAX_SAFE_INTEGER;
/** The source's clock may be this far ahead. */
const maxSkewMs = 60_000;
const readBytes = 1024 * 1024;

export interface ReleaseDependencies {
  readonly partition: Partition;
  readonly queues: QueueClient;
  readonly clock: Clock;
  readonly processor: RecordProcessor;
}

/** Drops the runs of a topic's own schedules that fell due while it was read-only: the other cluster may have sent them. */
export async function skipRuns(target: TargetPartition, { queues, clock }: ReleaseDependencies): Promise<void> {
  const nowMs = clock.wallTimeMs();
  const schedules = await queues.schedules();
  if (schedules.length === 0) return;
  const due = await listOwn(target, schedules, queues, (item) => isRecord(item) && item.timeMs <= nowMs);
  for await (const items of queues.read(due))
    await queues.write('release', items.filter((item) => contentOf(item).schedule !== undefined).map(removal));
  await queues.write(
    'skip',
    schedules.map((item) => ({ ...item, timeMs: nowMs, value: null })),
  );
}

/**
 * Brings the copied items up to the end of the copied log, which is newer than they are after a failover. It adds the
 * delayed records that the source has accepted since, and removes the records and runs that it has delivered.
 *
 * @throws CopyRefused, PartitionError, KafkaError
 */
export async function catchUpWithLog(
  target: TargetPartition,
  { sourceId, isDelaying }: { readonly sourceId: string; readonly isDelaying: boolean },
  dependencies: ReleaseDependencies,
): Promise<void> {
  const { queues, clock, partition } = dependencies;
  const nowMs = clock.wallTimeMs();
  const mayBeSent = ({ timeMs }: Item): boolean => timeMs <= nowMs + maxSkewMs;
  const all = await queues.schedules();
  const schedules = all.filter((item) => mayBeSent(item) && !scheduleOf(item)?.isPaused);
  const own = await listOwn(target, all, queues, (item) => !isRecord(item) || mayBeSent(item));
  const position = own.find(isPosition)?.offset;
  if (position === released) return;
  const seen = new SeenIds(clock);
  seen.add(target, own.filter((item) => !isRecord(item)).map(seenOf));
  const listed = new Set(own.map(({ id }) => id));
  // Without a position, the source had no delayed records at the last comparison, or the first one has not ended.
  const fromOffset = position ?? (isDelaying ? 0 : released);
  const added: Item[] = [];
  const ids: SeenId[] = [];
  let isCopied: ((item: Item) => boolean) | undefined;
  for await (const accepted of readAccepted(sourceId, fromOffset, dependencies)) {
    isCopied ??= await findCopied(target, fromOffset, queues);
    const checked = seen.check(
      target,
      accepted.filter((record) => !isCopied?.(recordItem(target, record))),
    );
    seen.add(target, checked.added);
    for (const id of checked.added) ids.push(id);
    const items = checked.kept.map((record) => recordItem(target, record));
    for (const item of items.filter(mayBeSent)) added.push(item);
    // There may be millions, so those that cannot have been delivered are stored at once.
    await queues.write(
      'release',
      items.filter((item) => !mayBeSent(item)),
    );
  }

  /** The records that may have been delivered, by their content. */
  const due = new Map<string, Item[]>();
  const lastRuns = new Map<string, number>();
  const noteRun = (name: string | undefined, dueMs: number): void => {
    if (name !== undefined) lastRuns.set(name, Math.max(dueMs, lastRuns.get(name) ?? 0));
  };
  let sinceMs = schedules.reduce((least, { timeMs }) => Math.min(least, timeMs), Number.POSITIVE_INFINITY);
  const noteDue = (item: Item): void => {
    const { identity, schedule } = contentOf(item);
    const twins = due.get(identity) ?? [];
    due.set(identity, twins);
    twins.push({ ...item, value: null });
    noteRun(schedule, item.timeMs);
    sinceMs = Math.min(sinceMs, item.timeMs);
  };
  for await (const items of queues.read(own.filter(isRecord))) items.forEach(noteDue);
  added.forEach(noteDue);

  const delivered = new Map<string, Item>();
  const first = Number.isFinite(sinceMs) ? await partition.offsetForTimestamp(sinceMs) : undefined;
  for await (const records of readDeliveries(partition, first?.offset ?? released, dependencies)) {
    for (const { record, dueMs } of records) {
      noteRun(scheduleNameOf(record), dueMs);
      const item = due.get(identityOf(record, dueMs))?.shift();
      if (item !== undefined) delivered.set(item.id, item);
    }
  }
  const runs = schedules.flatMap((item) => {
    const lastMs = lastRuns.get(scheduleName(item));
    // Producers can write these headers too, and must not cancel future runs.
    return lastMs === undefined ? [] : [{ ...item, timeMs: Math.min(lastMs, nowMs + maxSkewMs), value: null }];
  });
  await queues.write('skip', runs);
  // The ids follow their records, which a repeated call would otherwise take for duplicates.
  const changes = [
    ...added.filter(({ id }) => !delivered.has(id)),
    ...[...delivered.values()].filter(({ id }) => listed.has(id)).map(removal),
    ...ids.map((id) => seenItem(target, id)),
  ];
  if (changes.length > 0 || position !== undefined || isCopied !== undefined)
    await queues.write('release', [...changes, positionItem(target, released)]);
}

function listOwn(
  target: TargetPartition,
  schedules: readonly Item[],
  queues: QueueClient,
  isWanted: (item: Item) => boolean,
): Promise<readonly Item[]> {
  const own = [positionItem(target, 0), ...schedules].map((item) => queues.queueOf(item));
  return queues.records(own, (item) => isWanted(item) && partitionOf(item).partition === target.partition);
}

/** @returns whether the partition's queue has a record, of those from an offset on */
async function findCopied(
  target: TargetPartition,
  fromOffset: number,
  queues: QueueClient,
): Promise<(item: Item) => boolean> {
  const table = new Fingerprints(0, Number.POSITIVE_INFINITY);
  for await (const page of queues.pages('records', { queues: [queues.homeOf(positionItem(target, 0))] })) {
    for (const item of page.filter(isRecord))
      if (partitionOf(item).partition === target.partition && recordOf(item).offset >= fromOffset)
        table.add(hashKey(0, item.id), item);
  }
  return (item) => table.compare(hashKey(0, item.id), item) !== 'absent';
}

function contentOf(item: Item): { readonly identity: string; readonly schedule: string | undefined } {
  const [record] = decodeRecords(item.value ?? new Uint8Array());
  return record === undefined
    ? { identity: '', schedule: undefined }
    : { identity: identityOf(record, item.timeMs), schedule: scheduleNameOf(record) };
}

/** The delayed records that the source topic has accepted from an offset on. */
async function* readAccepted(
  topicId: string,
  sinceOffset: number,
  { partition, clock, processor }: ReleaseDependencies,
): AsyncGenerator<readonly WaitingRecord[]> {
  const options = { topicId, clock, processor, maxBytes: readBytes, enoughRecords: Number.POSITIVE_INFINITY };
  const turns = createTurns(clock, undefined, 1);
  for (let fromOffset = Math.max(sinceOffset, partition.earliestOffset); ;) {
    const found = await findHeldBack(partition, fromOffset, options);
    if (found === undefined) return;
    const records = found.batches.flatMap((batch) => batch.records);
    if (records.length > 0) yield records;
    fromOffset = found.nextOffset;
    if (turns.isOver()) await turns.next();
  }
}
