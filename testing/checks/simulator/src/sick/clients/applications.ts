import { type Cluster, type ConnectOptions, connect, type LiveTable, type QueueWithResults } from '@streambus/client';
import { Kafka, logLevel } from '@streambus/kafkajs';
import { rethrowProgrammingError, silentLogger } from '@streambus/runtime';
import { streambus } from '../../product/clients/command.ts';
import type { Program } from '../../product/clients/program.ts';
import type { Sample } from '../incident/delays.ts';
import type { Incident } from '../incident/incident.ts';
import { type Caller, type Routine, routines, topics } from './calls.ts';
import { type Consumer, consumers } from './consumers.ts';
import type { LeaderAcks } from './leader-acks.ts';

/** A routine makes each of its calls about once in this time. */
export const roundMs = 3000;
const sendEveryMs = 200;
/** Some jobs take this long, so that they are active while their partition moves. */
const longJobMs = 3000;

/** A record or job of the steady load. Its index is its value. */
interface Item {
  readonly sentMs: number;
  acknowledgedMs: number;
}

/** When each item has reached one consumer, by its index. */
interface Arrivals {
  readonly items: readonly Item[];
  readonly atMs: Map<number, number>;
}

/** The programs that use the cluster with the client's default options, and how long they have waited. */
export class Applications {
  /** Calls may fail and groups may rebalance, because the cluster does not resolve this fault. */
  mayFail = false;
  readonly #incident: Incident;
  readonly #partitions: readonly number[];
  readonly #records: Item[] = [];
  readonly #jobs: Item[] = [];
  readonly #calls = new Map<string, Sample[]>();
  readonly #arrivals = new Map<string, Arrivals>();
  readonly #warmingUp = new Set<string>();
  #runningRoutines = 0;

  constructor(incident: Incident) {
    this.#incident = incident;
    this.#partitions = incident.site.members.map((_member, index) => index);
  }

  /** The delays of every call and consumer. */
  get samples(): ReadonlyMap<string, readonly Sample[]> {
    const arrivals = [...this.#arrivals].map(([name, { items, atMs }]): [string, Sample[]] => [
      name,
      items.map(({ sentMs }, index) => ({ beganMs: sentMs, tookMs: (atMs.get(index) ?? Infinity) - sentMs })),
    ]);
    return new Map([...this.#calls, ...arrivals]);
  }

  /** Names the programs that have not had their first round or record. */
  get notWarm(): string | undefined {
    return this.#warmingUp.size === 0 ? undefined : `no first result of ${[...this.#warmingUp].join('; ')}`;
  }

  /** Names the calls that have not ended, and the consumers that lack an acknowledged item. */
  get outstanding(): string | undefined {
    const calls = [...this.#calls].filter(([, samples]) => samples.some(({ tookMs }) => tookMs === Infinity));
    const behind = [...this.#arrivals].filter(([, { items, atMs }]) =>
      items.some(({ acknowledgedMs }, index) => acknowledgedMs < Infinity && !atMs.has(index)),
    );
    return [...calls, ...behind].map(([name]) => name).join('; ') || undefined;
  }

  connect({ stage, process }: Program, options: ConnectOptions = {}): Cluster {
    const logger = stage.trace.loggerOf(process.name) ?? silentLogger;
    return connect(this.#incident.site.bootstrap, { clientId: process.name, logger, ...options });
  }

  async createTopics(program: Program): Promise<void> {
    await using cluster = this.connect(program);
    for (const topic of Object.values(topics)) {
      const isTable = topic === topics.orders || topic === topics.prices;
      await cluster.admin.createTopic(topic, { config: { 'cleanup.policy': isTable ? 'compact' : 'delete' } });
    }
    await this.#queueOf(cluster).add(null);
  }

  /** Starts a producer, a group and a job queue, and the consumers and routines that have a matching call. */
  start(wanted?: RegExp, leaderAcks?: LeaderAcks): void {
    const names = [consumers, ...Object.values(routines)].flatMap(Object.keys);
    if (wanted !== undefined && !names.some((name) => wanted.test(name)))
      throw new Error(`--calls is ${wanted.source}; it must match one of ${names.join(', ')}`);
    this.#startLoad(leaderAcks);
    for (const [index, [name, consumer]] of Object.entries(consumers).entries()) {
      if (index === 0 || wanted?.test(name))
        this.#start(`consumer-${index}`, (program) => this.#consume(program, name, consumer));
    }
    for (const [name, routine] of Object.entries(routines)) {
      if (Object.keys(routine).some((call) => wanted?.test(call)))
        this.#start(name, (program) => this.#repeat(program, routine));
    }
  }

  async checkQueue(program: Program): Promise<void> {
    // A routine finishes its last round after the incident, and the job that it promotes waits for a moment.
    while (this.#runningRoutines > 0) await program.sleep(50);
    await using cluster = this.connect(program);
    const { waiting, failed } = await this.#queueOf(cluster).counts();
    if (waiting + failed > 0) this.#incident.violated('Nothing Is Lost', 'jobs', `${waiting} wait, ${failed} failed`);
  }

  #start(name: string, work: (program: Program) => Promise<void>): void {
    this.#warmingUp.add(name);
    this.#incident.createProgram(name).start(work);
  }

  #startLoad(leaderAcks: LeaderAcks | undefined): void {
    this.#start('producer', async (program) => {
      const cluster = this.connect(program);
      const sending = this.#sendSteadily(program, 'cluster.send', this.#records, (index) =>
        cluster.send(topics.orders, { key: `${index}`, value: `${index}`, partition: index % this.#partitions.length }),
      );
      await Promise.all([sending, leaderAcks?.run(program)]);
    });
    this.#start('adder', (program) => {
      const queue = this.#queueOf(this.connect(program));
      return this.#sendSteadily(program, 'queue.add', this.#jobs, (index) => queue.add(index));
    });
    this.#start('worker', (program) => this.#work(program));
  }

  /** Does not wait for acknowledgements, so that a stall delays every item that was planned for its time. */
  async #sendSteadily(program: Program, name: string, items: Item[], send: (index: number) => Promise<unknown>) {
    const incident = this.#incident;
    for (; !incident.isOver; await program.sleep(program.random.below(2 * sendEveryMs))) {
      const item = { sentMs: incident.nowMs, acknowledgedMs: Infinity };
      const index = items.push(item) - 1;
      void this.#measure(program, name, async () => {
        await send(index);
        item.acknowledgedMs = incident.nowMs;
        this.#warmingUp.delete(program.process.name);
      });
    }
  }

  async #work(program: Program): Promise<void> {
    const name = 'queue.work';
    const arrived = this.#expectArrivals(program, name, this.#jobs, true);
    const onError = (error: unknown): void => this.#failed(name, error);
    await this.#queueOf(this.connect(program))
      .work({ concurrency: 50, onError }, async ({ data, attempt }) => {
        if (attempt > 1) this.#lost(name, `starts attempt ${attempt} of job ${data}`);
        if (typeof data !== 'number') return;
        arrived(data);
        if (data % 4 === 0) await program.sleep(longJobMs);
      })
      .catch(onError);
  }

  async #consume(program: Program, name: string, { mayRepeat = false, run }: Consumer): Promise<void> {
    const arrived = this.#expectArrivals(program, name, this.#records, mayRepeat);
    const onError = (error: unknown): void => this.#failed(name, error);
    await run({
      cluster: this.connect(program),
      kafka: this.#kafkaOf(program),
      group: this.#groupOf(program.process.name),
      arrived: ({ value }) => arrived(Number(String(value))),
      onRevoked: () => this.#lost(name, 'loses its assignment'),
      onError,
      checkAge: async (table) => {
        for (; !this.#incident.isOver; await program.sleep(100))
          this.#checkTable('table.status', table, this.#incident.nowMs - table.status().ageMs);
      },
    }).catch(onError);
  }

  #expectArrivals(program: Program, name: string, items: readonly Item[], mayRepeat: boolean): (index: number) => void {
    const atMs = new Map<number, number>();
    this.#arrivals.set(name, { items, atMs });
    return (index) => {
      const { nowMs } = this.#incident;
      program.note(`${name} gets ${index} after ${Math.round(nowMs - (items[index]?.sentMs ?? Number.NaN))} ms`);
      this.#warmingUp.delete(program.process.name);
      if (!atMs.has(index)) atMs.set(index, nowMs);
      else if (!mayRepeat) this.#lost(name, `repeats record ${index}`);
    };
  }

  #checkTable(name: string, table: LiveTable<Uint8Array, unknown>, claimedMs: number): void {
    const incident = this.#incident;
    const index = this.#records.findIndex(
      ({ acknowledgedMs }, at) => acknowledgedMs < claimedMs && !table.has(`${at}`),
    );
    if (index < 0) return;
    const message = `claims to be current as of ${incident.format(claimedMs)}, and lacks record ${index}`;
    incident.violated('Tables Tell the Truth', name, message);
  }

  async #repeat(program: Program, routine: Routine): Promise<void> {
    const incident = this.#incident;
    const { process, random } = program;
    const caller = this.#callerOf(program);
    const calls = Object.entries(routine);
    // One call, wherever the routine then is, begins just before or soon after the fault.
    const offsetMs = random.below(2) === 0 ? -random.below(3) : random.below(300);
    const pause = (): Promise<void> => {
      const untilFaultMs = incident.beginsAtMs + offsetMs - incident.nowMs;
      const usualMs = (roundMs * (75 + random.below(50))) / 100 / calls.length;
      return program.sleep(untilFaultMs > 0 ? Math.min(untilFaultMs, usualMs) : usualMs);
    };
    for (const [name] of calls) this.#calls.set(name, []);
    const firstPause = random.below(calls.length);
    // The first round describes a group, which has to exist.
    while (this.#warmingUp.has('consumer-0')) await program.sleep(50);
    this.#runningRoutines++;
    for (let round = 0; !incident.isOver; round++) {
      const unique = this.#groupOf(`${process.name}-${round}`);
      for (const [index, [name, call]] of calls.entries()) {
        if (round > 1 || (round === 1 && index >= firstPause)) await pause();
        if (!(await this.#measure(program, name, () => call({ ...caller, name: unique })))) break;
      }
      this.#warmingUp.delete(process.name);
    }
    this.#runningRoutines--;
  }

  #callerOf(program: Program): Omit<Caller, 'name'> {
    const cluster = this.connect(program);
    const kafka = this.#kafkaOf(program);
    return {
      cluster,
      queue: this.#queueOf(cluster),
      adapter: { kafka, admin: kafka.admin(), producer: kafka.producer() },
      group: this.#groupOf('consumer-0'),
      partitions: this.#partitions,
      opened: {},
      connect: () => this.connect(program),
      command: async (line) => {
        const { exitCode, stderr } = await streambus(program, `${line} --bootstrap ${this.#incident.site.bootstrap}`);
        if (exitCode !== 0) throw new Error(stderr.trim());
      },
      catchUp: async (table) => {
        const calledMs = this.#incident.nowMs;
        await table.catchUp();
        this.#checkTable('table.catchUp', table, calledMs);
      },
    };
  }

  /** @returns whether the call has succeeded */
  async #measure(program: Program, name: string, call: () => Promise<unknown> | undefined): Promise<boolean> {
    const sample = { beganMs: this.#incident.nowMs, tookMs: Infinity };
    const samples = this.#calls.get(name) ?? [];
    this.#calls.set(name, samples);
    samples.push(sample);
    try {
      await call();
      return true;
    } catch (thrown) {
      this.#failed(name, thrown);
      return false;
    } finally {
      sample.tookMs = this.#incident.nowMs - sample.beganMs;
      program.note(`${name} took ${Math.round(sample.tookMs)} ms`);
    }
  }

  #failed(name: string, error: unknown): void {
    rethrowProgrammingError(error);
    if (!this.mayFail) this.#incident.violated('Calls Succeed', name, `at ${this.#incident.format()}: ${error}`);
  }

  #lost(name: string, what: string): void {
    if (!this.mayFail) this.#incident.violated('Nothing Is Lost', name, `${what} at ${this.#incident.format()}`);
  }

  /** With the seed in its name, a group has another coordinator in each run. */
  #groupOf(name: string): string {
    return `${name}-${this.#incident.stage.traits.seed}`;
  }

  #queueOf(cluster: Cluster): QueueWithResults {
    return cluster.queue('jobs', { partitions: this.#partitions.length, keepMs: 600_000 });
  }

  #kafkaOf({ stage: { trace }, process }: Program): Kafka {
    return new Kafka({
      clientId: process.name,
      brokers: this.#incident.site.bootstrap.split(','),
      logLevel: trace.wanted ? logLevel.INFO : logLevel.NOTHING,
      logCreator: () => (entry) => trace.line(process.name, JSON.stringify(entry.log)),
    });
  }
}
