import { createMetadataStateMachine, createMetadataStore } from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import type { RaftNodeListener } from '@streambus/raft-node';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom, type ManualClock } from '@streambus/runtime/testing';
import type { PeerAddress } from '@streambus/settings';
import type { Peer, TransportListener } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { BrokerAddresses } from './broker-addresses.ts';
import type { JoinResponse } from './join-protocol.ts';
import { MembershipCheck } from './membership-check.ts';

const at = (id: number, host = 'noted'): PeerAddress => ({ id, address: { host, port: id } });
const texts = (peers: readonly PeerAddress[]): string =>
  peers.map(({ id, address }) => `${id}@${address.host}`).join(' ');

/** The directory of broker 1, whose directory knows 2 and 3. */
class Bench {
  readonly clock: ManualClock = createManualClock();
  readonly store;
  readonly directory: BrokerAddresses;
  transportListener: TransportListener = {};
  /** As the transport was told, each time. */
  readonly set: string[] = [];
  readonly noted: string[] = [];
  /** The fields of the identity for the next start. */
  saved: object = {};
  readonly asked: string[] = [];
  readonly removals: string[] = [];
  answer: JoinResponse | Error = new Error('planted');
  members: readonly number[] = [1, 2, 3];
  leader = 2;
  connected: readonly number[] = [2, 3];
  #listener: RaftNodeListener = () => {};

  constructor(configured: readonly PeerAddress[] = [], formed = false, saved: object = {}) {
    const stateMachine = createMetadataStateMachine();
    const { clock } = this;
    const proposer = createLocalProposer(stateMachine);
    this.store = createMetadataStore({}, { proposer, stateMachine, clock, random: createSeededRandom(1) });
    const identity = { nodeId: 1, clusterId: 'orders', recoveries: [], formed, peers: [at(1), at(2), at(3)] };
    const dataDirectory = {
      identity: { ...identity, ...saved } as never,
      savePeers: async (peers: readonly PeerAddress[], outdatedPeers?: readonly PeerAddress[]) => {
        this.noted.push(texts(peers));
        this.saved = { peers, outdatedPeers };
      },
    };
    this.directory = new BrokerAddresses({ dataDirectory, configured, clock, logger: silentLogger });
    const check = new MembershipCheck({
      dataDirectory,
      addresses: this.directory,
      join: undefined,
      endpoints: [],
      send: async ({ host, port }) => {
        this.asked.push(`${port}@${host}`);
        if (this.answer instanceof Error) throw this.answer;
        return this.answer;
      },
      clock,
      logger: silentLogger,
      onNotMember: ({ message }) => this.removals.push(message),
    });
    const node = {
      status: () => ({
        nodeId: 1,
        leader: this.leader,
        members: { voters: this.members, votersOutgoing: [], learners: [] },
      }),
      subscribe: (listener: RaftNodeListener) => {
        this.#listener = listener;
        return () => {};
      },
    };
    const transport = {
      setPeers: (peers: readonly Peer[]) => void this.set.push(texts(peers)),
      subscribe: (listener: TransportListener) => {
        this.transportListener = listener;
        return () => {};
      },
      connectedPeers: () => this.connected.map((id) => ({ id, incarnation: 1, features: 0 })),
    };
    this.directory.start(transport, node as never, at(1));
    this.set.length = 0;
    check.start({ ...transport, subscribe: () => () => {}, metrics: () => ({ peers: [] }) as never }, node as never);
    this.directory.follow(this.store, node as never);
  }

  async register(brokerId: number): Promise<void> {
    const endpoints = [{ listener: 'peer', host: 'registered', port: brokerId }];
    await this.store.registerBroker({ brokerId, incarnation: `process-${brokerId}`, endpoints });
    await this.clock.settle();
  }

  async vote(...members: readonly number[]): Promise<void> {
    this.members = members;
    this.#listener({ type: 'membership', members: {} as never, index: 1 as never });
    await this.clock.settle();
  }
}

describe('addresses of the other brokers', () => {
  it('are not taken from another cluster that uses an old address', async () => {
    const bench = new Bench([], true);
    bench.leader = 0;
    bench.answer = { type: 'members', clusterId: 'invoices', isMember: false, members: [at(7)] };
    await bench.clock.advance(3000);
    expect([bench.asked, bench.set, bench.removals]).toEqual([['2@noted', '3@noted'], [], []]);
  });

  it('are the registered ones, or else those from the configuration or the data directory', async () => {
    const bench = new Bench([at(3, 'configured')]);
    expect(texts(bench.directory.peers)).toBe('1@noted 2@noted 3@configured');
    await bench.register(2);
    await bench.register(3);
    await bench.register(4);
    expect(bench.set).toEqual([
      '1@noted 2@registered 3@configured',
      '1@noted 2@registered 3@registered',
      '1@noted 2@registered 3@registered 4@registered',
    ]);
    expect(bench.noted).toEqual(bench.set);
  });

  it('outlast a restart with outdated entries in the configuration, but not with edited ones', async () => {
    const configured = [at(1), at(2), at(3)];
    const before = new Bench(configured, true);
    for (const id of [1, 2]) await before.register(id);
    const restart = (peers: readonly PeerAddress[]) => texts(new Bench(peers, true, before.saved).directory.peers);
    expect(restart(configured)).toBe('1@noted 2@registered 3@noted');
    expect(restart([at(1), at(2, 'edited'), at(3)])).toBe('1@noted 2@edited 3@noted');
  });

  it('are found again when the brokers have moved back to the configured ones', async () => {
    const saved = { peers: [at(1), at(2, 'moved')], outdatedPeers: [at(2)] };
    const bench = new Bench([at(1), at(2)], true, saved);
    bench.leader = 0;
    bench.answer = { type: 'later', responder: { clusterId: 'orders', nodeId: 2 } } as JoinResponse;
    await bench.clock.advance(3000);
    expect([bench.asked, bench.set]).toEqual([['2@moved', '2@noted'], ['1@noted 2@noted']]);
  });

  it('are removed for brokers that are neither registered nor members', async () => {
    const bench = new Bench();
    await bench.register(4);
    await bench.vote(1, 2);
    expect(bench.set.at(-1)).toBe('1@noted 2@noted 4@registered');
    await bench.store.unregisterBroker({ brokerId: 4 });
    await bench.clock.settle();
    expect(bench.set.at(-1)).toBe('1@noted 2@noted');
  });

  it('include an unknown broker that announces itself only while there is no leader', () => {
    const bench = new Bench();
    bench.transportListener.onPeerAddress?.(at(4, 'announced'));
    expect(bench.set).toEqual([]);
    bench.leader = 0;
    bench.transportListener.onPeerAddress?.(at(4, 'announced'));
    expect([bench.set, bench.noted]).toEqual([['1@noted 2@noted 3@noted 4@announced'], []]);
  });

  it('are requested from one known broker after another without a connection to the leader', async () => {
    const bench = new Bench();
    await bench.clock.advance(10_000);
    expect(bench.asked).toEqual([]);
    bench.leader = 0;
    await bench.clock.advance(1000);
    bench.leader = 2;
    await bench.clock.advance(1000);
    // An election is no cause.
    expect(bench.asked).toEqual([]);
    bench.connected = [3];
    await bench.clock.advance(3000);
    expect(bench.asked).toEqual(['2@noted', '3@noted']);
    bench.answer = { type: 'members', clusterId: 'orders', isMember: true, members: [at(3, 'told'), at(5, 'told')] };
    await bench.clock.advance(1000);
    expect(bench.set).toEqual(['1@noted 2@noted 3@told 5@told']);
    expect(bench.removals).toEqual([]);
  });

  it.each([
    ['it was removed', 'orders', 'broker 1 was removed from cluster orders, according to broker 2; to add it again'],
    [
      'they are another cluster',
      'invoices',
      'broker 1 forms cluster orders, but broker 2 at noted:2 belongs to cluster invoices; to join that cluster, start it with --join',
    ],
  ])('are useless to a broker that learns that %s', async (_, clusterId, message) => {
    const bench = new Bench();
    await bench.vote(2, 3);
    bench.answer = { type: 'members', clusterId, isMember: false, members: [at(7)] };
    await bench.clock.advance(10_000);
    expect(bench.removals).toEqual([expect.stringContaining(message)]);
    expect([bench.asked, bench.set]).toEqual([['2@noted'], ['1@noted 2@noted 3@noted']]);
  });
});
