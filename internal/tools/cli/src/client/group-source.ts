import type { ClusterLink, GroupWork } from '@streambus/client/tools';
import { delay, nameSome } from '@streambus/runtime';
import type { OnWarning } from '../output/warning.ts';
import type { ConsumedRecord, RecordSource } from '../records/record.ts';
import { replacedError, toConsumed } from './partition-source.ts';

export interface GroupSourceOptions {
  readonly cluster: ClusterLink;
  readonly topics: readonly string[];
  readonly group: string;
  /** 1 to read committed records only. */
  readonly isolationLevel: number;
  readonly checkCrcs: boolean;
  /** The start position of a group without committed offsets. */
  readonly fromBeginning: boolean;
  /** Ends at the offsets that the assigned partitions had at the start. */
  readonly exitOnEnd: boolean;
  readonly stop: AbortSignal;
  readonly notice: OnWarning;
  /** Receives a message about records that no longer exist. */
  readonly onSkipped: OnWarning;
  /** Receives a message about records that were written out, but whose offsets `close` could not commit. */
  readonly onUncommitted: OnWarning;
  /** Called if a leader may have been replaced, so that the topic may have further records. */
  readonly onUnconfirmed?: (topic: string) => void;
}

/** Records are written together up to this number. */
const maxTakenRecords = 2000;
/** How long other members may wait for this one to release a partition while its output is not being read. */
const rebalanceTimeoutMs = 30_000;
const lookEveryMs = 100;
/** A new member gets its partitions only after other members have released them. */
const assignmentMs = 5000;

/**
 * Reads as a member of a consumer group. Offsets are committed after their records were written out, so that what was not
 * written is read again by the next member.
 */
export async function createGroupSource(options: GroupSourceOptions): Promise<RecordSource> {
  const { cluster, topics, group, isolationLevel, fromBeginning, exitOnEnd, stop, onSkipped } = options;
  const { edges, findPlaces, GroupConsumer, Subscription } = await import('@streambus/client/tools');
  const ends = new Map<string, ReadonlyMap<number, number>>();
  for (const topic of exitOnEnd ? topics : []) {
    const all = (cluster.view.topic(topic)?.partitions ?? []).map(({ index }) => index);
    const onUnconfirmed = () => options.onUnconfirmed?.(topic);
    ends.set(topic, await findPlaces(cluster, topic, all, { timestamp: edges.end, isolationLevel, onUnconfirmed }));
  }
  const endOf = (topic: string, partition: number): number => ends.get(topic)?.get(partition) ?? 0;
  const consumer = new GroupConsumer(cluster, new Subscription(topics), {
    // Use the classic protocol, so that joining briefly does not migrate the group to another protocol.
    isClassic: true,
    checkCrcs: options.checkCrcs,
    group,
    from: fromBeginning ? 'beginning' : 'end',
    uncommitted: isolationLevel === 0,
    rebalanceTimeoutMs,
    onMissing({ topic, partition, reason, from, to }) {
      // An offset beyond the end was committed for an earlier log.
      if (exitOnEnd && reason === 'replaced' && to <= endOf(topic, partition))
        throw replacedError({ topic, partition });
      onSkipped(
        `${topic}-${partition} continues after offset ${to - 1}: records from offset ${from} on are gone`,
        'SB_RECORDS_GONE',
      );
    },
  });
  const { clock } = cluster.ports;
  const startedMs = clock.monotonicMs();
  /** The partitions in which a record after the end has arrived. */
  const passed = new Set<string>();
  const isAtEnd = (): boolean => {
    const { positions } = consumer;
    if (positions === undefined) return false;
    if (positions.length === 0) return clock.monotonicMs() - startedMs > assignmentMs;
    return positions.every(
      ({ topic, partition, offset = -1 }) => offset >= endOf(topic, partition) || passed.has(`${topic}-${partition}`),
    );
  };
  const end = (): void => void consumer.close();
  stop.addEventListener('abort', end, { once: true });
  await consumer.start();

  const works = new Map<ConsumedRecord, GroupWork>();
  let waiting: Promise<GroupWork | undefined> | undefined;
  /** Resolves with undefined at the end. */
  const first = async (): Promise<GroupWork | undefined> => {
    waiting ??= Promise.resolve(consumer.next());
    while (exitOnEnd) {
      const found = await Promise.race([waiting, delay(clock, lookEveryMs).then(() => 'none' as const)]);
      if (found !== 'none') break;
      if (!isAtEnd()) continue;
      if (consumer.positions?.length === 0)
        options.notice(`other members of the group ${group} have all partitions`, 'SB_NO_PARTITIONS');
      return undefined;
    }
    const work = await waiting;
    waiting = undefined;
    return work;
  };
  return {
    async next() {
      const records: ConsumedRecord[] = [];
      for (;;) {
        const work = await (records.length === 0 ? first() : consumer.next(false));
        if (work === undefined) break;
        const { topic, partition, offset, timestamp, encoded } = work.record;
        if (exitOnEnd && offset >= endOf(topic, partition)) {
          // The next run begins with this record.
          consumer.partitions.setPaused([{ topic, partition }], true);
          passed.add(`${topic}-${partition}`);
          work.abandon();
          continue;
        }
        const record = toConsumed(topic, partition, {
          offset,
          timestamp,
          ...encoded,
          headers: work.record.listHeaders(),
        });
        works.set(record, work);
        records.push(record);
        if (records.length === maxTakenRecords) break;
      }
      return records.length === 0 ? undefined : records;
    },
    async done(records) {
      for (const record of records) works.get(record)?.finish();
      for (const record of records) works.delete(record);
    },
    async close() {
      stop.removeEventListener('abort', end);
      for (const work of works.values()) work.abandon();
      const { uncommitted = [] } = await consumer.close();
      cluster.close();
      if (uncommitted.length === 0) return;
      const names = nameSome(uncommitted.map(({ topic, partition }) => `${topic}-${partition}`));
      options.onUncommitted(
        `the offsets of ${names} were not committed, so the group ${group} may repeat records`,
        'SB_OFFSETS_UNCOMMITTED',
      );
    },
  };
}
