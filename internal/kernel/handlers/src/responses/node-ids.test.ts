import { describeBalance, manageBrokers } from '@streambus/broker-api';
import { type Api, apis } from '@streambus/kafka';
import { nodeZero } from '@streambus/metadata';
import type { Handler } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import { withNodeZero } from './node-ids.ts';

function call(api: Api, request: object, response: object, brokerIds: readonly number[] = [nodeZero]) {
  let received: unknown;
  const handle = (mapped: unknown): object => {
    received = mapped;
    return response;
  };
  const store = { state: { brokers: new Map(brokerIds.map((id) => [id, {}])) } } as never;
  const sent: unknown = withNodeZero({ api, handle } as Handler, store).handle(request as never, {} as never);
  return { received, sent };
}

describe('the mapping of node id 0', () => {
  it('passes on ranges of files as they are', () => {
    const records = [{ file: { path: 'segment' }, position: 0, length: 1 }];
    const partition = Object.freeze({ preferredReadReplica: nodeZero, records });
    const { sent } = call(apis.fetch, {}, { partitions: [partition] });
    const [mapped] = (sent as { partitions: (typeof partition)[] }).partitions;
    expect(mapped?.preferredReadReplica).toBe(0);
    expect(mapped?.records).toBe(records);
  });

  it('copies nothing that has no node id', () => {
    const response = { topics: [{ name: 'orders', hidden: new Map([[1, 2]]), partitions: [{ leaderId: 1 }] }] };
    expect(call(apis.metadata, {}, response).sent).toBe(response);
  });

  it('covers the moves of balancing', () => {
    const moves = [{ from: [1, nodeZero], to: [nodeZero, 2], reason: `broker ${nodeZero} is away` }];
    expect(call(describeBalance, {}, { moves }).sent).toEqual({
      moves: [{ from: [1, 0], to: [0, 2], reason: 'broker 0 is away' }],
    });
  });

  it('leaves names and values of users as they are', () => {
    const topic = {
      resourceType: 2,
      resourceName: `${nodeZero}`,
      configs: [{ name: 'retention.ms', value: `${nodeZero}` }],
    };
    expect(call(apis.describeConfigs, {}, { results: [topic] }).sent).toEqual({ results: [topic] });
  });

  it('covers a voter that has never registered', () => {
    const { received, sent } = call(manageBrokers, { brokerId: 0 }, { brokers: [{ brokerId: nodeZero }] }, [1]);
    expect([received, sent]).toEqual([{ brokerId: nodeZero }, { brokers: [{ brokerId: 0 }] }]);
  });
});
