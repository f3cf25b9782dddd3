import type { FetchedBatch, Fetcher, PartitionFetch } from '@streambus/client/tools';
import {
  batchCompression,
  batchTimestampType,
  createCompression,
  decodeRecords,
  type KafkaRecord,
} from '@streambus/kafka';
import { type Clock, fallbackTo } from '@streambus/runtime';
import type { OnWarning } from '../output/warning.ts';
import type { ConsumedRecord, RecordSource } from '../records/record.ts';
import { findStarts, type StartDependencies, type StartOffset } from './partition-offsets.ts';
import type { StartPosition } from './start-position.ts';

export interface PartitionSourceOptions extends StartDependencies {
  readonly topics: readonly string[];
  readonly from: StartPosition;
  readonly checkCrcs: boolean;
  /** Ends at the offsets that the partitions had at the start, or before `until`. */
  readonly exitOnEnd: boolean;
  readonly stop: AbortSignal;
  /** Whether an offset is only in the remote storage. */
  readonly isRemote: (topic: string, partition: number, offset: number) => Promise<boolean>;
  /** Receives a message about records that no longer exist. Default: `notice`. */
  readonly onSkipped?: OnWarning;
}

/** Fetched ahead while records are written. */
const maxAheadBytes = 16 * 1024 * 1024;
/** Records are written together up to this size. */
const maxTakenBytes = 1024 * 1024;
/** Longer than an election takes after a crash. */
const timeoutMs = 30_000;
const lookEveryMs = 1000;
const stalledAfterMs = 2000;

/** Reads partitions without a consumer group, so that nothing is stored in the cluster. */
export async function createPartitionSource(options: PartitionSourceOptions): Promise<RecordSource> {
  const { cluster, topics, from, exitOnEnd, stop, isolationLevel, checkCrcs } = options;
  const { Fetcher: Reader } = await import('@streambus/client/tools');
  const starts: (StartOffset & { readonly topic: string })[] = [];
  for (const topic of topics)
    for (const start of await findStarts(options, topic, from)) starts.push({ ...start, topic });
  const fetcher = new Reader(cluster, { maxAheadBytes, isCommittedOnly: isolationLevel === 1, checkCrcs, rack: '' });
  const open = new Map<PartitionFetch, StartOffset>();
  for (const start of starts) {
    const { topic, partition, to } = start;
    if (exitOnEnd && start.from >= to) continue;
    open.set(fetcher.add({ topic, partition }, { offset: start.from }), start);
  }
  let isClosed = false;
  const wake = (): void => fetcher.wake();
  stop.addEventListener('abort', wake, { once: true });

  /** Ends the reading of a partition that has reached its end. */
  const reach = (source: PartitionFetch, offset: number): void => {
    if (!exitOnEnd || offset < (open.get(source)?.to ?? 0)) return;
    open.delete(source);
    fetcher.delete(source);
  };
  const take = async (): Promise<readonly ConsumedRecord[]> => {
    const records: ConsumedRecord[] = [];
    for (let bytes = 0; bytes < maxTakenBytes;) {
      const batch = fetcher.take();
      if (batch === undefined) break;
      const last = exitOnEnd ? open.get(batch.source)?.to : undefined;
      if (last !== undefined && batch.missing?.reason === 'replaced') throw replacedError(batch.source);
      report(batch, options.onSkipped ?? options.notice);
      for (const record of await readBatch(batch)) if (last === undefined || record.offset < last) records.push(record);
      bytes += batch.bytes?.length ?? 0;
      reach(batch.source, batch.nextOffset);
    }
    return records;
  };
  const watch = createWatch(cluster.ports.clock);
  return {
    async next() {
      const stalled = cluster.ports.clock.setTimer(stalledAfterMs, () => void explainStall(open, options));
      using _ = { [Symbol.dispose]: () => stalled.cancel() };
      while (!stop.aborted && !isClosed) {
        const records = await take();
        if (records.length > 0) return records;
        // The last offsets may have no records.
        for (const source of open.keys()) if (source.nextBatch === undefined) reach(source, source.offset);
        if (exitOnEnd && open.size === 0) return undefined;
        watch(open.keys());
        await arrival(fetcher, cluster.ports.clock);
      }
      return undefined;
    },
    async done() {},
    async close() {
      isClosed = true;
      stop.removeEventListener('abort', wake);
      fetcher.close();
      cluster.close();
    },
  };
}

/** A leader that waits for the remote storage responds without records and without an error. */
async function explainStall(
  open: ReadonlyMap<PartitionFetch, StartOffset>,
  { isRemote, notice }: PartitionSourceOptions,
): Promise<void> {
  const [source] = [...open].find(([{ offset }, { end }]) => offset < end) ?? [];
  if (source === undefined) return;
  const { topic, partition, offset } = source;
  if (await isRemote(topic, partition, offset).catch(fallbackTo(false)))
    notice(
      `${topic}-${partition} waits for the remote storage at offset ${offset}; see "streambus backup status"`,
      'SB_REMOTE_READ_WAITS',
    );
}

/** Resolves when there may be records, or when it is time to check whether the partitions are readable. */
async function arrival(fetcher: Fetcher, clock: Clock): Promise<void> {
  const timer = clock.setTimer(lookEveryMs, () => fetcher.wake());
  await fetcher.arrival();
  timer.cancel();
}

/** @returns a function that throws when a partition cannot be read for a long time */
function createWatch(clock: Clock): (partitions: Iterable<PartitionFetch>) => void {
  let succeededMs = clock.monotonicMs();
  return (partitions) => {
    const failing = [...partitions].find(({ failures }) => failures > 0);
    if (failing === undefined) succeededMs = clock.monotonicMs();
    else if (clock.monotonicMs() - succeededMs > timeoutMs)
      throw (
        failing.lastError ??
        new Error(`${failing.topic}-${failing.partition} has no leader; see "streambus cluster status"`)
      );
  };
}

/** The end that a finite read waits for belongs to a log that no longer exists. */
export function replacedError({ topic, partition }: { readonly topic: string; readonly partition: number }): Error {
  return new Error(
    `${topic}-${partition} was replaced before its end was read: the topic was created again, or a replica without its records became the leader`,
  );
}

/** Retention may be faster than the reader. */
function report({ source, missing }: FetchedBatch, notice: OnWarning): void {
  if (missing === undefined) return;
  const { reason, from, to } = missing;
  const [next, lost] =
    reason === 'deleted' ? [to, 'were deleted before they were read'] : [from, 'are gone from the log'];
  const first = reason === 'deleted' ? from : to;
  notice(
    `${source.topic}-${source.partition} continues at offset ${next}: records from offset ${first} on ${lost}`,
    'SB_RECORDS_GONE',
  );
}

const compression = createCompression();

/** Returns the requested records; a batch may contain earlier ones. */
async function readBatch({ source, bytes, fromOffset }: FetchedBatch): Promise<readonly ConsumedRecord[]> {
  if (bytes === undefined) return [];
  const codec = await compression.load(batchCompression(bytes) ?? 'none');
  const isAppendTime = batchTimestampType(bytes) === 'append';
  const records: ConsumedRecord[] = [];
  for (const record of decodeRecords(bytes, 0, { codec }))
    if (record.offset >= fromOffset)
      records.push({ ...toConsumed(source.topic, source.partition, record), isAppendTime });
  return records;
}

/** A record of the client, as commands have it. */
export function toConsumed(
  topic: string,
  partition: number,
  { offset, timestamp, key, value, headers }: KafkaRecord,
): ConsumedRecord {
  return {
    topic,
    partition,
    offset: BigInt(offset),
    timestamp: BigInt(timestamp),
    key: key as Buffer | null,
    value: value as Buffer | null,
    headers: headers.map(({ key: name, value: of }) => [Buffer.from(name), of as Buffer | null] as const),
  };
}
