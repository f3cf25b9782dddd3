import { apis } from '@streambus/kafka';
import { delay, randomUuid } from '@streambus/runtime';
import { errorName, type KnownPartition } from '../kafka/kafka-client.ts';
import { compactedPrefix } from '../records/keyed-records.ts';
import type { ConsumerMemberParts } from './consumer-member.ts';
import { TopicIds, type TopicPartitions } from './topic-ids.ts';

/** The group that all members belong to. */
export const shareGroupId = 'workers';
const heartbeatVersion = 1;
const fetchVersion = 1;
const leaveEpoch = -1;
const accept = 1;
const release = 2;
const heartbeatEveryRounds = 3;
/** Some records fail in every consumer. */
const poisonEvery = 10;

/** Records that a member was given together. */
interface Acquired {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryCount: number;
}

/**
 * A member of a share group: it takes records and accepts most of them. It releases some, and forgets others, whose locks have to end. Once all is calm,
 * it accepts everything but records that always fail.
 */
export class ShareMember {
  readonly #parts: ConsumerMemberParts;
  readonly #topics: TopicIds;
  readonly #memberId: string;
  #epoch = 0;
  #assignment: readonly TopicPartitions[] = [];

  constructor(parts: ConsumerMemberParts) {
    this.#parts = parts;
    this.#topics = new TopicIds(parts.client);
    this.#memberId = randomUuid(parts.client.parts.process.random);
  }

  /** Resolves when it was stopped, and has left. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { clock, random } = client.parts.process;
    for (let round = 0; !isStopped(); round++) {
      await client.refresh();
      await this.#topics.refresh();
      if (round % heartbeatEveryRounds === 0) await this.#beat();
      const owned = this.#topics.resolve(this.#assignment);
      const byLeader = Map.groupBy(owned, ({ topic, partition }) => client.partition(topic, partition)?.leader ?? -1);
      for (const [leader, partitions] of byLeader) if (leader >= 0) await this.#take(leader, partitions);
      await delay(clock, 1 + random.below(client.parts.traits.thinkMs));
    }
    if (this.#epoch > 0) await this.#beat(leaveEpoch);
  }

  async #beat(memberEpoch = this.#epoch): Promise<void> {
    const { client } = this.#parts;
    const coordinator = await client.findCoordinator({ key: shareGroupId });
    if (coordinator === undefined) return;
    // Of compacted topics some records may be gone before any reader has seen them.
    const subscribedTopicNames = this.#topics.names.filter((name) => !name.startsWith(compactedPrefix));
    const request = { groupId: shareGroupId, memberId: this.#memberId, memberEpoch, subscribedTopicNames };
    const response = await client.attempt(() =>
      client.call(coordinator, apis.shareGroupHeartbeat, heartbeatVersion, request),
    );
    if (response === undefined) return;
    this.#epoch = response.errorCode === 0 ? response.memberEpoch : 0;
    this.#assignment = response.assignment?.topicPartitions ?? this.#assignment;
  }

  /** Takes records of partitions with the same leader in a session of their own. */
  async #take(leader: number, owned: readonly KnownPartition[]): Promise<void> {
    const { client, observer, note, nowMs } = this.#parts;
    const topics = this.#topics.group(owned).map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map((partitionIndex) => ({ partitionIndex, acknowledgementBatches: [] })),
    }));
    const request = {
      groupId: shareGroupId,
      memberId: this.#memberId,
      shareSessionEpoch: 0,
      topics,
      forgottenTopicsData: [],
      maxWaitMs: 50,
      minBytes: 1,
      maxBytes: 100_000,
      maxRecords: 20,
      batchSize: 5,
    };
    const response = await client.attempt(() => client.call(leader, apis.shareFetch, fetchVersion, request));
    note(() => `takes records from broker ${leader}: ${describeResponse(response)}`);
    if (response === undefined)
      for (const { topic, partition } of owned) observer.onFetchLost(shareGroupId, `${topic}-${partition}`);
    if (response?.errorCode !== 0) return;
    for (const { topicId, partitions } of response.responses) {
      for (const { partitionIndex, acquiredRecords } of partitions) {
        const [target] = this.#topics.resolve([{ topicId, partitions: [partitionIndex] }]);
        if (target === undefined) continue;
        const partition = `${target.topic}-${partitionIndex}`;
        for (const acquired of acquiredRecords) {
          const { firstOffset, lastOffset, deliveryCount } = acquired;
          note(() => `has ${firstOffset} to ${lastOffset} of ${partition}, delivery ${deliveryCount}`);
          observer.onDelivered({ group: shareGroupId, partition, ...acquired, atMs: nowMs() });
        }
      }
    }
    await this.#acknowledge(leader, response.responses);
  }

  async #acknowledge(
    leader: number,
    responses: readonly {
      readonly topicId: string;
      readonly partitions: readonly {
        readonly partitionIndex: number;
        readonly acquiredRecords: readonly Acquired[];
      }[];
    }[],
  ): Promise<void> {
    const { client, observer, note } = this.#parts;
    const accepted: { readonly partition: string; readonly firstOffset: number; readonly lastOffset: number }[] = [];
    const topics = responses.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex, acquiredRecords }) => {
        const [target] = this.#topics.resolve([{ topicId, partitions: [partitionIndex] }]);
        const acknowledgementBatches = acquiredRecords.flatMap(({ firstOffset, lastOffset }) => {
          const type = this.#choose(firstOffset);
          if (type === undefined) return [];
          const partition = `${target?.topic}-${partitionIndex}`;
          if (type === accept) accepted.push({ partition, firstOffset, lastOffset });
          return { firstOffset, lastOffset, acknowledgeTypes: [type] };
        });
        return { partitionIndex, acknowledgementBatches };
      }),
    }));
    if (topics.length === 0) return;
    const request = { groupId: shareGroupId, memberId: this.#memberId, shareSessionEpoch: 1, topics };
    const response = await client.attempt(() => client.call(leader, apis.shareAcknowledge, fetchVersion, request));
    note(
      () =>
        `acknowledges ${JSON.stringify(topics.flatMap(({ partitions }) => partitions))}: ${describeResponse(response)}`,
    );
    const codes = new Map(
      (response?.responses ?? []).flatMap(({ topicId, partitions }) =>
        this.#topics
          .resolve(partitions.map(({ partitionIndex }) => ({ topicId, partitions: [partitionIndex] })))
          .map(({ topic, partition }, at) => [`${topic}-${partition}`, partitions[at]?.errorCode]),
      ),
    );
    for (const batch of accepted) {
      const isSure = response?.errorCode === 0 && codes.get(batch.partition) === 0;
      observer.onAccepted({ group: shareGroupId, ...batch, isSure });
    }
  }

  /** Undefined: it says nothing about them. */
  #choose(firstOffset: number): number | undefined {
    const { client, isCalm } = this.#parts;
    if (firstOffset % poisonEvery === poisonEvery - 1) return release;
    const chance = client.parts.process.random.below(10);
    if (isCalm() || chance > 2) return accept;
    return chance === 0 ? undefined : release;
  }
}

function describeResponse(response: { readonly errorCode: number } | undefined): string {
  return response === undefined ? 'no response' : errorName(response.errorCode);
}
