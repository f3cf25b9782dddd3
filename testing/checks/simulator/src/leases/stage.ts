import { SimulatedBrokers } from '@streambus/client/simulation';
import { type LogFields, type Logger, type Network, toError } from '@streambus/runtime';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { SimulatedNetwork } from '../network/simulated-network.ts';
import { useCurrentPorts } from '../product/adapters/current-adapters.ts';
import { SimulatedProcess } from '../world/simulated-process.ts';
import { World } from '../world/world.ts';
import { Coordinator } from './coordinator.ts';
import { ClassicGroup, ModernGroup, partitions } from './groups.ts';
import { ReconcilingGroup } from './reconciling-group.ts';

const brokerHost = '127.0.0.1';
const delayUs = 200;
/** Idle fetches are most of a run's cost. After a second, the client would suspect the broker. */
const emptyFetchMs = 950;

/** The brokers and the programs of one run. Each program has its own machine, which has the program's name. */
export class Stage {
  readonly random: SeededRandom;
  readonly brokerProcess: SimulatedProcess;
  readonly brokers: SimulatedBrokers;
  readonly coordinator: Coordinator;
  readonly trace: string[] = [];
  readonly #world = new World();
  readonly #network: SimulatedNetwork;
  readonly #refused = new Set<SimulatedProcess>();
  #failure: Error | undefined;

  constructor(random: SeededRandom, protocol: 'classic' | 'modern' | 'reconciling') {
    this.random = random;
    const traits = { delayUs, jitterUs: 0, splitPercent: 0, transitBytes: 1 << 20 };
    this.#network = new SimulatedNetwork(this.#world, createSeededRandom(random.uint32()), traits);
    this.brokerProcess = this.spawn(brokerHost);
    const { clock } = this.brokerProcess;
    const topic = (): SimulatedBrokers => this.brokers;
    const Model = { classic: ClassicGroup, modern: ModernGroup, reconciling: ReconcilingGroup }[protocol];
    this.coordinator = new Coordinator(new Model(clock, topic), topic);
    const parts = { clock, random: this.brokerProcess.random, network: this.#portOf(this.brokerProcess) };
    this.brokers = new SimulatedBrokers({ ...parts, coordinator: this.coordinator, emptyFetchMs }, partitions.length);
    const awake = (): SimulatedProcess => this.#world.awake as SimulatedProcess;
    useCurrentPorts({
      clock: () => awake().clock,
      random: () => awake().random,
      network: () => this.#portOf(awake()),
      openStore() {
        throw new Error('these runs have no object store');
      },
    });
    this.moveLeaders(2);
    this.start(this.brokerProcess, () => Promise.all([this.brokers.start(), this.brokers.trouble(0)]));
  }

  get nowMs(): number {
    return this.#world.nowUs / 1000;
  }

  spawn(name: string): SimulatedProcess {
    const random = createSeededRandom(this.random.uint32());
    return new SimulatedProcess(name, this.#world, random, { rate: 1_000_000, wallStartMs: Date.UTC(2025, 0, 1) });
  }

  /** Runs code in a process. If it throws, the run fails. @returns a function that tells whether it has finished */
  start(process: SimulatedProcess, work: () => Promise<unknown>): () => boolean {
    let isFinished = false;
    process.wakeAfter(0, 'input', async () => {
      await work().catch((thrown) => this.fail(`${process.name} has failed: ${toError(thrown).message}`));
      isFinished = true;
    });
    return () => isFinished;
  }

  /** Ends the run after the current event. */
  fail(message: string): void {
    this.#failure ??= new Error(message);
  }

  /** @throws Error if the run fails meanwhile */
  async pass(durationMs: number, isDone: () => boolean = () => false): Promise<void> {
    await this.#world.runUntil(() => this.#failure !== undefined || isDone(), (this.nowMs + durationMs) * 1000);
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** @throws Error unless the condition holds within this time */
  async expect(what: string, withinMs: number, isDone: () => boolean): Promise<void> {
    await this.pass(withinMs, isDone);
    if (!isDone()) throw new Error(`${what} within ${Math.round(withinMs)} ms`);
  }

  note(text: string): void {
    this.trace.push(`${this.nowMs.toFixed(1).padStart(10)} ${text}`);
  }

  loggerOf({ name }: SimulatedProcess, onWarning?: () => void): Omit<Logger, 'child'> {
    const write = ({ err }: LogFields, message: string): void =>
      this.note(`${name}: ${message}${err === undefined ? '' : `: ${toError(err).message}`}`);
    const warn: typeof write = (fields, message) => {
      onWarning?.();
      write(fields, message);
    };
    return { debug: write, info: write, warn, error: warn };
  }

  moveLeaders(broker: number): void {
    for (const partition of this.brokers.partitions) partition.move(broker, false);
  }

  /** Drops all packets between a program and the brokers. @returns a function that ends it */
  cutOff(process: SimulatedProcess): () => void {
    const links = this.#linksOf(process);
    for (const link of links) this.#network.cut(...link);
    return () => {
      for (const link of links) this.#network.mend(...link);
    };
  }

  /** Ends a program's connections and refuses new ones, as stopped brokers do. @returns a function that ends it */
  refuse(process: SimulatedProcess): () => void {
    this.#refused.add(process);
    this.resetConnections(process);
    return () => void this.#refused.delete(process);
  }

  /** @returns a function that ends it */
  slowDown(process: SimulatedProcess, roundTripMs: number): () => void {
    const links = this.#linksOf(process);
    for (const link of links) this.#network.link(...link).delayUs = roundTripMs * 500;
    return () => {
      for (const link of links) {
        this.#network.link(...link).delayUs = delayUs;
        this.#network.clear(...link);
      }
    };
  }

  resetConnections(process: SimulatedProcess): void {
    this.#network.reset(...this.#linksOf(process)[0]);
  }

  #portOf(process: SimulatedProcess): Network {
    const { listen, connect } = this.#network.portOf(process, this.#network.machine(process.name));
    return {
      listen,
      connect: (address, options) => connect(this.#refused.has(process) ? { ...address, port: 1 } : address, options),
    };
  }

  #linksOf({ name }: SimulatedProcess) {
    const [own, brokers] = [this.#network.machine(name), this.#network.machine(brokerHost)];
    return [
      [own, brokers],
      [brokers, own],
    ] as const;
  }
}
