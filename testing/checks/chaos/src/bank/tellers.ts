import { join } from 'node:path';
import { type Child, ProcessCluster, startRemote } from '@streambus-testing/harness';
import type { Victims } from '../nemesis/nemesis.ts';
import { tellerCount } from './bank-records.ts';
import type { TellerFunctions } from './kafkajs-teller-program.ts';
import { startLibrdkafkaTeller } from './librdkafka-teller.ts';

/** Options of all tellers. */
export interface TellersOptions {
  /** For histories. */
  readonly directory: string;
  readonly seed: number;
  readonly bootstrap: string;
  readonly namespace: string | undefined;
  /** As `ClientAccess`; empty if the brokers ask for no login. */
  readonly access: Readonly<Record<string, string>>;
  readonly transactionTimeoutMs: number;
  /** Whether they share the orders as members of a group, all with librdkafka. Otherwise each has a partition of its own. */
  readonly areMembers: boolean;
  /** See `TellerOptions`. */
  readonly writesBesideTransaction: boolean;
}

/** The path of `librdkafka-teller`; undefined if it cannot be built, and all tellers use kafkajs. */
type Program = string | undefined;

/** A process for each partition of the orders, which a nemesis can kill and pause. */
export class Tellers extends ProcessCluster<Child> implements Victims {
  readonly nodes = Array.from({ length: tellerCount }, (_, teller) => teller + 1);
  /** Members wait for the session of a killed one to end. */
  readonly paceMs: number;
  readonly #options: TellersOptions;
  readonly #present = new Map<number, Child>();
  readonly #paused = new Map<number, Child>();
  #program: Program;
  #isOver = false;
  #pauses = 0;

  constructor(options: TellersOptions) {
    super();
    this.#options = options;
    this.paceMs = options.areMembers ? 6000 : 3000;
  }

  /** The files with the outcomes of transfers. */
  get historyPaths(): readonly string[] {
    return this.nodes.map((node) => this.#historyPathOf(node));
  }

  /** @throws Error if members are wanted and librdkafka is missing */
  start(program: Program): void {
    if (this.#options.areMembers && program === undefined)
      throw new Error('tellers in a group need gcc and librdkafka');
    this.#program = program;
    for (const node of this.nodes) this.#spawn(node);
  }

  isWhole(node: number): boolean {
    return this.#present.has(node) && !this.#paused.has(node);
  }

  kill(node: number): void {
    const teller = this.#present.get(node);
    this.#present.delete(node);
    teller?.signal('SIGKILL');
  }

  restart(node: number): void {
    if (!this.#present.has(node)) this.#spawn(node);
  }

  /** Every second time another process is started meanwhile, so that the paused one is fenced when it continues. */
  pause(node: number): void {
    const teller = this.#present.get(node);
    if (teller === undefined || this.#paused.has(node)) return;
    teller.signal('SIGSTOP');
    this.#paused.set(node, teller);
    if (this.#pauses++ % 2 === 0) this.#spawn(node);
  }

  resume(node: number): void {
    this.#paused.get(node)?.signal('SIGCONT');
    this.#paused.delete(node);
  }

  cut(): void {
    throw new Error('tellers are cut off with the network of all clients');
  }

  mend(): void {}

  override async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await super[Symbol.asyncDispose]();
  }

  #spawn(node: number): void {
    if (this.#isOver) return;
    const teller = this.add(node, this.#create(node));
    this.#present.set(node, teller);
    void teller.ended.then(() => {
      // It was fenced, or has failed.
      if (this.#present.get(node) === teller) this.#spawn(node);
    });
  }

  #create(node: number): Child {
    const { bootstrap, seed, namespace, access, transactionTimeoutMs, areMembers } = this.#options;
    const { writesBesideTransaction } = this.#options;
    const teller = node - 1;
    const options = { bootstrap, teller, transactionTimeoutMs, historyPath: this.#historyPathOf(node) };
    if (this.#program !== undefined && (areMembers || teller % 2 === 1)) {
      return startLibrdkafkaTeller({ ...options, program: this.#program, isMember: areMembers, namespace, access });
    }
    const where = { environment: { NODE_NO_WARNINGS: '1', ...access }, namespace };
    const program = new URL('./kafkajs-teller-program.ts', import.meta.url);
    const remote = startRemote<TellerFunctions>(program, `teller ${teller}`, where);
    // One that is killed first has no response.
    remote.call('begin', { ...options, seed: seed + this.processes.length, writesBesideTransaction }).catch(() => {});
    return remote;
  }

  #historyPathOf(node: number): string {
    return join(this.#options.directory, `history-teller-${node - 1}`);
  }
}
