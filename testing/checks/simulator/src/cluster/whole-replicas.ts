import type { MetadataDelta, Partition } from '@streambus/metadata';
import type { LogFields } from '@streambus/runtime';
import { isInternal } from '../records/keyed-records.ts';
import type { Cluster } from './cluster.ts';

interface Damage {
  /** The broker's lives until then. */
  readonly lives: number;
  /** Whether it is still on the disk. Undefined: nothing there can tell. */
  readonly isThere: (() => Promise<boolean>) | undefined;
  /** In sync again with another replica, in a later life. */
  isBack: boolean;
}

/** The high watermarks that one life of a broker knew, the latest last. */
interface KnownHighWatermarks {
  readonly life: number;
  readonly known: { readonly atUs: number; readonly offset: number }[];
  /** When it was last seen to run. */
  seenUs: number;
}

/** A broker that runs for this time after it has learned a high watermark remembers it, whatever happens then. */
const remembersAfterUs = 1_500_000;

interface Replicas {
  /** As the metadata has them. */
  partition: Partition;
  /** Left the in-sync replicas while no leader could go on without them: they have everything too, whether or not the cluster remembers it. */
  readonly remembered: Set<number>;
  readonly damaged: Map<number, Damage>;
  /** By broker. */
  readonly highWatermarks: Map<number, KnownHighWatermarks>;
}

/**
 * Knows, of every partition and at every moment, which replicas have everything that was acknowledged: those in sync, those that the cluster may elect
 * all the same, and those that left when nothing could be acknowledged any more; without those whose disk was damaged since.
 *
 * Damage may hit any replica beside which there is a whole one. So nothing may ever be lost, and the invariants hold as they do without damage.
 */
export class WholeReplicas {
  readonly #cluster: () => Cluster;
  readonly #partitions = new Map<string, Replicas>();
  /** Partitions that have had an unclean election. */
  readonly #abandoned = new Set<string>();
  #version = 0;

  /** @param cluster - called when something has happened there */
  constructor(cluster: () => Cluster) {
    this.#cluster = cluster;
  }

  /** Whether there are any: elsewhere the metadata tells of brokers that do not run. */
  get areReal(): boolean {
    return this.#cluster().hasBrokers;
  }

  /** Follows the metadata, by whichever broker knows more of it than all others did. */
  follow({ version, partitions }: MetadataDelta): void {
    if (version <= this.#version) return;
    this.#version = version;
    for (const { name, partition, after } of partitions) {
      const label = `${name}-${partition}`;
      if (after === undefined) this.#partitions.delete(label);
      else this.#change(label, after);
    }
  }

  /** A broker knows the metadata, and leads what it is said to lead: from now on it may acknowledge without those that are not in sync. */
  onStarted(broker: number): void {
    for (const { partition, remembered } of this.#partitions.values()) {
      if (partition.leader === broker) remembered.clear();
    }
  }

  /** Partitions of which a broker holds a replica. */
  heldBy(broker: number): readonly string[] {
    return [...this.#partitions].flatMap(([label, { partition }]) => {
      return partition.replicas.includes(broker) ? [label] : [];
    });
  }

  /** The replicas that have everything that was acknowledged. */
  of(label: string): readonly number[] {
    const known = this.#partitions.get(label);
    if (known === undefined) return [];
    const { partition, remembered, damaged } = known;
    const complete = [...completeIn(partition), ...remembered];
    const { replicas } = partition;
    return complete.filter((id, at) => replicas.includes(id) && !damaged.has(id) && complete.indexOf(id) === at);
  }

  /** Whether a replica may be damaged: another one is whole. */
  maySpare(broker: number, label: string): boolean {
    return this.of(label).some((id) => id !== broker);
  }

  /** A broker that runs knows that everything below is replicated. */
  noteHighWatermark(broker: number, label: string, offset: number, atUs: number): void {
    const all = this.#partitions.get(label)?.highWatermarks;
    if (all === undefined) return;
    const { lives: life, disk, process } = this.#cluster().member(broker);
    // What the broker knows is not written while its disk hangs or its process is held.
    if (disk.isStalled || process?.held === true) {
      all.delete(broker);
      return;
    }
    let ofLife = all.get(broker);
    if (ofLife?.life !== life) ofLife = { life, known: [], seenUs: atUs };
    all.set(broker, ofLife);
    ofLife.seenUs = atUs;
    const { known } = ofLife;
    if (known.at(-1)?.offset !== offset) known.push({ atUs, offset });
    if (known.length > 10) known.shift();
  }

  /**
   * Whether a broker can tell that it has lost its records from an offset on. Damage to the newest ones looks like what a loss of power leaves of a write that was
   * never acknowledged.
   */
  canTell(broker: number, label: string, fromOffset: number): boolean {
    const { known = [], seenUs = 0 } = this.#partitions.get(label)?.highWatermarks.get(broker) ?? {};
    const remembered = known.findLast(({ atUs }) => atUs + remembersAfterUs <= seenUs);
    return remembered !== undefined && remembered.offset > fromOffset;
  }

  /** @param isThere - says whether it still is on the disk, where it may stay unnoticed for long */
  damage(broker: number, label: string, isThere?: () => Promise<boolean>): void {
    const { lives } = this.#cluster().member(broker);
    this.#partitions.get(label)?.damaged.set(broker, { lives, isThere, isBack: false });
  }

  /** Forgets damage that is over. */
  async refresh(): Promise<void> {
    for (const { damaged } of this.#partitions.values()) {
      for (const [id, { isBack, isThere }] of [...damaged]) {
        if (isBack && (await isThere?.()) !== true) damaged.delete(id);
      }
    }
  }

  /** Partitions without a leader, though they have a whole replica on a broker that runs. */
  get needlesslyOffline(): readonly string[] {
    return [...this.#partitions].flatMap(([label, { partition }]) => {
      const isNeedless =
        partition.leader === undefined && this.of(label).some((id) => this.#cluster().member(id).serves);
      return isNeedless ? [label] : [];
    });
  }

  /** Partitions without a leader. */
  get offline(): readonly string[] {
    return [...this.#partitions].flatMap(([label, { partition }]) => (partition.leader === undefined ? [label] : []));
  }

  /** An operator has a replica elected that may lack records: from now on this partition promises nothing of before. */
  giveUp(label: string): void {
    this.#abandoned.add(label);
  }

  /** Whether an error line tells of what was done to the disk of another broker, or of a partition that was abandoned. */
  explains({ peer, topic, partition }: LogFields): boolean {
    const isOfPeer = typeof peer === 'number' && this.#cluster().member(peer).blemishes.losses > 0;
    return isOfPeer || this.#abandoned.has(`${topic}-${partition}`);
  }

  /** Whether it promises nothing of before; what groups have committed does not either, once a partition of that was abandoned. */
  isAbandoned(label: string): boolean {
    return this.#abandoned.has(label);
  }

  /** Whether transactions may have lost a part: a record, an offset, a marker or the decision. */
  get areTransactionsAbandoned(): boolean {
    return this.#abandoned.size > 0;
  }

  get areOffsetsAbandoned(): boolean {
    return [...this.#abandoned].some(isInternal);
  }

  #change(label: string, after: Partition): void {
    const known = this.#partitions.get(label);
    if (known === undefined) {
      this.#partitions.set(label, {
        partition: after,
        remembered: new Set(),
        damaged: new Map(),
        highWatermarks: new Map(),
      });
      return;
    }
    const { partition: before, remembered, damaged } = known;
    known.partition = after;
    const mayGoOn = after.leader !== undefined && this.#cluster().member(after.leader).life?.hasMetadata === true;
    if (mayGoOn) remembered.clear();
    else for (const id of completeIn(before)) remembered.add(id);
    // Only the leader can have released them: the cluster counts with records that they lack, whether or not the leader has stored one before it ended.
    const isReleasedByLeader = after.leader !== undefined && after.leaderEpoch === before.leaderEpoch;
    const released = completeIn(before).filter((id) => !completeIn(after).includes(id));
    if (isReleasedByLeader) for (const id of released) remembered.delete(id);
    for (const id of after.isr) {
      const damage = damaged.get(id);
      if (damage === undefined || before.isr.includes(id) || this.#cluster().member(id).lives === damage.lives)
        continue;
      // One that is elected before it has told of its damage has copied nothing.
      if (after.leader !== undefined && after.leader !== id) damage.isBack = true;
    }
  }
}

/** The replicas that have every acknowledged record by what the metadata says. */
function completeIn({ isr, eligibleReplicas }: Partition): readonly number[] {
  return [...isr, ...eligibleReplicas];
}
