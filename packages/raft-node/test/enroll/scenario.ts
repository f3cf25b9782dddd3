import { delay } from '@streambus/runtime';
import { createRecordingLogger, createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { redialMs } from '../../src/enrollment/settings.ts';
import { encode } from '../journal.ts';
import { peersOf, World } from '../simulation/world.ts';

const steps = 14;
const limitMs = 90_000;

/**
 * A supervisor starts all nodes with one configuration, and no operator changes the membership. Nodes crash, are
 * separated and lose their directories, also while they enroll. These properties are checked:
 *
 * 1. All states belong to one history, which has every acknowledged write, and a term has one leader.
 * 2. No node fails, or believes that it was removed.
 * 3. While a majority is intact and connected, every running node becomes a voter. Then any majority commits.
 * 4. When all nodes but one are wiped, none of them starts, even if their `peers` lack the one that reaches them.
 *
 * @returns how many nodes have enrolled
 */
export async function runEnrollScenario(seed: number): Promise<number> {
  await using world = new World(seed);
  const scenario = new Scenario(world, createSeededRandom(seed));
  try {
    return await scenario.run();
  } catch (cause) {
    const nodes = world.running.map(({ id, node }) => {
      const { phase, leader, term, applied, lastIndex, members } = node.status();
      return JSON.stringify({ id, phase, leader, term, applied, lastIndex, voters: members.voters });
    });
    throw new Error([`seed ${seed}: ${cause}`, scenario.story.join('; '), ...nodes].join('\n'), { cause });
  }
}

class Scenario {
  readonly story: string[] = [];
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #snapshotAfterEntries: number;
  /** Nodes that were empty, and have not been seen as voters since. */
  readonly #enrolling = new Set<number>();
  readonly #leaders = new Map<number, number>();
  readonly #acknowledged: string[] = [];
  readonly #violations: string[] = [];
  #ids: number[];
  #history: readonly string[] = [];
  #writes = 0;
  #enrolled = 0;

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
    this.#ids = [1, 2, 3, 4, 5].slice(0, this.#pick([3, 5]));
    this.#snapshotAfterEntries = this.#pick([4, 1000]);
  }

  async run(): Promise<number> {
    // Slow operations let crashes fall between the steps of an enrollment.
    this.#world.beforeOperation = () =>
      this.#random.below(30) === 0 ? delay(this.#world.clock, this.#random.below(60)) : undefined;
    for (const id of this.#shuffled(this.#ids)) {
      await this.#start(id);
      // The last crash falls into the founding, which begins when all nodes have listened.
      if (this.#world.running.length === this.#ids.length) await this.#world.clock.advance(redialMs);
      await this.#write(600);
      if (this.#random.below(3) === 0) await this.#crash();
    }
    await this.#runOnly(this.#ids);
    const actions = [this.#wipe, this.#wipe, this.#crash, this.#restart, this.#partition, this.#recover, this.#grow];
    for (let step = 0; step < steps; step++) {
      await this.#pick(actions).call(this);
      await this.#write(this.#pick([500, 5000]));
    }
    await this.#recover();
    await this.#runOnly(this.#ids);
    await this.#wipeAllButOne();
    return this.#enrolled;
  }

  async #crash(): Promise<void> {
    const id = this.#pick(this.#ids);
    this.story.push(`crash ${id}`);
    await this.#world.crash(id);
  }

  async #restart(): Promise<void> {
    this.story.push('restart');
    this.#world.partition([]);
    for (const id of this.#ids) await this.#start(id);
  }

  async #partition(): Promise<void> {
    const side = this.#ids.filter(() => this.#random.below(3) === 0);
    this.story.push(`partition ${side}`);
    this.#world.partition(side);
  }

  async #wipe(): Promise<void> {
    const hasSpare = this.#ids.length - this.#enrolling.size > this.#majority;
    const id = this.#pick(hasSpare ? this.#ids : [...this.#enrolling]);
    this.story.push(`wipe ${id}`);
    this.#enrolling.add(id);
    await this.#world.wipe(id);
    await this.#start(id);
  }

  async #grow(): Promise<void> {
    if (this.#ids.length > 3 || this.#enrolling.size > 0) return;
    this.story.push('grow');
    this.#ids = [1, 2, 3, 4, 5];
    for (const id of [4, 5]) {
      this.#enrolling.add(id);
      await this.#start(id);
    }
  }

  /** The smallest intact majority enrolls the empty nodes. The next majority includes members that missed it. */
  async #recover(): Promise<void> {
    const intact = this.#shuffled(this.#ids.filter((id) => !this.#enrolling.has(id)));
    const empty = [...this.#enrolling];
    await this.#runOnly([...intact.slice(0, this.#majority), ...empty]);
    // The new voters get the longest logs, so that the others have to elect one of them.
    const next = [...empty, ...intact.toReversed()].slice(0, this.#majority);
    const lagging = next.at(-1);
    await this.#runOnly(
      [...intact.slice(0, this.#majority), ...empty].filter((id) => id !== lagging || empty.length === 0),
    );
    await this.#runOnly(next);
  }

  async #runOnly(ids: readonly number[]): Promise<void> {
    const world = this.#world;
    this.story.push(`run only ${ids}`);
    for (const id of this.#ids) if (!ids.includes(id)) await world.crash(id);
    world.partition([]);
    for (const id of ids) await this.#start(id);
    const writes = world.running.map(async ({ node }) => {
      await node.readBarrier();
      await node.waitFor(({ members }) => members.voters.length === this.#ids.length);
    });
    await world.clock.until(Promise.all(writes), { limitMs });
    for (const { node } of world.running) {
      const value = `w${++this.#writes}`;
      await world.clock.until(node.proposeOnce(encode(value)), { limitMs });
      this.#acknowledged.push(value);
    }
    this.#enrolled += this.#enrolling.size;
    this.#enrolling.clear();
    this.#check();
    const lost = this.#acknowledged.find((value) => !this.#history.includes(value));
    if (lost !== undefined) throw new Error(`the acknowledged write ${lost} is lost`);
  }

  async #wipeAllButOne(): Promise<void> {
    const lost = this.#shuffled(this.#ids).slice(1);
    this.story.push(`wipe ${lost}`);
    for (const id of lost) await this.#world.wipe(id);
    const side = this.#pick([lost, []]);
    this.#world.partition(side);
    const peers = side.length > 0 ? this.#ids : this.#pick([this.#ids, lost]);
    for (const id of lost) await this.#start(id, peers);
    await this.#world.clock.advance(5000);
    const started = lost.find((id) => this.#world.process(id).node.status().phase !== 'starting');
    if (started !== undefined) throw new Error(`node ${started} has started without a majority`);
  }

  async #start(id: number, peers = this.#ids): Promise<void> {
    if (this.#world.isRunning(id)) return;
    const node = await this.#world.start(id, {
      peers: peersOf(...peers),
      whenEmpty: 'enroll',
      tickIntervalMs: 250,
      electionTimeoutTicks: 4,
      snapshotAfterEntries: this.#snapshotAfterEntries,
      waitsForOutcome: false,
      logger: createRecordingLogger(),
    });
    node.subscribe((event) => {
      if (event.type === 'removed') this.#violations.push(`node ${id} believes that it was removed`);
      if (event.type !== 'role' || event.role !== 'leader') return;
      if (this.#leaders.has(event.term)) this.#violations.push(`term ${event.term} has two leaders`);
      this.#leaders.set(event.term, id);
    });
  }

  async #write(maxDurationMs: number): Promise<void> {
    for (const { node } of this.#world.running) {
      const value = `w${++this.#writes}`;
      node.propose(encode(value)).then(
        () => this.#acknowledged.push(value),
        () => {},
      );
    }
    await this.#world.clock.advance(1 + this.#random.below(maxDurationMs));
    this.#check();
  }

  #check(): void {
    if (this.#violations.length > 0) throw new Error(this.#violations.join('; '));
    for (const { id, node, entries } of this.#world.running) {
      const { failure } = node.status();
      if (failure !== undefined) throw new Error(`node ${id} has failed: ${failure.message}`);
      if (entries().some((entry, at) => entry !== (this.#history[at] ?? entry)))
        throw new Error(`node ${id} has another history`);
      if (entries().length > this.#history.length) this.#history = [...entries()];
    }
  }

  get #majority(): number {
    return Math.floor(this.#ids.length / 2) + 1;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)] as Item;
  }

  #shuffled(ids: readonly number[]): number[] {
    const left = [...ids];
    return ids.flatMap(() => left.splice(this.#random.below(left.length), 1));
  }
}
