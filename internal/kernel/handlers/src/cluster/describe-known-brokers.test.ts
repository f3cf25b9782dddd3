import { createMetadataStateMachine } from '@streambus/metadata';
import { openAuthorizer } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import { expect, it } from 'vitest';
import { describeKnownBrokersHandler, type KnownBrokersDependencies } from './describe-known-brokers.ts';

type KnownQuorum = KnownBrokersDependencies['quorum'];

/** Brokers 1 and 2 are registered; 3 votes and has never started. Broker 1 handles the request. */
function quorumOf(leader: number, connected: readonly number[]): KnownQuorum {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2]) {
    const endpoints = [{ listener: 'kafka', host: `host-${brokerId}`, port: 9092 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation: `${brokerId}`, endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: `${brokerId}` });
  }
  const members = { voters: [1, 2, 3], learners: [] };
  const peers = [2, 3].map((id) => ({ id, connected: connected.includes(id) }));
  return {
    node: { status: () => ({ nodeId: 1, leader, members }) },
    store: machine,
    transport: { metrics: () => ({ peers }) },
    waitStatus: { text: 'waits for 2 of 3 voters: broker 2 is not running' },
  } as unknown as KnownQuorum;
}

const ask = (dependencies: KnownBrokersDependencies) =>
  describeKnownBrokersHandler(dependencies).handle({}, {} as RequestContext);

it('a broker without a controller says which brokers it cannot reach, and what it waits for', () => {
  expect(ask({ quorum: quorumOf(0, []), authorizer: openAuthorizer })).toMatchObject({
    errorCode: 0,
    controllerId: -1,
    waitsFor: 'waits for 2 of 3 voters: broker 2 is not running',
    brokers: [
      { brokerId: 1, status: 'active', host: 'host-1', metadata: 'voter' },
      { brokerId: 2, status: 'unreachable', host: 'host-2', port: 9092, metadata: 'voter' },
      { brokerId: 3, status: 'unreachable', host: '', metadata: 'voter' },
    ],
  });
});

it('with a controller it waits for nothing', () => {
  expect(ask({ quorum: quorumOf(2, [2, 3]), authorizer: openAuthorizer })).toMatchObject({
    controllerId: 2,
    waitsFor: '',
    brokers: [{ status: 'active' }, { status: 'active', metadata: 'leader' }, { status: 'unknown' }],
  });
});

it('it tells nothing without the permission to describe the cluster', () => {
  const authorizer = { ...openAuthorizer, allows: () => false };
  expect(ask({ quorum: quorumOf(0, []), authorizer })).toMatchObject({ errorCode: 31, waitsFor: '', brokers: [] });
});
