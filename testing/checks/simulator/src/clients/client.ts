import type { SeededRandom } from '@streambus/runtime/testing';
import type { Cluster } from '../cluster/cluster.ts';
import type { Life } from '../cluster/life.ts';
import type { ClientTraits } from '../setup/configuration.ts';
import type { Figures } from '../setup/figures.ts';
import type { Trace } from '../setup/trace.ts';
import type { SubjectType } from '../subjects/subject.ts';
import type { World } from '../world/world.ts';
import type { ClientOperation, OperationState } from './client-operation.ts';

/** Who hears what clients do. */
export interface ClientObserver {
  onCalled(operation: ClientOperation): void;
  onEnded(operation: ClientOperation): void;
}

/** What a workload needs. */
export interface WorkloadParts {
  readonly world: World;
  readonly cluster: Cluster;
  readonly random: SeededRandom;
  readonly subject: SubjectType;
  readonly traits: ClientTraits;
  readonly observer: ClientObserver;
  readonly figures: Figures;
  readonly trace: Trace;
}

/** The order of all clients' calls and responses. */
export interface Moments {
  readonly stopped: boolean;
  nextOperation(): number;
  /** The next moment in the order of calls and responses. */
  nextMoment(): number;
}

/** What a client needs. */
export interface ClientParts extends WorkloadParts {
  readonly id: number;
  readonly workload: Moments;
}

/** What a client does: one thing on a node. */
export interface Deeds {
  /** Begins something; it has ended when {@link Client.ended} was called. */
  begin(life: Life): void;
  /** What has to be done before the first of them, or undefined when that is done. */
  prepare(): ((life: Life) => void) | undefined;
}

/** A client: thinks, does something or several things at once on any node, waits until all of it has ended, thinks again. */
export class Client {
  readonly parts: ClientParts;
  readonly #deeds: Deeds;
  #outstanding = 0;

  /** @param createDeeds - makes what this client does */
  constructor(parts: ClientParts, createDeeds: (client: Client) => Deeds) {
    this.parts = parts;
    this.#deeds = createDeeds(this);
  }

  /** Things without an end. */
  get outstanding(): number {
    return this.#outstanding;
  }

  start(): void {
    const { world, random, traits } = this.parts;
    world.after(random.below(traits.thinkMs * 1000) + 1, () => {
      this.#act();
      return false;
    });
  }

  /** Any node that takes part, alive or not as far as its client knows. */
  anyLife(): Life | undefined {
    const { cluster, random } = this.parts;
    const { life } = cluster.member(1 + random.below(cluster.members.length));
    return life?.started === true && !life.failed ? life : undefined;
  }

  /** An operation reaches a node for the first time. */
  called(operation: ClientOperation): void {
    const { workload, observer, trace } = this.parts;
    if (operation.calledAt > 0) return;
    operation.calledAt = workload.nextMoment();
    trace.line(`client ${operation.client}`, () => `begins ${operation.id} (${operation.what})`);
    observer.onCalled(operation);
  }

  /** An operation has completed. */
  completed(operation: ClientOperation, life: Life, result: number): void {
    operation.result = result;
    operation.completedBy = life.watch.id;
    operation.respondedAt = this.parts.workload.nextMoment();
    this.ended(operation, 'completed', undefined);
  }

  /** An operation has ended. */
  ended(operation: ClientOperation, state: OperationState, why: string | undefined): void {
    const { trace, observer } = this.parts;
    operation.state = state;
    if (operation.calledAt > 0) {
      const told = why === undefined ? `${operation.result} by node ${operation.completedBy}` : why;
      trace.line(`client ${operation.client}`, () => `ends ${operation.id} (${operation.what}): ${state}, ${told}`);
      observer.onEnded(operation);
    }
    this.done();
  }

  /** One thing less is outstanding. */
  done(): void {
    this.#outstanding--;
    if (this.#outstanding === 0) this.start();
  }

  #act(): void {
    const { workload, random, traits } = this.parts;
    if (workload.stopped) return;
    const life = this.anyLife();
    if (life === undefined) {
      this.start();
      return;
    }
    const prepare = this.#deeds.prepare();
    if (prepare !== undefined) {
      this.#outstanding++;
      prepare(life);
      return;
    }
    const burst = random.below(100) < traits.burstPercent;
    // All of a burst goes to one node at one time, so that it is batched.
    const count = burst ? 1 + random.below(traits.burstOperations) : 1;
    this.#outstanding += count;
    for (let left = count; left > 0; left--) this.#deeds.begin(life);
  }
}
