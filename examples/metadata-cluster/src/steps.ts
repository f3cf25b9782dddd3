import { randomUUID } from 'node:crypto';
import { hashMetadataState } from '@streambus/codec';
import {
  type CommandFields,
  latestMetadataLevel,
  type MetadataStore,
  metadataFeature,
  type Partition,
  supportedFeatures,
} from '@streambus/metadata';

const name = 'orders';
const burstSize = 200;

/** Each step works on any node. */
export const steps = {
  async registerBrokers(store: MetadataStore) {
    for (const brokerId of [1, 2, 3]) {
      const incarnation = randomUUID();
      const endpoints = [{ listener: 'PLAINTEXT', host: '127.0.0.1', port: 9091 + brokerId }];
      await store.registerBroker({ brokerId, incarnation, endpoints, supportedFeatures });
      await store.unfenceBroker({ brokerId, incarnation });
    }
    // A new cluster is at level 0, which has no ACLs and no conditional changes of settings.
    await store.setFeatureLevel({ name: metadataFeature, level: latestMetadataLevel });
  },

  async createTopic(store: MetadataStore) {
    const placement = { kind: 'automatic', partitionCount: 1, replicationFactor: 3 } as const;
    await store.createTopic({ name, topicId: randomUUID(), placement });
  },

  /** One after another, because a smaller count that is overtaken would be refused. */
  async addPartitions(store: MetadataStore) {
    for (let added = 1; added <= burstSize; added++) await store.addPartitions({ name, totalCount: 1 + added });
  },

  moveLeaders: (store: MetadataStore) =>
    changePartitions(store, ({ isr, leader }) => ({ leader: Math.min(...isr.filter((id) => id !== leader)) })),

  shrinkIsrs: (store: MetadataStore) =>
    changePartitions(store, ({ isr, leader }) => {
      const lagging = isr.findLast((id) => id !== leader);
      return { isr: isr.filter((id) => id !== lagging).map((brokerId) => ({ brokerId })) };
    }),

  async summarize(store: MetadataStore) {
    const state = await store.read({ barrier: true });
    const partitions = state.topics.get(name)?.partitions ?? [];
    const sum = (of: (partition: Partition) => number) => partitions.reduce((total, one) => total + of(one), 0);
    return {
      brokers: state.brokers.size,
      partitions: partitions.length,
      leaderChanges: sum(({ leaderEpoch }) => leaderEpoch),
      outOfSync: sum(({ replicas, isr }) => replicas.length - isr.length),
      hash: hashMetadataState(state),
    };
  },

  findRaftLeader: async (store: MetadataStore) => (await store.waitForStableLeader({ forMs: 100 })).leaderId,

  async dieInNextBurst(store: MetadataStore) {
    let changes = 0;
    const count = () => {
      if (++changes === burstSize / 2) process.kill(process.pid, 'SIGKILL');
    };
    store.subscribe(count, { isFromNow: true });
  },
};

export type Step = keyof typeof steps;

type Change = Pick<CommandFields<'changePartition'>, 'leader' | 'isr'>;

/** Sends all commands at once. */
async function changePartitions(store: MetadataStore, change: (current: Partition) => Change): Promise<void> {
  const { topics } = await store.read({ barrier: true });
  const partitions = topics.get(name)?.partitions.slice(0, burstSize) ?? [];
  await Promise.all(
    partitions.map((current, partition) =>
      store.changePartition({ name, partition, partitionEpoch: current.partitionEpoch, ...change(current) }),
    ),
  );
}
