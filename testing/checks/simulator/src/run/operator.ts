import type { Cluster } from '../cluster/cluster.ts';
import type { Member } from '../cluster/member.ts';
import type { WholeReplicas } from '../cluster/whole-replicas.ts';
import { restore } from '../disk/damage.ts';
import type { Trace } from '../setup/trace.ts';
import type { KafkaWorkload } from '../workload/kafka-workload.ts';
import type { World } from '../world/world.ts';
import type { BrokerFigures } from './broker-figures.ts';

/** What an operator works with. */
export interface OperatorParts {
  readonly world: World;
  readonly kafka: KafkaWorkload;
  readonly replicas: WholeReplicas;
  readonly cluster: Cluster;
  readonly trace: Trace;
  readonly figures: BrokerFigures;
}

/** So long a broker may take to come back without an operator. */
const timeoutUs = 3_000_000;
const looksEveryUs = 250_000;

/** Does what the documentation says that a person has to do, and nothing else. */
export class Operator {
  readonly #parts: OperatorParts;
  /** Since when a broker cannot be used that has lost its part of the metadata. */
  #missing: { readonly id: number; readonly sinceUs: number } | undefined;

  constructor(parts: OperatorParts) {
    this.#parts = parts;
  }

  /** Looks after the brokers from now on. */
  start(): void {
    this.#parts.world.after(looksEveryUs, () => {
      this.#look();
      this.start();
      return false;
    });
  }

  #look(): void {
    const { cluster, world } = this.#parts;
    const id = cluster.metadata.damaged;
    if (id === undefined || cluster.member(id).serves) {
      this.#missing = undefined;
      return;
    }
    if (this.#missing?.id !== id) this.#missing = { id, sinceUs: world.nowUs };
    const canAsk = 2 * cluster.lives.length > cluster.members.length;
    if (canAsk && world.nowUs - this.#missing.sinceUs >= timeoutUs) this.#add(cluster.member(id));
  }

  /** Its data directory is lost for good: a new one takes its place. */
  #add(member: Member): void {
    const { kafka, trace, figures } = this.#parts;
    this.#missing = { id: member.id, sinceUs: Number.POSITIVE_INFINITY };
    figures.brokersAdded++;
    trace.line('operator', `streambus cluster add ${member.id}`);
    member.isLost = true;
    member.kill('none');
    kafka.vacate(member.id, () => this.#replace(member));
  }

  /** The last way out for partitions of which no whole replica is left. */
  electUnclean(): void {
    const { kafka, replicas, trace, figures } = this.#parts;
    for (const label of replicas.offline) {
      if (replicas.isAbandoned(label)) continue;
      replicas.giveUp(label);
      figures.uncleanElections++;
      trace.line('operator', `has any replica of ${label} elected`);
      kafka.electUnclean(label);
    }
  }

  #replace(member: Member): void {
    const { world, replicas, trace, cluster } = this.#parts;
    const others = cluster.members.filter(({ id }) => id !== member.id);
    member.joinsAt = (others.find(({ serves }) => serves) ?? others[0])?.id;
    trace.line('operator', `gives broker ${member.id} an empty data directory, and has it join at ${member.joinsAt}`);
    for (const label of replicas.heldBy(member.id)) replicas.damage(member.id, label);
    world.after(1000, () => {
      void member.disk.instantly((disk) => restore(disk, '/data', []));
      world.after(1000, () => {
        member.isLost = false;
        this.#missing = undefined;
        if (!member.alive) member.boot();
        return false;
      });
      return true;
    });
  }
}
