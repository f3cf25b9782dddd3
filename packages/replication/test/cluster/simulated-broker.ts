import { createCompression, type FetchRequestInput, type FetchResponse } from '@streambus/kafka';
import {
  createFollowerServer,
  createReplicaFetcher,
  type FollowedPartition,
  type FollowerServer,
  type IsrAnswer,
  type IsrProposal,
  type LeaderLink,
  type LeaderStreamLink,
  type LeaderStreamListener,
  openPartition,
  type Partition,
  type PartitionRegistration,
  type RegisteredBroker,
  type ReplicaFetcher,
} from '@streambus/replication';
import { type Clock, delay, type Random, silentLogger } from '@streambus/runtime';
import { createMemoryDisk, createSeededRandom, type DiskLoss, type MemoryDisk } from '@streambus/runtime/testing';
import { type MortalDisk, mortalDisk } from '../mortal-disk.ts';
import { testSettings } from '../settings.ts';
import type { MetadataModel, MetadataSnapshot } from './metadata-model.ts';
import type { SimulatedNetwork } from './simulated-network.ts';
import type { SimulatedStreams } from './simulated-streams.ts';
import { receivedRequest, receivedResponse } from './wire.ts';

export const topicId = '00000000-0000-4000-8000-000000000001';
export const lagTimeMaxMs = 400;
const requestTimeoutMs = 150;
const folder = '/data/orders/0';

/** What a broker does wrong on purpose, so that a test sees that it is found. */
export interface BrokerFaults {
  /** A leader takes itself for the only one in sync. */
  readonly acknowledgesAlone?: boolean;
  /** A leader counts its followers as far as its own log as soon as that has grown. */
  readonly countsAhead?: boolean;
  /** A leader goes on however few are in sync. */
  readonly ignoresMinInsync?: boolean;
  /** A leader does not wait for eligible replicas. */
  readonly ignoresEligible?: boolean;
  /** A follower reports streamed records before they are on its disk. */
  readonly reportsAhead?: boolean;
}

/** What a broker lives in. */
export interface World {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: SimulatedNetwork;
  readonly streams: SimulatedStreams;
  /** Brokers of a version that has no streams. */
  readonly withoutStreams: readonly number[];
  readonly metadata: MetadataModel;
  readonly faults: BrokerFaults;
  broker(brokerId: number): SimulatedBroker;
  /** Something happened that must not happen. */
  violation(message: string): void;
}

/** One life of a broker's process. */
interface Life {
  readonly disk: MortalDisk;
  readonly brokerEpoch: number;
  partition: Partition | undefined;
  fetcher: ReplicaFetcher | undefined;
  /** Of the leader that it follows. */
  listener: { readonly leader: number; readonly to: LeaderStreamListener } | undefined;
  readonly server: FollowerServer;
  view: MetadataSnapshot | undefined;
  isOver: boolean;
}

/** A broker with one partition: its disk outlives it, and it hears of the metadata late. */
export class SimulatedBroker {
  readonly brokerId: number;
  readonly #world: World;
  readonly #disk: MemoryDisk;
  #life: Life | undefined;

  constructor(brokerId: number, world: World) {
    this.brokerId = brokerId;
    this.#world = world;
    const { clock, random } = world;
    this.#disk = createMemoryDisk({
      directories: ['/data'],
      random: createSeededRandom(random.uint32()),
      beforeOperation: ({ kind }) => (kind === 'sync' ? delay(clock, random.below(9)) : undefined),
    });
  }

  get isUp(): boolean {
    return this.#life !== undefined;
  }

  get brokerEpoch(): number {
    return this.#life?.brokerEpoch ?? -1;
  }

  get partition(): Partition | undefined {
    return this.#life?.partition;
  }

  async start(): Promise<void> {
    const { clock, metadata } = this.#world;
    const brokerEpoch = metadata.register(this.brokerId);
    const disk = mortalDisk(this.#disk);
    const server = createFollowerServer(
      {},
      {
        clock,
        stream: (to, chunks) => this.#stream(life, to, (other) => other.hearLeader(this.brokerId, joined(chunks))),
        find: (_topicId, _topic, index) => (index === 0 ? life.partition : undefined) ?? 'NOT_LEADER_OR_FOLLOWER',
      },
    );
    const life: Life = {
      disk,
      brokerEpoch,
      server,
      isOver: false,
      partition: undefined,
      fetcher: undefined,
      listener: undefined,
      view: undefined,
    };
    this.#life = life;
    const { partition } = await openPartition(
      {
        topic: 'orders',
        partition: 0,
        brokerId: this.brokerId,
        folder,
        settings: testSettings({ log: { segmentBytes: 700 } }),
        lagTimeMaxMs,
      },
      {
        disk,
        clock,
        logger: silentLogger,
        compression: createCompression(),
        brokers: { find: (brokerId): RegisteredBroker | undefined => life.view?.brokers.get(brokerId) },
        observer: {
          onIsrProposal: (_partition, proposal) => this.#propose(life, proposal),
          onAwaitingEligible: (_partition, brokerIds) =>
            this.#world.network.send(this.brokerId, 0, () => metadata.continueWithout(this.brokerId, brokerIds)),
          onFollowersForgotten: (_partition, brokerIds) => {
            for (const brokerId of brokerIds) server.forget(brokerId);
          },
          onTruncatedBelowHighWatermark: (_partition, { endOffset, highWatermark }) =>
            this.#world.violation(
              `broker ${this.brokerId} cuts off at ${endOffset}, below its high watermark ${highWatermark}`,
            ),
        },
      },
    );
    if (life.isOver) return;
    life.partition = partition;
    partition.onLogEnd(() => this.#countAhead(life));
    this.#checkReplicas(life);
    this.hear(metadata.snapshot());
    metadata.unfence(this.brokerId, brokerEpoch);
  }

  /** The process dies. @param loss - what of the disk goes with it */
  kill(loss: DiskLoss): void {
    const life = this.#life;
    if (life === undefined) return;
    this.#life = undefined;
    life.isOver = true;
    life.disk.kill();
    void life.fetcher?.stop();
    life.server.close();
    this.#disk.crash(loss);
    for (const other of this.#world.metadata.replicas) {
      if (other !== this.brokerId) this.#world.streams.end(this.brokerId, other);
    }
  }

  /** Ends in order. */
  async stop(): Promise<void> {
    const life = this.#life;
    if (life === undefined) return;
    await life.fetcher?.stop();
    life.server.close();
    await life.partition?.close();
    life.isOver = true;
    this.#life = undefined;
  }

  /** The metadata has arrived here; what is older than what is known is dropped. */
  hear(snapshot: MetadataSnapshot): void {
    const life = this.#life;
    const partition = life?.partition;
    if (life === undefined || partition === undefined) return;
    if (life.view !== undefined && snapshot.version <= life.view.version) return;
    const before = life.view;
    life.view = snapshot;
    for (const [brokerId, { isActive }] of snapshot.brokers) if (!isActive) life.server.forget(brokerId);
    const { leader, registration } = snapshot;
    if (leader === this.brokerId) {
      if (before?.leader !== leader) this.#follow(life, undefined);
      partition.becomeLeader(this.#registration(registration));
    } else if (before?.registration.leaderEpoch !== registration.leaderEpoch) {
      partition.becomeFollower({ leaderEpoch: registration.leaderEpoch, leader });
      this.#follow(life, leader);
    }
  }

  /** @returns undefined if the broker has no process */
  serve(from: number, request: FetchRequestInput): Promise<FetchResponse> | undefined {
    const life = this.#life;
    if (life === undefined) return undefined;
    const neverAborted = new AbortController().signal;
    return life.server.answer(from, receivedRequest(request), neverAborted).then(receivedResponse);
  }

  hearLeader(leader: number, message: Uint8Array): void {
    const listener = this.#life?.listener;
    if (listener?.leader === leader) listener.to.onMessage(message);
  }

  hearFollower(from: number, message: Uint8Array): void {
    this.#life?.server.receive(from, message);
  }

  lose(peer: number): void {
    this.#life?.server.disconnected(peer);
    const listener = this.#life?.listener;
    if (listener?.leader === peer) listener.to.onDown();
  }

  #stream(life: Life, to: number, deliver: (other: SimulatedBroker) => void): boolean {
    if (life.isOver) return false;
    return this.#world.streams.send(this.brokerId, to, () => deliver(this.#world.broker(to)));
  }

  #streamOf(life: Life, leader: number): LeaderStreamLink | undefined {
    const { streams, withoutStreams } = this.#world;
    if (withoutStreams.includes(this.brokerId)) return undefined;
    const { brokerId } = this;
    return {
      get isAvailable() {
        return !life.isOver && !withoutStreams.includes(leader) && streams.isUp(brokerId, leader);
      },
      send: (message) => this.#stream(life, leader, (other) => other.hearFollower(brokerId, message)),
      listen: (to) => {
        const listener = { leader, to };
        life.listener = listener;
        return () => {
          if (life.listener === listener) life.listener = undefined;
        };
      },
    };
  }

  /** What a follower with a planted fault has for a partition. */
  #followed(partition: Partition): FollowedPartition {
    if (this.#world.faults.reportsAhead !== true) return partition;
    return Object.assign(Object.create(null), {
      topic: partition.topic,
      partition: partition.partition,
      nextFetch: () => partition.nextFetch(),
      whenFetchable: () => partition.whenFetchable(),
      takeAnswer: (...given: Parameters<Partition['takeAnswer']>) => partition.takeAnswer(...given),
      takeStreamed: (...given: Parameters<Partition['takeStreamed']>) => partition.takeStreamed(...given),
      whenStored: () => Promise.resolve(),
      safePosition: (leaderEpoch: number) => {
        const position = partition.safePosition(leaderEpoch);
        return position && { ...position, safeEndOffset: partition.logEndOffset };
      },
    });
  }

  #registration(registration: PartitionRegistration): PartitionRegistration {
    const { acknowledgesAlone, ignoresMinInsync, ignoresEligible } = this.#world.faults;
    return {
      ...registration,
      ...(acknowledgesAlone && { isr: [this.brokerId], minInsyncReplicas: 1 }),
      ...(ignoresMinInsync && { minInsyncReplicas: 1 }),
      ...(ignoresEligible && { eligibleReplicas: [] }),
    };
  }

  #countAhead(life: Life): void {
    const { partition } = life;
    if (this.#world.faults.countsAhead !== true || partition?.role !== 'leader') return;
    for (const brokerId of this.#world.metadata.replicas) {
      if (brokerId === this.brokerId) continue;
      const brokerEpoch = life.view?.brokers.get(brokerId)?.brokerEpoch ?? -1;
      void partition.fetch({
        reader: { kind: 'follower', brokerId, brokerEpoch, logStartOffset: 0 },
        currentLeaderEpoch: partition.leaderEpoch,
        fetchOffset: partition.logEndOffset,
        lastFetchedEpoch: -1,
        maxBytes: 0,
        minOneBatch: false,
      });
    }
  }

  #follow(life: Life, leader: number | undefined): void {
    void life.fetcher?.stop();
    life.fetcher = undefined;
    if (leader === undefined || life.partition === undefined) return;
    const { clock } = this.#world;
    const { brokerEpoch } = life;
    life.fetcher = createReplicaFetcher(
      { leaderId: leader, brokerId: this.brokerId, brokerEpoch, waitMs: 50, maxPartitionBytes: 300, maxBackoffMs: 100 },
      { link: this.#link(life, leader), clock, logger: silentLogger },
    );
    life.fetcher.add(this.#followed(life.partition), { topicId });
  }

  /** Both ways through the network, with a timeout. */
  #link(life: Life, leader: number): LeaderLink {
    const { clock, network } = this.#world;
    const stream = this.#streamOf(life, leader);
    return {
      ...(stream && { stream }),
      fetch: (request, signal) =>
        new Promise((resolve, reject) => {
          const timer = clock.setTimer(requestTimeoutMs, () => reject(new Error('no response')));
          signal.addEventListener('abort', () => timer.cancel(), { once: true });
          network.send(this.brokerId, leader, () => {
            void this.#world
              .broker(leader)
              .serve(this.brokerId, request)
              ?.then((response) => {
                network.send(leader, this.brokerId, () => {
                  timer.cancel();
                  if (!life.isOver) resolve(response);
                });
              });
          });
        }),
    };
  }

  /** Its outcome may be lost on the way there, on the way back, or come late; the owner always reports one. */
  #propose(life: Life, proposal: IsrProposal): void {
    const { clock, network, metadata } = this.#world;
    const respond = (given: Parameters<Partition['isrAnswered']>[1]): void => {
      if (!life.isOver) life.partition?.isrAnswered(proposal, given);
    };
    const timer = clock.setTimer(requestTimeoutMs, () => respond({ kind: 'unknown' }));
    let given: IsrAnswer | undefined;
    network.send(this.brokerId, 0, () => {
      // A proposal that arrives twice is applied once, as the sessions of the metadata do it.
      given ??= metadata.changeIsr(proposal);
      const applied = given;
      network.send(0, this.brokerId, () => {
        timer.cancel();
        respond(applied);
      });
    });
  }

  #checkReplicas(life: Life): void {
    if (life.isOver) return;
    life.partition?.checkReplicas();
    this.#world.clock.setTimer(lagTimeMaxMs / 4, () => this.#checkReplicas(life));
  }
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(Buffer.concat(chunks));
}
