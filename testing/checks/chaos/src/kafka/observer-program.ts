import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { setTimeout as elapse } from 'node:timers/promises';
import { machineMs, serveCalls } from '@streambus-testing/harness';
import type { Admin, Kafka } from 'kafkajs';
import { formatLine, type HistoryLine } from './history-lines.ts';
import { connectKafkajs } from './kafkajs-connection.ts';
import { joinWithKafkajs } from './kafkajs-consumer.ts';
import { type LoadTopic, partitionName } from './topics.ts';

/** What the parent asks of it: it stands where the clients stand. */
export interface ObserverFunctions {
  /** Creates the topics, each with a copy on every broker. */
  prepare(options: {
    readonly bootstrap: string;
    readonly topics: readonly LoadTopic[];
    /** How many copies each partition has. */
    readonly brokers: number;
  }): void;
  /** Waits until every partition has a leader and all copies in sync. @throws Error when that does not come */
  awaitReplicas(limitMs: number): Promise<void>;
  /** Waits until groups have committed the end of every partition. @throws Error when one does not */
  awaitGroups(options: {
    readonly groups: readonly string[];
    readonly limitMs: number;
    /** The names of what they read. Default: all topics. */
    readonly read?: readonly string[];
  }): Promise<void>;
  /** Reads every partition from its beginning to its end into a file. @throws Error when that does not end */
  readAll(options: { readonly path: string; readonly limitMs: number }): Promise<void>;
}

const aWhileMs = 200;
/** How long one consumer may take to read everything. */
const readMs = 60_000;

let kafka: Kafka;
let admin: Admin;
let topics: readonly LoadTopic[] = [];

/** Looks again until nothing is missing. @throws Error when nothing new is seen for `limitMs`: slow progress is no failure */
async function until(limitMs: number, findMissing: () => Promise<string | undefined>): Promise<void> {
  const seen = new Set<string>();
  let untilMs = 0;
  for (;;) {
    const missing = await findMissing().catch((thrown: unknown) => String(thrown));
    if (missing === undefined) return;
    if (!seen.has(missing)) untilMs = machineMs() + limitMs;
    seen.add(missing);
    if (machineMs() > untilMs) throw new Error(`${missing}, and nothing has progressed for ${limitMs} ms`);
    await elapse(aWhileMs);
  }
}

async function findLaggingPartition(): Promise<string | undefined> {
  const found = await admin.fetchTopicMetadata({ topics: topics.map(({ name }) => name) });
  for (const { name, partitions } of found.topics) {
    for (const { partitionId, leader, replicas, isr } of partitions) {
      if (leader < 0) return `${name}/${partitionId} has no leader`;
      if (isr.length < replicas.length) return `of ${name}/${partitionId} only ${isr.join(', ')} are in sync`;
    }
  }
  return undefined;
}

/** The end of every partition. */
async function fetchEnds(
  names: readonly string[] = topics.map(({ name }) => name),
): Promise<ReadonlyMap<string, number>> {
  const ends = new Map<string, number>();
  for (const name of names) {
    for (const { partition, high } of await admin.fetchTopicOffsets(name)) {
      ends.set(partitionName(name, partition), Number(high));
    }
  }
  return ends;
}

async function findUnfinished(groupId: string, ends: ReadonlyMap<string, number>): Promise<string | undefined> {
  for (const { topic, partitions } of await admin.fetchOffsets({ groupId, topics: topics.map(({ name }) => name) })) {
    for (const { partition, offset } of partitions) {
      const place = partitionName(topic, partition);
      const end = ends.get(place) ?? 0;
      if (end > 0 && Number(offset) !== end) return `${groupId} is at ${offset} of ${place}, which ends at ${end}`;
    }
  }
  return undefined;
}

let reads = 0;

/** Each time as a client that has seen nothing yet. @returns why it is not to be used, if it is not */
async function readOnce(path: string): Promise<string | undefined> {
  const ends = await fetchEnds();
  const group = `final-${++reads}`;
  const file = createWriteStream(path);
  let assignments = 0;
  const record = (line: HistoryLine): void => {
    if (line.type === 'assigned') assignments++;
    file.write(`${formatLine(line)}\n`);
  };
  const whole = until(readMs, () => findUnfinished(group, ends));
  // Where the consumer has ended before, nothing waits for this.
  whole.catch(() => {});
  const hasFailed = await joinWithKafkajs({ kafka, name: group, topics, record }, group, whole);
  file.end();
  await finished(file);
  if (hasFailed) return 'the last consumer could not go on';
  // When its coordinator moves, it joins again and repeats its uncommitted records, which would look like duplicates.
  return assignments > 1 ? 'the last consumer had to join again' : undefined;
}

serveCalls<ObserverFunctions>({
  async prepare(options) {
    ({ topics } = options);
    kafka = connectKafkajs(options.bootstrap, 'observer');
    admin = kafka.admin();
    await admin.connect();
    await admin.createTopics({
      topics: topics.map(({ name, partitions, configs }) => ({
        topic: name,
        numPartitions: partitions,
        replicationFactor: options.brokers,
        configEntries: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
      })),
    });
  },
  awaitReplicas: (limitMs) => until(limitMs, findLaggingPartition),
  async awaitGroups({ groups, limitMs, read }) {
    for (const group of groups) await until(limitMs, async () => findUnfinished(group, await fetchEnds(read)));
  },
  readAll: ({ path, limitMs }) => until(limitMs, () => readOnce(path)),
});
