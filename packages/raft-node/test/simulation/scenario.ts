import { type MembershipChange, RaftNodeError } from '@streambus/raft-node';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { encode } from '../journal.ts';
import { addressAt, type NodeOptions, type Process, World } from './world.ts';

/** Fewer ticks make a simulated second cheaper. The election timeout stays one second. */
const timing = { tickIntervalMs: 250, electionTimeoutTicks: 4, snapshotAfterEntries: 12 };
const steps = 6;
const recoveryLimitMs = 60_000;

/** How often each kind of event has happened. */
export type Tally = Record<string, number>;

/**
 * An operator who founds a cluster, and then adds, moves, crashes, separates and wipes nodes at random, while every
 * running node gets writes. Two properties are checked:
 *
 * 1. All acknowledged writes, and the states of all nodes, belong to one history.
 * 2. Whenever only a majority of the voters runs and the network is whole, each of them commits a write.
 */
export async function runScenario(seed: number, tally: Tally): Promise<void> {
  await using world = new World(seed);
  const scenario = new Scenario(world, createSeededRandom(seed), tally);
  try {
    await scenario.run();
  } catch (cause) {
    const nodes = world.running.map(({ id, node }) => {
      const { phase, leader, term, applied, members, failure } = node.status();
      const peers = node.transport.connectedPeers().map((peer) => peer.id);
      return JSON.stringify({
        id,
        phase,
        leader,
        term,
        applied,
        voters: members.voters,
        peers,
        failure: failure?.message,
      });
    });
    throw new Error([`seed ${seed}: ${cause}`, scenario.story.join('; '), ...nodes].join('\n'), { cause });
  }
}

class Scenario {
  readonly story: string[] = [];
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #tally: Tally;
  /** The options of each node, as in its configuration file. */
  readonly #configured = new Map<number, NodeOptions>();
  /** Nodes that have lost their directory. They keep being started with their old options. */
  readonly #wiped = new Set<number>();
  readonly #acknowledged: string[] = [];
  /** The states at acknowledgements since the last check. */
  readonly #states: (readonly [id: number, entries: readonly string[]])[] = [];
  #voters: number[] = [];
  #history: readonly string[] = [];
  #writes = 0;
  #nextId = 1;
  #nextPort = 7001;

  constructor(world: World, random: SeededRandom, tally: Tally) {
    this.#world = world;
    this.#random = random;
    this.#tally = tally;
  }

  async run(): Promise<void> {
    await this.#found();
    const actions = [
      () => this.#crash(),
      () => this.#restart(),
      () => this.#partition(),
      () => this.#wipe(),
      () => this.#join(),
      () => this.#join(),
      () => this.#move(),
      () => this.#addAgain(),
      () => this.#recover(),
    ];
    for (let step = 0; step < steps; step++) {
      await this.#pick(actions)();
      await this.#write();
    }
    await this.#recover();
    await this.#loseFounders();
  }

  async #found(): Promise<void> {
    this.#voters = Array.from({ length: this.#pick([1, 3, 3]) }, () => this.#nextId++);
    const peers = Object.fromEntries(this.#voters.map((id) => [id, addressAt(this.#nextPort++)]));
    this.#note('found', this.#voters);
    for (const id of this.#shuffled(this.#voters)) {
      this.#configured.set(id, { ...timing, peers });
      await this.#start(id);
      await this.#world.clock.advance(this.#random.below(100));
      if (this.#random.below(3) === 0) await this.#crash();
    }
    for (const id of this.#voters) await this.#start(id);
    await this.#requireProgress(this.#voters);
  }

  async #crash(): Promise<void> {
    const id = this.#pick([...this.#configured.keys()]);
    this.#note('crash', id);
    await this.#world.crash(id);
  }

  async #restart(): Promise<void> {
    this.#note('restart all');
    for (const id of this.#configured.keys()) await this.#start(id);
  }

  #partition(): void {
    const side = [...this.#configured.keys()].filter(() => this.#random.below(2) === 0);
    this.#note('partition', side);
    this.#world.partition(side);
  }

  /** Wipes one voter of several, which restarts with its options, half of the time without reaching any other. */
  async #wipe(): Promise<void> {
    const intact = this.#intact();
    if (intact.length - 1 < this.#majority()) return;
    const id = this.#pick(intact);
    this.#note('wipe', id);
    this.#wiped.add(id);
    await this.#world.wipe(id);
    if (this.#random.below(2) === 0) this.#world.partition([...this.#wiped]);
    await this.#start(id);
  }

  /** A new node that knows one member joins. Voters that are down miss this. It may replace a voter. */
  async #join(): Promise<void> {
    const running = await this.#recover();
    const id = this.#nextId++;
    const contact = this.#pick(running);
    const address = addressAt(this.#nextPort++);
    this.#note('join', id, 'through', contact);
    const peers = { [id]: address, [contact]: this.#addressOf(contact) };
    this.#configured.set(id, { ...timing, peers, whenEmpty: 'join' });
    await this.#start(id);
    await this.#change(contact, { type: 'addLearner', id, ...(this.#random.below(2) === 0 && { address }) });
    await this.#until(this.#world.process(id).node.readBarrier());
    await this.#change(id, { type: 'promote', id });
    this.#voters.push(id);
    await this.#untilRecorded([...running, id]);
    if (this.#voters.length <= 3) return;
    const leaving = this.#voters.find((voter) => this.#wiped.has(voter)) ?? this.#pick(this.#voters.slice(0, -1));
    this.#note('remove', leaving);
    await this.#change(id, { type: 'remove', id: leaving });
    this.#voters = this.#voters.filter((voter) => voter !== leaving);
  }

  /** A running voter is removed, emptied and added with the same id, which requires that all members see it. */
  async #addAgain(): Promise<void> {
    if (this.#voters.length < 3 || this.#intact().length < this.#voters.length) return;
    await this.#recover();
    const [id = 0, ...others] = this.#shuffled(this.#voters);
    for (const voter of this.#voters) await this.#start(voter);
    await this.#requireProgress(this.#voters);
    const contact = this.#pick(others);
    this.#note('add again', id);
    await this.#change(contact, { type: 'remove', id });
    await this.#requireProgress(others);
    await this.#write(3000);
    await this.#world.wipe(id);
    const peers = { [id]: this.#addressOf(id), [contact]: this.#addressOf(contact) };
    this.#configured.set(id, { ...timing, peers, whenEmpty: 'join' });
    await this.#change(contact, { type: 'addLearner', id });
    await this.#start(id);
    await this.#until(this.#world.process(id).node.readBarrier());
    await this.#change(id, { type: 'promote', id });
    await this.#untilRecorded(this.#voters);
  }

  /** One node moves and knows only one running member, or all move and are given all new addresses. */
  async #move(): Promise<void> {
    const running = await this.#recover();
    const isAlone = running.length > 1 && this.#random.below(2) === 0;
    const moving = isAlone ? running.slice(0, 1) : this.#intact();
    const known = isAlone ? running.slice(1, 2).map((id) => [id, this.#addressOf(id)]) : [];
    const peers = Object.fromEntries([...known, ...moving.map((id) => [id, addressAt(this.#nextPort++)])]);
    this.#note(isAlone ? 'move one' : 'move all', moving);
    for (const id of moving) await this.#world.crash(id);
    for (const id of moving) this.#configured.set(id, { ...this.#configured.get(id), peers });
    for (const id of moving) await this.#start(id);
    const all = [...new Set([...running, ...moving])];
    await this.#requireProgress(all);
    // The others must be able to find a node again: those that are down get its address from the operator.
    await this.#untilRecorded(all);
    for (const id of this.#intact().filter((other) => !all.includes(other))) {
      const options = this.#configured.get(id);
      this.#configured.set(id, { ...options, peers: { ...options?.peers, ...peers } });
    }
  }

  /** Ends the partition, and runs a random majority of the voters. @returns these, in random order */
  async #recover(): Promise<readonly number[]> {
    const intact = this.#shuffled(this.#intact());
    const chosen = intact.slice(0, this.#majority() + this.#random.below(2));
    this.#note('run only', chosen);
    this.#world.partition([]);
    for (const id of intact) await (chosen.includes(id) ? this.#start(id) : this.#world.crash(id));
    await this.#requireProgress(chosen);
    return chosen;
  }

  /** All nodes but one voter lose their directories, and restart apart from it. */
  async #loseFounders(): Promise<void> {
    const [survivor] = this.#shuffled(this.#intact());
    const lost = [...this.#configured.keys()].filter((id) => id !== survivor);
    // Nodes that are all empty and name only each other are a new cluster by definition.
    const namesSurvivor = (id: number): boolean => `${survivor}` in (this.#configured.get(id)?.peers ?? {});
    const restarted = lost.filter(
      (id) => namesSurvivor(id) || Object.keys(this.#configured.get(id)?.peers ?? {}).length === 1,
    );
    if (restarted.length === 0) return;
    this.#note('wipe all but one', survivor, restarted);
    for (const id of lost) await this.#world.wipe(id);
    this.#world.partition(lost);
    for (const id of restarted) await this.#start(id);
    for (let round = 0; round < 2; round++) await this.#write(1500);
  }

  async #change(via: number, change: MembershipChange): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      try {
        await this.#until(this.#world.process(via).node.changeMembership([change]));
        return;
      } catch (thrown) {
        if (!(thrown instanceof RaftNodeError) || attempt > 40) throw thrown;
        if (thrown.message.includes("restart it with whenEmpty 'join'")) await this.#restartAsJoiner(via);
        else if (!thrown.retriable) throw thrown;
        await this.#world.clock.advance(250);
      }
    }
  }

  async #restartAsJoiner(id: number): Promise<void> {
    this.#note('stop founding', id);
    await this.#world.stop(id);
    this.#configured.set(id, { peers: {}, ...this.#configured.get(id), whenEmpty: 'join' });
    await this.#start(id);
  }

  async #requireProgress(ids: readonly number[]): Promise<void> {
    const writes = ids.map(async (id) => {
      const { node } = this.#world.process(id);
      const value = `w${++this.#writes}`;
      await node.proposeOnce(encode(value));
      this.#acknowledge(this.#world.process(id), value);
    });
    await this.#until(Promise.all(writes));
    this.#check();
  }

  async #untilRecorded(ids: readonly number[]): Promise<void> {
    const waits = ids.map((id) =>
      this.#world
        .process(id)
        .node.waitFor(({ members }) => ids.every((each) => members.addresses?.[each] === this.#addressOf(each))),
    );
    await this.#until(Promise.all(waits));
    // A later entry makes the commit index durable.
    await this.#requireProgress(ids);
  }

  /** Offers a write to every running node, member or not. */
  async #write(durationMs = 1 + this.#random.below(1200)): Promise<void> {
    for (const process of this.#world.running) {
      const value = `w${++this.#writes}`;
      process.node.propose(encode(value)).then(
        () => this.#acknowledge(process, value),
        () => {},
      );
    }
    await this.#world.clock.advance(durationMs);
    this.#check();
  }

  #acknowledge({ id, entries }: Process, value: string): void {
    this.#acknowledged.push(value);
    this.#states.push([id, [...entries()]]);
    this.#tally['acknowledged writes'] = (this.#tally['acknowledged writes'] ?? 0) + 1;
  }

  #check(): void {
    const present = this.#world.running.map(({ id, entries }) => [id, [...entries()]] as const);
    for (const [id, entries] of [...this.#states.splice(0), ...present]) {
      const at = entries.findIndex((entry, index) => index < this.#history.length && entry !== this.#history[index]);
      if (at >= 0)
        throw new Error(`two clusters: node ${id} has ${entries[at]} where another had ${this.#history[at]}`);
      if (entries.length > this.#history.length) this.#history = entries;
    }
    const lost = this.#acknowledged.find((value) => !this.#history.includes(value));
    if (lost !== undefined) throw new Error(`the acknowledged write ${lost} is in no state`);
  }

  /** Starts a node unless it runs. As a supervisor would, it restarts one that has failed. */
  async #start(id: number): Promise<void> {
    const world = this.#world;
    if (world.isRunning(id) && world.process(id).node.status().phase === 'failed') await world.stop(id);
    const options = this.#configured.get(id);
    if (options !== undefined && !world.isRunning(id)) await world.start(id, options);
  }

  #until<Result>(promise: Promise<Result>): Promise<Result> {
    return this.#world.clock.until(promise, { limitMs: recoveryLimitMs });
  }

  #addressOf(id: number): string {
    return this.#configured.get(id)?.peers[id] ?? '';
  }

  #intact(): number[] {
    return this.#voters.filter((id) => !this.#wiped.has(id));
  }

  #majority(): number {
    return Math.floor(this.#voters.length / 2) + 1;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)] as Item;
  }

  #shuffled(ids: readonly number[]): number[] {
    return ids
      .map((id) => ({ id, place: this.#random.uint32() }))
      .sort((one, other) => one.place - other.place)
      .map(({ id }) => id);
  }

  #note(event: string, ...details: readonly unknown[]): void {
    this.story.push([event, ...details].join(' '));
    this.#tally[event] = (this.#tally[event] ?? 0) + 1;
  }
}
