import type { SeededRandom } from '@streambus/runtime/testing';
import type { ClientProcesses } from '../kafka/client-processes.ts';
import type { KafkaObserver } from '../kafka/kafka-observer.ts';
import type { Machine } from '../network/socket.ts';
import type { Trace } from '../setup/trace.ts';
import type { SimulatedProcess } from '../world/simulated-process.ts';
import type { World } from '../world/world.ts';
import type { Generation } from './session-parts.ts';
import { ProducerEnded } from './transaction-errors.ts';
import type { TransactionalParts } from './transactional-producer.ts';

/** What a service is made with. */
export interface ServiceParts {
  readonly world: World;
  readonly random: SeededRandom;
  readonly processes: ClientProcesses;
  readonly trace: Trace;
  readonly observer: KafkaObserver;
  /** Its transactional id. */
  readonly name: string;
  readonly generation: Generation;
  readonly timeoutMs: number;
  /** How long a process runs before it is killed or replaced, at most. */
  readonly lifeMs: number;
  readonly isStopped: () => boolean;
  readonly create: (parts: TransactionalParts) => { run(): Promise<void> };
}

const restartsWithinMs = 1000;

/**
 * A service that uses a transactional id. One process runs it after the other: each is killed in the middle of what it does, or replaced while it still
 * runs, as after a pause or a lost connection with its supervisor.
 */
export class TransactionalService {
  readonly #parts: ServiceParts;
  /** Processes run on them in turns, so that a replaced one does not share its machine. */
  readonly #machines: readonly [Machine, Machine];
  readonly #processes: [SimulatedProcess | undefined, SimulatedProcess | undefined] = [undefined, undefined];
  #lives = 0;

  constructor(parts: ServiceParts) {
    this.#parts = parts;
    this.#machines = [parts.processes.createMachine(), parts.processes.createMachine()];
  }

  /** Starts the next process. */
  start(): void {
    const { processes, create, trace, isStopped } = this.#parts;
    if (isStopped()) return;
    const life = ++this.#lives;
    this.#kill(life);
    const name = `${this.#parts.name}.${life}`;
    const client = processes.create(name, this.#machines[life % 2]);
    this.#processes[life % 2] = client.parts.process;
    trace.line(name, 'begins');
    const run = () =>
      create({ ...this.#parts, client, name, transactionalId: this.#parts.name, note: this.#noteOf(name) }).run();
    processes.run(client.parts.process, run, (thrown) => {
      if (!(thrown instanceof ProducerEnded)) return false;
      trace.line(name, `ends: ${thrown.message}`);
      this.#after(restartsWithinMs, life, () => this.start());
      return true;
    });
    this.#endLater(life);
  }

  #noteOf(name: string): (text: () => string) => void {
    return (text) => this.#parts.trace.line(name, text);
  }

  #endLater(life: number): void {
    const { random, lifeMs } = this.#parts;
    const isKilled = random.below(2) === 0;
    this.#after(lifeMs, life, () => {
      if (isKilled) {
        this.#kill(life);
        this.#after(restartsWithinMs, life, () => this.start());
      } else {
        this.start();
      }
    });
  }

  /** Does something some time later, unless a newer process has been started meanwhile. */
  #after(maxMs: number, life: number, act: () => void): void {
    const { world, random } = this.#parts;
    world.after(1 + random.below(maxMs * 1000), () => {
      if (life === this.#lives && !this.#parts.isStopped()) act();
      return false;
    });
  }

  /** Kills the process that runs on the machine of a life, if any. */
  #kill(life: number): void {
    const process = this.#processes[life % 2];
    const machine = this.#machines[life % 2];
    if (process === undefined || machine === undefined) return;
    this.#parts.trace.line(process.name, 'is killed');
    this.#parts.processes.kill(process, machine);
    this.#processes[life % 2] = undefined;
  }
}
