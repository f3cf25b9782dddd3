import { setTimeout as elapse } from 'node:timers/promises';
import { machineNs } from '@streambus-testing/harness';
import type { Consumer } from 'kafkajs';
import { retry } from './kafkajs-connection.ts';
import { refusalIn } from './kafkajs-failure.ts';
import type { KafkajsParts } from './kafkajs-producer.ts';
import { partitionName } from './topics.ts';

/** A member's life: others take over what it had, and give it back. */
const minLifeMs = 5000;
const lifeSpreadMs = 15_000;
const restMs = 100;
/** Who is gone without a word holds the others up for no longer than brokers allow by default. */
const longTimeouts = {
  sessionTimeout: 6000,
  rebalanceTimeout: 6000,
  heartbeatInterval: 500,
  maxWaitTimeInMs: 500,
} as const;

/** A member of a group that comes and goes until its signal; it commits what it has handled, as kafkajs does by default. */
export async function consumeWithKafkajs(parts: KafkajsParts, group: string, ending: AbortSignal): Promise<void> {
  for (let life = 1; !ending.aborted; life++) {
    const lifeMs = minLifeMs + parts.random.below(lifeSpreadMs);
    const over = elapse(lifeMs, undefined, { signal: ending }).catch(() => {});
    await joinWithKafkajs({ ...parts, name: `${parts.name}.${life}` }, group, over);
  }
}

/** One life of a member: it leaves when `life` has ended. @returns whether it could not go on before that */
export async function joinWithKafkajs(
  parts: Omit<KafkajsParts, 'random'>,
  group: string,
  life: Promise<unknown>,
): Promise<boolean> {
  const { kafka, name, topics, record } = parts;
  // One that restarts automatically does so after it was told to leave too, and lives on.
  const restartOnFailure = async (): Promise<boolean> => false;
  const consumer = kafka.consumer({ groupId: group, ...longTimeouts, retry: { ...retry, restartOnFailure } });
  const crash = Promise.withResolvers<never>();
  crash.promise.catch(() => {});
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    crash.reject(payload.error);
  });
  noteProgress(consumer, parts, group);
  const run = async (): Promise<void> => {
    await consumer.connect();
    await consumer.subscribe({ topics: topics.map((topic) => topic.name), fromBeginning: true });
    await consumer.run({
      eachBatch: async ({ batch }) => {
        const partition = partitionName(batch.topic, batch.partition);
        for (const { offset, value } of batch.messages) {
          const read = { offset: Number(offset), value: value?.toString() ?? '' };
          record({ type: 'read', atNs: machineNs(), consumer: name, group, partition, ...read });
        }
      },
    });
    await life;
  };
  let hasFailed = false;
  try {
    await Promise.race([run(), crash.promise]);
  } catch (thrown) {
    hasFailed = true;
    const refusal = refusalIn(thrown);
    if (refusal !== undefined) record({ type: 'problem', atNs: machineNs(), what: `${name} cannot go on: ${refusal}` });
    await elapse(restMs);
  }
  await consumer.disconnect().catch(() => {});
  return hasFailed;
}

function noteProgress(consumer: Consumer, { name, record }: Omit<KafkajsParts, 'random'>, group: string): void {
  const { GROUP_JOIN, COMMIT_OFFSETS } = consumer.events;
  consumer.on(GROUP_JOIN, ({ payload }) => {
    const assigned = Object.entries(payload.memberAssignment);
    const partitions = assigned.flatMap(([topic, own]) => own.map((partition) => partitionName(topic, partition)));
    record({ type: 'assigned', atNs: machineNs(), consumer: name, group, partitions });
  });
  consumer.on(COMMIT_OFFSETS, ({ payload }) => {
    for (const { topic, partitions } of payload.topics) {
      for (const { partition, offset } of partitions) {
        const place = partitionName(topic, partition);
        record({ type: 'committed', atNs: machineNs(), group, partition: place, offset: Number(offset) });
      }
    }
  });
}
