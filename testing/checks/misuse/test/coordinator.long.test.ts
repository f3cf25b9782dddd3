import {
  defaultGroupSettings,
  type GroupCoordinator,
  type ProducerIdAllocator,
  type TransactionCoordinator,
} from '@streambus/coordinator';
import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { delay } from '@streambus/runtime';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const options = { partitionCount: 1 };
const ports = (t: Trial) => ({ clock: t.clock, logger: t.logger });

class ProducerIds {
  allocate = async () => 1;
}

await misuse('@streambus/coordinator', {
  opaque: ['OffsetsLog', 'ShareStateStore'],
  examples: {
    createGroupCoordinator: {
      args: (t) => [
        options,
        { ...ports(t), random: t.random, offsetsLog: createMemoryOffsetsLog(), settingsOf: () => defaultGroupSettings },
      ],
      async use(coordinator: GroupCoordinator) {
        await coordinator.load(0);
        const partitions = [{ partitionIndex: 0, offset: 1, leaderEpoch: -1, metadata: null }];
        const member = { groupId: 'one', generationId: -1, memberId: '', groupInstanceId: null };
        await coordinator.commitOffsets({ ...member, topics: [{ name: 'events', partitions }] });
        await coordinator.consumerGroups.heartbeat({
          apiVersion: 1,
          clientId: 'client',
          clientHost: '/host',
          groupId: 'two',
          memberId: 'member',
          memberEpoch: 0,
          instanceId: null,
          rackId: null,
          rebalanceTimeoutMs: 1000,
          subscribedTopicNames: ['events'],
          subscribedTopicRegex: null,
          serverAssignor: null,
          topicPartitions: [],
        });
      },
    },
    createTransactionCoordinator: {
      args: (t) => [
        options,
        { ...ports(t), log: createMemoryOffsetsLog(), producerIds: new ProducerIds(), writeMarkers: async () => {} },
      ],
      async use(coordinator: TransactionCoordinator, t) {
        await coordinator.load(0, 0);
        const call = { apiVersion: 0, transactionalId: 'one' };
        const first = { ...call, transactionTimeoutMs: 1000, producerId: -1, producerEpoch: -1 };
        const producer = { ...call, ...(await coordinator.initProducer(first)) };
        await coordinator.addPartitions({
          ...producer,
          partitions: [{ topic: 'events', partitionIndex: 0 }],
          verifyOnly: false,
        });
        await coordinator.endTransaction({ ...producer, committed: true });
        await delay(t.clock, 100);
      },
    },
    createShareStateCoordinator: (t) => [options, { ...ports(t), log: createMemoryOffsetsLog() }],
    createProducerIdAllocator: {
      args: (t) => [{ ...ports(t), blockSource: { allocateBlock: async () => ({ firstProducerId: 0, length: 9 }) } }],
      use: (allocator: ProducerIdAllocator) => allocator.allocate(),
    },
  },
  documented: { [reasons.notCalled]: ['*(options.mayLackEpochs: throws)', '*(options.mayLackEpochs: re*)'] },
  exempt: {
    [reasons.errorClass]: 'CoordinatorError',
    [reasons.pure]: 'decodeTransactionRecord transactionRecord markerEpoch committedBeyond sharedBeyond noTopics',
    [reasons.brokerPart]: `countCrash crashRule Deliveries createGroupCoordinator() createTransactionCoordinator()
      createShareStateCoordinator() createProducerIdAllocator()`,
    [reasons.testTool]: 'testing:createMemoryOffsetsLog testing:createMemoryShareStateStore',
  },
});
