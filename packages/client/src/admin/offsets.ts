import { type Api, apis, errorCodes, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../errors/client-error.ts';
import { protocolError } from '../errors/protocol-error.ts';
import { byTopic } from '../transactions/by-topic.ts';

/** An offset in a partition. */
export interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** The earliest offset, the log end offset, or the first offset at or after a time. */
export type Position = 'earliest' | 'latest' | Date;

const special = { latest: -1, earliest: -2 } as const;

export async function findOffsets(
  link: ClusterLink,
  topic: string,
  position: Position,
): Promise<readonly PartitionOffset[]> {
  const what = `find offsets of the topic ${topic}`;
  const timestamp = position instanceof Date ? position.getTime() : special[position];
  if (timestamp === undefined || Number.isNaN(timestamp))
    throw new ClientError(
      'CLIENT_INVALID',
      `the position is ${String(position)}; it must be earliest, latest or a Date`,
    );
  const { partitions } = await link.topic(topic);
  const found = await atLeaders(
    link,
    what,
    apis.listOffsets,
    partitions.map(({ index }) => ({ topic, partition: index })),
    {
      request: (places) => ({
        replicaId: -1,
        isolationLevel: 0,
        timeoutMs: link.settings.requestTimeoutMs,
        topics: byTopic(places, ({ partition }) => ({ partitionIndex: partition, timestamp })),
      }),
      answers: ({ topics }) =>
        topics.flatMap(({ name, partitions: answers }) => answers.map((answer) => ({ ...answer, name }))),
    },
  );
  const offsets = found.map(({ name, partitionIndex, offset }) => ({ topic: name, partition: partitionIndex, offset }));
  // No record is that new, so reading begins with the next one.
  if (position instanceof Date && offsets.some(({ offset }) => offset < 0)) {
    const ends = await findOffsets(link, topic, 'latest');
    return offsets.map((place) => (place.offset < 0 ? (ends[place.partition] ?? place) : place));
  }
  return offsets;
}

export async function deleteRecords(link: ClusterLink, offsets: readonly PartitionOffset[]): Promise<void> {
  for (const topic of new Set(offsets.map(({ topic }) => topic))) await link.topic(topic);
  await atLeaders(link, 'delete records', apis.deleteRecords, offsets, {
    request: (places) => ({
      timeoutMs: link.settings.requestTimeoutMs,
      topics: byTopic(places, ({ partition, offset }) => ({ partitionIndex: partition, offset })),
    }),
    answers: ({ topics }) =>
      topics.flatMap(({ name, partitions }) => partitions.map((answer) => ({ ...answer, name }))),
  });
}

interface LeaderAnswer {
  readonly name: string;
  readonly partitionIndex: number;
  readonly errorCode: number;
}

/** Sends a request to the partition leaders, and retries it for partitions whose leader was missing or has changed. */
async function atLeaders<A extends Api, Place extends Omit<PartitionOffset, 'offset'>, Answer extends LeaderAnswer>(
  link: ClusterLink,
  what: string,
  api: A,
  places: readonly Place[],
  form: {
    request(places: readonly Place[]): RequestInputOf<A>;
    answers(response: ResponseOf<A>): readonly Answer[];
  },
): Promise<readonly Answer[]> {
  const done = new Map<string, Answer>();
  await link.retry(what, async () => {
    const byLeader = new Map<number, Place[]>();
    for (const place of places) {
      if (done.has(`${place.topic} ${place.partition}`)) continue;
      const leader = link.view.leaderOf(place.topic, place.partition)?.id;
      if (leader === undefined) {
        await link.refresh();
        throw protocolError(`cannot ${what}: ${place.topic}-${place.partition}`, errorCodes.LEADER_NOT_AVAILABLE);
      }
      const others = byLeader.get(leader);
      if (others === undefined) byLeader.set(leader, [place]);
      else others.push(place);
    }
    const responses = await Promise.all(
      Array.from(byLeader, ([broker, own]) => link.call({ broker }, api, form.request(own))),
    );
    let failure: ClientError | undefined;
    for (const answer of responses.flatMap((response) => form.answers(response))) {
      const label = `${answer.name}-${answer.partitionIndex}`;
      if (answer.errorCode === 0) done.set(`${answer.name} ${answer.partitionIndex}`, answer);
      else failure ??= protocolError(`cannot ${what}: ${label}`, answer.errorCode);
    }
    if (failure?.retriable === true) await link.refresh();
    if (failure !== undefined) throw failure;
  });
  return [...done.values()].sort((one, other) => one.partitionIndex - other.partitionIndex);
}
