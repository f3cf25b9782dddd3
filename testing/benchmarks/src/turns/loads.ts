import { connect, type Socket } from 'node:net';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import type { BrokerProcess } from '@streambus-testing/harness';
import { callBroker } from '../broker/kafka-call.ts';
import { formGroup } from './group-load.ts';

/** One thing that a client can ask for, with thousands of something in it. */
export type Load = (broker: BrokerProcess) => Promise<unknown>;

const many = 10_000;
const topic = 'wide';
const indexes = Array.from({ length: many }, (_, index) => index);
const names = indexes.map((index) => `narrow-${index}`);
const timeoutMs = 60_000;
const connections = 9000;

const newTopic = (name: string, numPartitions: number) => ({
  name,
  numPartitions,
  replicationFactor: 1,
  assignments: [],
  configs: [],
});
const resources = names.map((resourceName) => ({ resourceType: 2, resourceName }));

/** Run in this order on one broker. */
export const loads: Readonly<Record<string, Load>> = {
  'create a topic of 10,000 partitions': ({ port }) =>
    callBroker(port, apis.createTopics, 7, { topics: [newTopic(topic, many)], timeoutMs }),
  'produce to 10,000 partitions': async ({ port }) => {
    const records = encodeRecordBatch([{ value: 'a record' }], { timestamp: Date.now() });
    const partitionData = indexes.map((index) => ({ index, records }));
    await callBroker(port, apis.produce, 9, { acks: -1, timeoutMs, topicData: [{ name: topic, partitionData }] });
  },
  'fetch 10,000 partitions': ({ port }) =>
    callBroker(port, apis.fetch, 11, {
      maxWaitMs: 500,
      minBytes: 1,
      forgottenTopicsData: [],
      topics: [
        {
          topic,
          partitions: indexes.map((partition) => ({ partition, fetchOffset: 0, partitionMaxBytes: 1_048_576 })),
        },
      ],
    }),
  'list offsets of 10,000 partitions': ({ port }) =>
    callBroker(port, apis.listOffsets, 7, {
      replicaId: -1,
      isolationLevel: 0,
      topics: [{ name: topic, partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp: -1 })) }],
    }),
  'commit 10,000 offsets': async ({ port }) => {
    // The first group creates the offsets topic.
    while ((await callBroker(port, apis.findCoordinator, 3, { key: 'wide', keyType: 0 })).errorCode !== 0);
    return callBroker(port, apis.offsetCommit, 8, {
      groupId: 'wide',
      memberId: '',
      topics: [
        {
          name: topic,
          partitions: indexes.map((partitionIndex) => ({
            partitionIndex,
            committedOffset: 1,
            committedMetadata: '',
          })),
        },
      ],
    });
  },
  'read 10,000 committed offsets': ({ port }) =>
    callBroker(port, apis.offsetFetch, 7, { groupId: 'wide', topics: null }),
  'describe 10,000 partitions': ({ port }) => callBroker(port, apis.metadata, 9, { topics: null }),
  'read the metrics': async ({ adminUrl }) => (await globalThis.fetch(`${adminUrl}/metrics`)).text(),
  'delete the topic': ({ port }) => callBroker(port, apis.deleteTopics, 5, { topicNames: [topic], timeoutMs }),
  'create 10,000 topics': ({ port }) =>
    callBroker(port, apis.createTopics, 7, { topics: names.map((name) => newTopic(name, 1)), timeoutMs }),
  'create 49,999 topics, which is refused': ({ port }) =>
    callBroker(port, apis.createTopics, 7, {
      topics: Array.from({ length: 49_999 }, (_, index) => newTopic(`more-${index}`, 1)),
      timeoutMs,
    }),
  'describe 10,000 topics': ({ port }) => callBroker(port, apis.metadata, 9, { topics: null }),
  'describe the settings of 10,000 topics': ({ port }) =>
    callBroker(port, apis.describeConfigs, 4, {
      resources: resources.map((resource) => ({ ...resource, configurationKeys: null })),
    }),
  'change the settings of 10,000 topics': ({ port }) =>
    callBroker(port, apis.incrementalAlterConfigs, 1, {
      resources: resources.map((resource) => ({
        ...resource,
        configs: [{ name: 'retention.ms', configOperation: 0, value: '86400000' }],
      })),
      validateOnly: false,
    }),
  'read the metrics of 10,000 topics': async ({ adminUrl }) => (await globalThis.fetch(`${adminUrl}/metrics`)).text(),
  'delete 10,000 topics': ({ port }) => callBroker(port, apis.deleteTopics, 5, { topicNames: names, timeoutMs }),
  'a group of 1,000 members': ({ port }) => formGroup(port, 1000),
  'open and close 9,000 connections': async ({ port }) => {
    const sockets = await Promise.all(Array.from({ length: connections }, () => open(port)));
    await Promise.all(sockets.map(close));
  },
};

function open(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () => resolve(socket)).once('error', reject);
  });
}

function close(socket: Socket): Promise<void> {
  return new Promise((resolve) =>
    socket
      .once('close', () => resolve())
      .end()
      .resume(),
  );
}
