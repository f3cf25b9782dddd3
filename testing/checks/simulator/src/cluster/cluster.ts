import { idFromOutside } from '@streambus/metadata';
import { assert } from '@streambus/runtime';
import type { SeededRandom } from '@streambus/runtime/testing';
import { SimulatedNetwork } from '../network/simulated-network.ts';
import type { Configuration } from '../setup/configuration.ts';
import type { Trace } from '../setup/trace.ts';
import type { World } from '../world/world.ts';
import type { Life } from './life.ts';
import { Member } from './member.ts';
import type { Placement } from './member-parts.ts';
import type { ClusterObserver } from './observer.ts';
import { WholeMetadata } from './whole-metadata.ts';

/** What a cluster is made of. */
export interface ClusterParts {
  readonly configuration: Configuration;
  readonly world: World;
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly observer: ClusterObserver;
  /** Default: the cluster has a network of its own. */
  readonly placement?: Placement;
  /** Whether the observer sees what disks have synced, and what brokers send to each other. Default false. */
  readonly tracksSyncs?: boolean;
}

/** All machines, and what runs on them. */
export class Cluster {
  readonly network: SimulatedNetwork;
  /** Whether whole brokers run here. */
  readonly hasBrokers: boolean;
  readonly members: readonly Member[];
  readonly metadata: WholeMetadata = new WholeMetadata(this);
  readonly #world: World;
  readonly #observer: ClusterObserver;
  #lastAwake: object | undefined;
  #lastLife: Life | undefined;
  readonly #leaderListeners = new Set<(member: Member) => void>();

  constructor(parts: ClusterParts) {
    const { configuration, world, random, observer } = parts;
    this.#world = world;
    this.hasBrokers = configuration.subject === 'brokers';
    this.#observer = observer;
    this.network = parts.placement?.network ?? new SimulatedNetwork(world, random.fork(), configuration.network);
    const ids = Array.from({ length: configuration.size + configuration.spares }, (_, at) => at + 1);
    // A placement chooses its own node ids.
    if (this.hasBrokers && parts.placement === undefined && configuration.seed % 3 === 0) ids[0] = idFromOutside(0);
    const voters = ids.slice(0, configuration.size);
    this.members = ids.map((id) => {
      return new Member({ ...parts, id, ids, voters, network: this.network, random: random.fork() });
    });
  }

  /** A broker with `node.id=0` runs on the first member. */
  member(id: number): Member {
    const member = this.members[id === idFromOutside(0) ? 0 : id - 1];
    assert(member !== undefined, () => `there is no node ${id}`);
    return member;
  }

  /** What runs, in the order of ids. */
  get lives(): readonly Life[] {
    return this.members.flatMap(({ life, serves }) => (life !== undefined && serves ? [life] : []));
  }

  /** The member that leads the highest term, if any does. */
  get leader(): Member | undefined {
    let leader: Member | undefined;
    for (const member of this.members) {
      const watch = member.life?.watch;
      if (watch?.role === 'leader' && watch.term > (leader?.life?.watch.term ?? 0)) leader = member;
    }
    return leader;
  }

  /** Starts the first voters; the others are started when a change brings them in. */
  boot(): void {
    for (const member of this.members) if (member.isFirst) member.boot();
  }

  /** Looks at the node that did something last. */
  look(): void {
    const { awake } = this.#world;
    if (awake === undefined) return;
    if (awake !== this.#lastAwake) {
      this.#lastAwake = awake;
      this.#lastLife = this.members.find(({ life }) => life?.process === awake)?.life;
    }
    const life = this.#lastLife;
    if (life === undefined || !life.process.alive) return;
    const change = life.watch.look();
    if (change === undefined) return;
    this.#observer.onChange(life.watch, change);
    if (change.becameLeader) for (const listener of [...this.#leaderListeners]) listener(this.member(life.watch.id));
  }

  /** Calls back when a node becomes the leader. @returns what ends it */
  onLeader(listener: (member: Member) => void): () => void {
    this.#leaderListeners.add(listener);
    return () => {
      this.#leaderListeners.delete(listener);
    };
  }
}
