import {
  createMetadataStateMachine,
  createMetadataStore,
  MetadataError,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import type { RaftNodeStatus } from '@streambus/raft-node';
import { createManualClock, createRecordingLogger, createSeededRandom } from '@streambus/runtime/testing';
import { type BrokerConfig, makeBrokerConfig } from '@streambus/settings';
import { describe, expect, it } from 'vitest';
import { placeholderIncarnation } from '../session/placeholder.ts';
import type { JoinRequest, JoinResponse } from './join-protocol.ts';
import { retentionOf } from './join-retention.ts';
import { JoinServer } from './join-server.ts';
import { certificateNames, maySpeakFor, type PeerSecurity } from './peer-security.ts';
import { compareRetention } from './shorter-retention.ts';

const endpoints = (port: number) => [
  { listener: 'kafka', host: 'h', port },
  { listener: 'peer', host: 'h', port: port + 1 },
];

/** The retention of the members, with changes. */
const retentionWith = (changes: Partial<BrokerConfig> = {}) =>
  retentionOf(makeBrokerConfig({ logRetentionMs: -1, logCleanerMinCompactionLagMs: 1000, ...changes }));

/** Answers join requests in a cluster whose brokers 1 and 2 are registered, and whose broker 3 votes and was never started. */
async function setUp(security?: PeerSecurity, voters: readonly number[] = [1, 2, 3], requiresListeners = true) {
  const stateMachine = createMetadataStateMachine();
  const random = createSeededRandom(1);
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore({}, { proposer, stateMachine, clock: createManualClock(), random });
  for (const brokerId of voters.slice(0, 2)) {
    await store.registerBroker({ brokerId, incarnation: `first-${brokerId}`, endpoints: endpoints(brokerId * 10) });
  }
  const logger = createRecordingLogger();
  const learners: number[] = [];
  const server = new JoinServer({
    clusterId: 'orders',
    node: {
      status: () => ({ members: { voters, votersOutgoing: [], learners } }) as never as RaftNodeStatus,
    },
    store,
    addressOf: (id) => ({ host: 'configured', port: id }),
    logger,
    requiresListeners,
    own: { nodeId: 1, retention: retentionWith() },
    isTrusted: (nodeId, sender) => maySpeakFor(nodeId, sender, security),
  });
  return {
    store,
    random,
    logger,
    learners,
    async ask(request: JoinRequest, ...names: readonly string[]): Promise<JoinResponse> {
      const response = await server.respond(new TextEncoder().encode(JSON.stringify(request)), {
        address: { host: 'h', port: 1 },
        names,
      });
      return JSON.parse(new TextDecoder().decode(response));
    },
  };
}

const join = {
  type: 'join',
  clusterId: 'orders',
  nodeId: 4,
  incarnations: ['a', 'b'],
  endpoints: endpoints(40),
} as const;

const admitted = { type: 'admitted', hasNoVote: true } as const;

describe('the join server', () => {
  it('admits a broker only when the removed one with its id has left the quorum', async () => {
    const { ask, learners, store } = await setUp();
    learners.push(4);
    expect(await ask(join)).toMatchObject({ type: 'later' });
    expect(store.state.brokers.has(4)).toBe(false);
    learners.pop();
    expect(await ask(join)).toEqual(admitted);
  });

  it('tells any broker its cluster, the members, and whether the broker is one', async () => {
    const { ask } = await setUp();
    const members = [
      { id: 1, address: { host: 'h', port: 11 } },
      { id: 2, address: { host: 'h', port: 21 } },
      { id: 3, address: { host: 'configured', port: 3 } },
    ];
    expect(await ask({ type: 'members', nodeId: 3 })).toEqual({
      type: 'members',
      clusterId: 'orders',
      isMember: true,
      members,
    });
    expect(await ask({ type: 'members', nodeId: 4 })).toMatchObject({ isMember: false });
  });

  it('tells the broker to retry while no address is known', async () => {
    expect(await (await setUp(undefined, [])).ask({ type: 'members', nodeId: 4 })).toMatchObject({ type: 'later' });
  });

  it('with TLS, responds only to peers with the certificate of the broker: clients have the same CA', async () => {
    const { ask, store } = await setUp({ use: 'required' } as PeerSecurity);
    const reason = 'this broker has a certificate for billing; allowed: node-4, streambus-broker';
    expect(await ask(join, 'billing')).toEqual({ type: 'refused', reason });
    expect(await ask({ type: 'members', nodeId: 4 })).toMatchObject({ type: 'refused' });
    expect(await ask(join, 'node-5')).toMatchObject({ type: 'refused' });
    expect(store.state.brokers.has(4)).toBe(false);
    expect(await ask(join, 'broker-4.example', 'node-4')).toEqual(admitted);
    expect(certificateNames(4002)).toEqual(['node-4002', 'node-2', 'streambus-broker']);
  });

  it('registers a new broker as fenced; a repeated request only updates its address', async () => {
    const { ask, store } = await setUp();
    expect(await ask(join)).toEqual(admitted);
    expect(store.state.brokers.get(4)).toMatchObject({ incarnation: 'b', status: 'fenced', endpoints: endpoints(40) });
    expect(await ask({ ...join, incarnations: ['b', 'c'], endpoints: endpoints(50) })).toEqual(admitted);
    expect(store.state.brokers.get(4)).toMatchObject({ incarnation: 'b', endpoints: endpoints(50) });
  });

  it('updates the address of a member, but only for that member', async () => {
    const { ask, store } = await setUp();
    const moved = { type: 'members', nodeId: 2, endpoints: endpoints(90) } as const;
    await ask({ ...moved, incarnations: ['another'] });
    expect(store.state.brokers.get(2)?.endpoints).toEqual(endpoints(20));
    expect(await ask({ ...moved, incarnations: ['first-2'] })).toMatchObject({ isMember: true });
    expect(store.state.brokers.get(2)?.endpoints).toEqual(endpoints(90));
  });

  it('tells an old data directory that another one has its id, unless that one is down at the same address', async () => {
    const { ask, store } = await setUp();
    const old = { type: 'members', nodeId: 2, incarnations: ['another'], endpoints: endpoints(20) } as const;
    expect(await ask(old)).not.toHaveProperty('isSuperseded');
    expect(await ask({ ...old, endpoints: endpoints(90) })).toMatchObject({ isSuperseded: true });
    await store.unfenceBroker({ brokerId: 2, incarnation: 'first-2' });
    expect(await ask(old)).toMatchObject({ isSuperseded: true });
    expect(await ask({ ...old, incarnations: ['first-2', 'next'] })).not.toHaveProperty('isSuperseded');
    expect(await ask({ type: 'members', nodeId: 2 })).not.toHaveProperty('isSuperseded');
  });

  it('does not vouch for an initial voter that was never registered, because it may have voted', async () => {
    expect(await (await setUp()).ask({ ...join, nodeId: 3 })).toEqual({ ...admitted, hasNoVote: false });
  });

  it('rejects another data directory with an id that is in use, with the steps to replace the broker', async () => {
    const { ask, store } = await setUp();
    const response = await ask({ ...join, nodeId: 2 });
    expect(response).toMatchObject({ type: 'refused', reason: expect.stringContaining('streambus cluster replace 2') });
    expect(store.state.brokers.get(2)?.incarnation).toBe('first-2');
  });

  it('rejects a broker that lacks a listener, once every member has it', async () => {
    const { ask, store } = await setUp();
    const named = (port: number, ...names: string[]) => [
      ...endpoints(port),
      ...names.map((listener) => ({ listener, host: 'h', port })),
    ];
    for (const brokerId of [1, 2]) {
      const added = named(brokerId * 10, 'SSL', ...(brokerId === 1 ? ['NEW'] : []));
      await store.updateBroker({ brokerId, incarnation: `first-${brokerId}`, endpoints: added });
      await store.unfenceBroker({ brokerId, incarnation: `first-${brokerId}` });
    }
    expect(await ask(join)).toMatchObject({ type: 'refused', reason: expect.stringContaining('listener SSL of') });
    expect(store.state.brokers.has(4)).toBe(false);
    expect(await ask({ ...join, endpoints: named(40, 'SSL') })).toEqual(admitted);
  });

  it('admits a broker that lacks a listener with a warning, unless join.strict.listeners is on', async () => {
    const { ask, store, logger } = await setUp(undefined, [1], false);
    const member = { brokerId: 1, incarnation: 'first-1' };
    await store.updateBroker({ ...member, endpoints: [...endpoints(10), { listener: 'SSL', host: 'h', port: 10 }] });
    await store.unfenceBroker(member);
    expect(await ask(join)).toEqual(admitted);
    expect(logger.lines.filter(({ message }) => message.includes('join.strict.listeners'))).toHaveLength(1);
  });

  it('does not compare listeners with a restored broker that has not registered its own yet', async () => {
    const { ask } = await setUp(undefined, [1]);
    const secured = [...endpoints(40), { listener: 'SSL', host: 'h', port: 40 }];
    expect(await ask({ ...join, endpoints: secured })).toEqual(admitted);
  });

  it.each<[Partial<BrokerConfig>, string]>([
    [{ logRetentionMs: 1000 }, 'log.retention.ms=1000 instead of -1'],
    [{ logRetentionBytes: 0 }, 'log.retention.bytes=0'],
    [{ logCleanupPolicy: ['compact', 'delete'] }, 'log.cleanup.policy=compact,delete instead of delete'],
    [{ logCleanerDeleteRetentionMs: 1 }, 'log.cleaner.delete.retention.ms=1'],
    [{ logCleanerMinCompactionLagMs: 0 }, 'log.cleaner.min.compaction.lag.ms=0'],
    [{ offsetsRetentionMinutes: 1 }, 'offsets.retention.minutes=1'],
    [{ offsetsRetentionMinutes: 10_080 }, 'offsets.retention.minutes=10080 instead of unset'],
    [{ backupRetentionMs: 3_600_000 }, 'backup.retention.ms=3600000'],
  ])('does not let a single machine grow by a broker with %j', async (changes, text) => {
    const { ask, store } = await setUp(undefined, [1]);
    const response = await ask({ ...join, retention: retentionWith(changes) });
    expect(response).toMatchObject({ type: 'refused', reason: expect.stringContaining(text) });
    expect(store.state.brokers.has(4)).toBe(false);
    const longer = retentionWith({ logCleanupPolicy: [], offsetsRetentionMinutes: 1_000_000 });
    expect(await ask({ ...join, retention: longer })).toEqual(admitted);
  });

  it('warns of a shorter retention among several machines, unless the new broker is strict', async () => {
    const { ask, logger } = await setUp();
    const shorter = { ...join, retention: retentionWith({ logRetentionMs: 1000 }) };
    expect(await ask({ ...shorter, isStrict: true })).toMatchObject({ type: 'refused' });
    expect(await ask(shorter)).toEqual(admitted);
    expect(logger.lines.filter(({ message }) => message.includes('shorter retention'))).toHaveLength(1);
  });

  it('compares the retention that is in effect', () => {
    const compare = (cluster: string | undefined, ofMember?: string) => {
      const configs = (value: string | undefined) => new Map(value === undefined ? [] : [['log.retention.ms', value]]);
      return compareRetention(
        { nodeId: 2, retention: retentionWith({ logRetentionMs: 1000 }) },
        { nodeId: 1, retention: retentionWith() },
        { clusterConfigs: configs(cluster), brokers: new Map([[1, { configs: configs(ofMember) }]]) } as never,
      );
    };
    expect([compare('5000'), compare(undefined, '1000')]).toEqual([undefined, undefined]);
    expect(compare('5000', '9000')).toContain('log.retention.ms=5000 instead of 9000');
  });

  it('admits a broker whose id was vacated', async () => {
    const { ask, store, random } = await setUp();
    await store.registerBroker({ brokerId: 2, incarnation: placeholderIncarnation(random), endpoints: endpoints(20) });
    expect(await ask({ ...join, nodeId: 2 })).toEqual({ ...admitted, hasNoVote: false });
  });

  it('rejects a version that is too old for the cluster', async () => {
    const { ask, store } = await setUp();
    for (const { brokerId, incarnation } of store.state.brokers.values()) {
      await store.updateBroker({ brokerId, incarnation, supportedFeatures });
    }
    await store.setFeatureLevel({ name: metadataFeature, level: 1 });
    expect(await ask(join)).toEqual({
      type: 'refused',
      reason:
        "the cluster uses streambus.metadata at level 1, and this broker's version of StreamBus supports none of its levels; start the version that the cluster runs",
    });
    expect(await ask({ ...join, supportedFeatures })).toEqual(admitted);
  });

  it('rejects a broker of another cluster', async () => {
    const { ask, store } = await setUp();
    expect(await ask({ ...join, clusterId: 'invoices' })).toEqual({
      type: 'refused',
      reason: 'its data directory belongs to cluster invoices, and this is cluster orders',
    });
    expect(store.state.brokers.has(4)).toBe(false);
  });

  it('asks for a retry while there is no leader', async () => {
    const { ask, store } = await setUp();
    store.read = () => Promise.reject(new MetadataError('METADATA_TIMEOUT', 'no leader is known', { retriable: true }));
    expect(await ask(join)).toEqual({ type: 'later', reason: 'no leader is known' });
  });

  it.each([{ type: 'leave' }, { ...join, incarnations: [] }, { ...join, nodeId: 0 }, 7])(
    'rejects an invalid request: %j',
    async (request) => {
      const { ask } = await setUp();
      await expect(ask(request as JoinRequest)).rejects.toThrow();
    },
  );
});
