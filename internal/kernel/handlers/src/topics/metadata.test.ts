import { createMetadataStateMachine, type DeltaListener } from '@streambus/metadata';
import { createManualClock } from '@streambus/runtime/testing';
import { openAuthorizer } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import { noTopicId } from '../responses/topic-id.ts';
import { followLostBrokers } from '../services/present-brokers.ts';
import type { BrokerServices } from '../services/services.ts';
import { metadataHandler } from './metadata.ts';

const incarnation = 'first';
const topicId = '00000000-0000-4000-8000-000000000001';

describe('the Metadata handler', () => {
  it.each([
    { asked: [{ name: 'orders', topicId: noTopicId }], waitsFor: ['orders'] },
    { asked: [{ name: null, topicId }], waitsFor: ['orders'] },
    { asked: null, waitsFor: ['orders'] },
  ])('responds to $asked when the partitions of these topics are open', async ({ asked, waitsFor }) => {
    const machine = createMetadataStateMachine();
    const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId: 1, incarnation, endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId: 1, incarnation });
    const placement = { kind: 'automatic', partitionCount: 1, replicationFactor: 1 } as const;
    machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement });
    const { promise, resolve } = Promise.withResolvers<void>();
    const waited: string[] = [];
    const services = {
      store: { state: machine.state },
      config: { nodeId: 1, autoCreateTopicsEnable: false },
      clusterId: 'c',
      authorizer: openAuthorizer,
      clock: createManualClock(),
      elections: { settled: () => Promise.resolve() },
      partitions: {
        opened(topics: Iterable<string>) {
          waited.push(...topics);
          return promise;
        },
      },
    } as unknown as BrokerServices;
    const context = { apiVersion: 12, advertisedAddress: { host: 'h', port: 1 } } as RequestContext;
    let hasResponded = false;
    const response = Promise.resolve(
      metadataHandler(services).handle(
        {
          topics: asked,
          allowAutoTopicCreation: false,
          includeClusterAuthorizedOperations: false,
          includeTopicAuthorizedOperations: false,
        },
        context,
      ),
    ).finally(() => {
      hasResponded = true;
    });
    await new Promise<void>((done) => setImmediate(done));
    expect(hasResponded).toBe(false);
    expect(waited).toEqual(waitsFor);
    resolve();
    expect((await response)?.topics).toMatchObject([{ name: 'orders', errorCode: 0 }]);
  });

  it('logs the command that creates a topic which a client waits for', async () => {
    const lines: [object, string][] = [];
    const services = {
      store: { state: createMetadataStateMachine().state },
      config: { nodeId: 1, autoCreateTopicsEnable: false },
      clusterId: 'c',
      authorizer: openAuthorizer,
      clock: createManualClock(),
      logger: { warn: (fields: object, message: string) => lines.push([fields, message]) },
      elections: { settled: () => Promise.resolve() },
      partitions: { opened: () => Promise.resolve() },
    } as unknown as BrokerServices;
    const address = { host: 'broker', port: 9092 };
    const context = { apiVersion: 12, clientId: 'c', advertisedAddress: address, remoteAddress: address };
    const ask = (name: string, allowAutoTopicCreation: boolean) =>
      metadataHandler(services).handle(
        {
          topics: [{ name, topicId: noTopicId }],
          allowAutoTopicCreation,
          includeClusterAuthorizedOperations: false,
          includeTopicAuthorizedOperations: false,
        },
        context as unknown as RequestContext,
      );
    await ask('only-looked-for', false);
    await ask('no name', true);
    await ask('orders', true);
    const command = 'streambus topics create orders --bootstrap broker:9092';
    expect(lines).toEqual([
      [expect.objectContaining({ topic: 'orders', command }), expect.stringContaining('does not exist')],
    ]);
  });

  it('lists a lost broker for another minute to librdkafka, which would wait for it forever, and to no other client', async () => {
    const machine = createMetadataStateMachine();
    const clock = createManualClock();
    const store = {
      get state() {
        return machine.state;
      },
      subscribe: (listener: DeltaListener) => machine.onDelta(listener),
    };
    const lostBrokers = followLostBrokers(store, clock);
    for (const brokerId of [1, 2]) {
      machine.apply({
        kind: 'registerBroker',
        brokerId,
        incarnation,
        endpoints: [{ listener: 'kafka', host: 'h', port: 1 }],
      });
      machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
    }
    const services = {
      store,
      config: { nodeId: 1, autoCreateTopicsEnable: false },
      clusterId: 'c',
      authorizer: openAuthorizer,
      clock,
      lostBrokers,
      elections: { settled: () => Promise.resolve() },
      partitions: { opened: () => Promise.resolve() },
    } as unknown as BrokerServices;
    const told = async (name: string): Promise<number[]> => {
      const context = { apiVersion: 12, advertisedAddress: { host: 'h', port: 1 }, software: { name, version: '1' } };
      const asked = { includeClusterAuthorizedOperations: false, includeTopicAuthorizedOperations: false };
      const request = { topics: [], allowAutoTopicCreation: false, ...asked };
      const response = await metadataHandler(services).handle(request, context as unknown as RequestContext);
      return response?.brokers.map(({ nodeId }) => nodeId) ?? [];
    };
    const names = ['librdkafka', 'confluent-kafka-python', 'apache-kafka-java', ''];
    const all = (): Promise<number[][]> => Promise.all(names.map(told));
    expect(await all()).toEqual([
      [1, 2],
      [1, 2],
      [1, 2],
      [1, 2],
    ]);
    machine.apply({ kind: 'fenceBroker', brokerId: 2, incarnation });
    await clock.advance(59_000);
    expect(await all()).toEqual([[1, 2], [1, 2], [1], [1]]);
    await clock.advance(1000);
    expect(await all()).toEqual([[1], [1], [1], [1]]);
    lostBrokers.stop();
  });
});
