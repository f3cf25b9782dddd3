import { setTimeout } from 'node:timers/promises';
import {
  Admin,
  ConfigResourceTypes,
  Consumer,
  IncrementalAlterConfigOperationTypes,
  Producer,
  stringDeserializers,
  stringSerializers,
} from '@platformatic/kafka';
import { Arrivals, bootstrap, login, partitions, serveCommands, topic } from './serve-commands.ts';

const options = {
  clientId: 'ecosystem',
  bootstrapBrokers: bootstrap.split(','),
  ...(login && {
    tls: { ca: login.authorities },
    sasl:
      login.mechanism === 'OAUTHBEARER'
        ? { mechanism: 'OAUTHBEARER' as const, token: login.password }
        : { mechanism: login.mechanism as 'SCRAM-SHA-256', username: login.user, password: login.password },
  }),
};
const admin = new Admin(options);
const producer = new Producer({ ...options, idempotent: true, serializers: stringSerializers });
const createConsumer = () =>
  new Consumer({ ...options, groupId: topic, deserializers: stringDeserializers, sessionTimeout: 10_000 });
let consumer = createConsumer();
const arrivals = new Arrivals();
let isConsuming = false;

async function consume(): Promise<void> {
  const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest' });
  stream.on('data', ({ partition, offset, value }) => arrivals.add(partition, String(offset), value ?? ''));
  stream.once('error', (error) => void restart(error).catch(restart));
}

/** As docs/reference/known-limitations.md says: a consumer may not recover from the loss of a broker. */
async function restart(error: unknown): Promise<void> {
  console.error(String(error));
  consumer.close(true).catch(() => {});
  consumer = createConsumer();
  await consume();
}

/** A consumer that was abandoned may be a member until its session ends. */
async function deleteGroup(): Promise<void> {
  try {
    await admin.deleteGroups({ groups: [topic] });
  } catch (thrown) {
    if (!String(thrown).includes('not empty')) throw thrown;
    await setTimeout(500);
    await deleteGroup();
  }
}

const resource = { resourceType: ConfigResourceTypes.TOPIC, resourceName: topic };
const offsetsOf = (all: ReadonlyMap<string, readonly bigint[]>): readonly bigint[] => all.get(topic) ?? [];

await serveCommands({
  async create(retentionMs) {
    const configs = [{ name: 'retention.ms', value: retentionMs }];
    await admin.createTopics({ topics: [topic], partitions: partitions.length, replicas: 3, configs });
  },
  async describe() {
    const found = (await admin.metadata({ topics: [topic], forceUpdate: true })).topics.get(topic)?.partitions ?? [];
    const [description] = await admin.describeConfigs({
      resources: [{ ...resource, configurationKeys: ['retention.ms'] }],
    });
    return [found.length, found[0]?.replicas.length, description?.configs[0]?.value];
  },
  async alter(retentionMs) {
    const change = {
      name: 'retention.ms',
      configOperation: IncrementalAlterConfigOperationTypes.SET,
      value: retentionMs,
    };
    await admin.incrementalAlterConfigs({ resources: [{ ...resource, configs: [change] }] });
  },
  async produce(first, count) {
    // A partition at a time: a send to several may never end when their common leader is lost.
    for (const partition of partitions) {
      const messages = Array.from({ length: count }, (_, index) => ({
        topic,
        partition,
        value: String(first + index),
      }));
      await producer.send({ messages, compression: 'zstd' });
    }
  },
  async consume(count) {
    if (!isConsuming) {
      isConsuming = true;
      await consume();
    }
    return arrivals.take(count);
  },
  async committed() {
    try {
      return offsetsOf(await consumer.listCommittedOffsets({ topics: [{ topic, partitions: [...partitions] }] }));
    } catch (thrown) {
      await restart(thrown);
      throw thrown;
    }
  },
  async search(timeMs) {
    return offsetsOf(await consumer.listOffsets({ topics: [topic], timestamp: BigInt(timeMs) }));
  },
  async delete() {
    await consumer.close(true);
    await deleteGroup();
    await admin.deleteTopics({ topics: [topic] });
  },
  topics: () => admin.listTopics(),
});
