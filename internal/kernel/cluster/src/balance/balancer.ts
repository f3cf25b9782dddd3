import type { MetadataDelta, MetadataState } from '@streambus/metadata';
import { reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';
import { notController } from '../controller/request-forwarder.ts';
import { whileMetadataLeader } from '../controller/while-metadata-leader.ts';
import type { BalancerConfig, BalancerDependencies, BalanceStatus, BalancingTerm } from './balancing-term.ts';
import { BrokerPresence } from './broker-presence.ts';

/** Moves partitions when brokers join or are away, when a disk is almost full, and when one broker is much busier than the others. Only the controller does. */
export class Balancer {
  readonly #config: BalancerConfig;
  readonly #end: () => void;
  #leadership: Leadership | undefined;

  constructor(config: BalancerConfig, dependencies: BalancerDependencies) {
    this.#config = config;
    this.#end = whileMetadataLeader(dependencies.node, () => {
      const leadership = new Leadership(config, dependencies);
      this.#leadership = leadership;
      return () => {
        this.#leadership = undefined;
        leadership.stop();
      };
    });
  }

  /** Returns the moves in progress and the next ones. @throws BrokerError if this broker is not the controller */
  async describe(): Promise<BalanceStatus> {
    if (this.#leadership === undefined) throw notController(this.#config.nodeId, 0);
    return (await this.#leadership.term()).describe();
  }

  stop(): void {
    this.#end();
  }
}

/** The time in which this broker is the controller. Most clusters balance nothing, so the code for it is loaded when it is first needed. */
class Leadership {
  readonly #config: BalancerConfig;
  readonly #dependencies: BalancerDependencies;
  readonly #presence: BrokerPresence;
  readonly #unsubscribe: () => void;
  #term: Promise<BalancingTerm> | undefined;
  #timer: Timer | undefined;
  #isOver = false;

  constructor(config: BalancerConfig, dependencies: BalancerDependencies) {
    const { store, clock } = dependencies;
    this.#config = config;
    this.#dependencies = dependencies;
    this.#presence = new BrokerPresence(store, clock);
    const follow = (delta: MetadataDelta, state: MetadataState): void => this.#presence.follow(delta, state);
    this.#unsubscribe = store.subscribe(follow, { isFromNow: true });
    this.#schedule();
  }

  term(): Promise<BalancingTerm> {
    this.#term ??= this.#load().catch((thrown: unknown) => {
      this.#term = undefined;
      throw thrown;
    });
    return this.#term;
  }

  stop(): void {
    this.#isOver = true;
    this.#timer?.cancel();
    this.#unsubscribe();
    this.#term?.then(
      (term) => term.stop(),
      () => {},
    );
  }

  async #load(): Promise<BalancingTerm> {
    const { BalancingTerm: Loaded } = await import('./balancing-term.ts');
    return new Loaded(this.#config, this.#dependencies, this.#presence);
  }

  #schedule(): void {
    const { clock } = this.#dependencies;
    this.#timer = clock.setTimer(this.#config.balanceCheckIntervalSeconds * 1000, () => {
      void this.#check().then(() => {
        if (!this.#isOver) this.#schedule();
      });
    });
  }

  async #check(): Promise<void> {
    if (!this.#config.balanceEnable) return;
    try {
      await (await this.term()).check();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (this.#isOver) return;
      this.#dependencies.logger.warn({ err: toError(thrown) }, 'cannot check the balance of the cluster; retrying');
    }
  }
}
