import { deepStrictEqual } from 'node:assert/strict';
import {
  type AppliedEntry,
  defineTable,
  type MembershipChange,
  type RaftNode,
  RaftNodeError,
  type Store,
} from '@streambus/raft-node';
import { startTestCluster, type TestCluster } from '@streambus/raft-node/testing';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { decodeEntry, encodeEntry } from '../../src/store/entry.ts';
import { createStore } from '../../src/store/store.ts';
import { isCommitted, StoreMachine } from '../../src/store/store-machine.ts';
import type { Tally } from '../simulation/scenario.ts';
import { defineItems, expiryDelayMs, maxExpiryDelayMs, ranks, valueCount } from './definitions.ts';
import { type Commit, checkHistory, listOf, lookupOf } from './history.ts';
import { isSweep, type PlantedBug } from './planted-bugs.ts';
import { type Application, items, lastRun, lookUp, maxLifetimeMs, Workload } from './workload.ts';

/** Fewer ticks make a simulated second cheaper. Frequent snapshots make restarted nodes restore and receive them. */
const timing = { tickIntervalMs: 250, electionTimeoutTicks: 4, snapshotAfterEntries: 24 };
const flushed = defineTable<boolean>({ name: 'flushed' });
const steps = 6;
const callsPerStep = 12;
const limit = { limitMs: 60_000 };
const expiryGraceMs = 20;
/** A leader looks for expired rows at least once in this time. */
const sweepPeriodMs = 120;

interface ScenarioOptions {
  /** Gives the nodes indexes and expiry, with definitions that differ. */
  readonly isIndexed?: boolean;
  readonly bug?: PlantedBug;
}

/** What the replicas have applied, by log index. */
class Witness {
  readonly snapshots = new Map<number, string>();
  readonly commits = new Map<number, Commit>();
  readonly divergences: number[] = [];
  conflicts = 0;
  wallTimeMs = (): number => 0;
}

class WitnessedMachine extends StoreMachine {
  /** Otherwise it leads as a node of 0.3.0 does. */
  certifies = true;
  readonly #witness: Witness;
  readonly #bug: PlantedBug | undefined;

  constructor(witness: Witness, bug: PlantedBug | undefined) {
    super();
    this.#witness = witness;
    this.#bug = bug;
  }

  override reviewProposals(proposals: readonly Uint8Array[], term: number, firstIndex: number): readonly Uint8Array[] {
    return this.certifies && !this.#bug?.skipsReview ? super.reviewProposals(proposals, term, firstIndex) : proposals;
  }

  override apply(applied: AppliedEntry): Uint8Array {
    const { snapshots, commits, divergences } = this.#witness;
    const entry = decodeEntry(applied.data);
    const result = super.apply(this.#bug === undefined ? applied : { ...applied, data: encodeEntry(this.#bug(entry)) });
    const run = entry.writes.find(({ table }) => table === lastRun.name)?.value;
    if (run !== undefined && isCommitted(result)) commits.set(applied.index, Number(run));
    if (isSweep(entry) && isCommitted(result) && !commits.has(applied.index)) {
      const dueUpTo = this.#witness.wallTimeMs() - (expiryDelayMs(entry.origin) ?? Infinity);
      commits.set(applied.index, { keys: entry.writes.map(({ key }) => key), dueUpTo });
    }
    if (!isCommitted(result) && !snapshots.has(applied.index)) this.#witness.conflicts++;
    const snapshot = Buffer.concat([...this.snapshot()]).toString('latin1');
    if ((snapshots.get(applied.index) ?? snapshot) !== snapshot) divergences.push(applied.index);
    snapshots.set(applied.index, snapshot);
    return result;
  }
}

/**
 * Runs transactions on all nodes while nodes are killed, separated and replaced, and then heals the cluster.
 *
 * 1. The history is strictly serializable, every outcome is true, and every call ends.
 * 2. After each entry, all replicas have the same snapshot bytes, although nodes run two versions of the functions.
 * 3. A row expires only if it is due by its leader's definition, and in the end none that is due remains.
 */
export async function runStoreScenario(
  seed: number,
  tally: Tally,
  { isIndexed = false, bug }: ScenarioOptions = {},
): Promise<void> {
  const random = createSeededRandom(seed);
  const witness = new Witness();
  const options = { ...timing, seed, size: 3 + random.below(2), messageDelayMs: 1 + random.below(3) };
  await using cluster = await startTestCluster(() => new WitnessedMachine(witness, bug), {
    ...options,
    waitsForOutcome: false,
  });
  witness.wallTimeMs = () => cluster.clock.wallTimeMs();
  const scenario = new Scenario(cluster, witness, random, tally, isIndexed);
  try {
    await scenario.run();
  } catch (cause) {
    throw new Error(`seed ${seed}: ${cause}\n${scenario.story.join('; ')}`, { cause });
  }
}

class Scenario {
  readonly story: string[] = [];
  readonly #cluster: TestCluster<WitnessedMachine>;
  readonly #witness: Witness;
  readonly #random: SeededRandom;
  readonly #tally: Tally;
  readonly #ids: readonly number[];
  readonly #workload: Workload;
  readonly #isIndexed: boolean;
  readonly #applications = new WeakMap<RaftNode, Application>();
  readonly #calls: Promise<void>[] = [];

  constructor(
    cluster: TestCluster<WitnessedMachine>,
    witness: Witness,
    random: SeededRandom,
    tally: Tally,
    isIndexed: boolean,
  ) {
    this.#cluster = cluster;
    this.#witness = witness;
    this.#random = random;
    this.#tally = tally;
    this.#ids = cluster.living.map(({ id }) => id);
    this.#workload = new Workload(random, isIndexed ? cluster.clock : undefined);
    this.#isIndexed = isIndexed;
  }

  async run(): Promise<void> {
    const faults = [
      () => this.#kill(),
      () => this.#partition(),
      () => this.#heal(),
      () => this.#heal(),
      () => this.#transfer(),
      () => this.#replace(),
      ...(this.#isIndexed ? [() => this.#renewDuringSweep(), () => this.#stallFollowers()] : []),
    ];
    for (let step = 0; step < steps; step++) {
      await this.#load(callsPerStep);
      await this.#pick(faults)();
      await this.#load(callsPerStep / 3);
      await this.#cluster.clock.advance(this.#pick([5, 50, 1500]));
    }
    await this.#heal();
    await this.#cluster.clock.until(Promise.all(this.#calls), limit);
    await this.#check();
  }

  async #load(count: number): Promise<void> {
    const { clock } = this.#cluster;
    for (let left = count; left > 0 && this.#cluster.living.length > 0; left--) {
      const { id } = this.#pick(this.#cluster.living);
      const deadline = this.#random.below(4) === 0 ? new AbortController() : undefined;
      if (deadline !== undefined) clock.setTimer(this.#pick([1, 4, 10, 500]), () => deadline.abort());
      this.#calls.push(this.#workload.call(this.#application(id), deadline?.signal));
      if (this.#random.below(2) === 0) await clock.advance(this.#random.below(8));
    }
  }

  async #renewDuringSweep(): Promise<void> {
    const { clock, living } = this.#cluster;
    const intervalMs = 5;
    this.#note('renew');
    for (let leftMs = sweepPeriodMs; leftMs > 0 && living.length > 0; leftMs -= intervalMs) {
      this.#calls.push(this.#workload.renew(this.#application(this.#pick(living).id), clock.wallTimeMs()));
      await clock.advance(intervalMs);
    }
  }

  /** The leader stays and serves reads, but commits nothing. */
  async #stallFollowers(): Promise<void> {
    const { clock, living } = this.#cluster;
    this.#note('stall');
    const resumes = living.filter(({ node }) => node.status().role !== 'leader').map((member) => member.stallDisk());
    await this.#load(callsPerStep / 3);
    await clock.advance(1.5 * timing.tickIntervalMs * timing.electionTimeoutTicks);
    for (const resume of resumes) resume();
  }

  async #kill(): Promise<void> {
    const { living } = this.#cluster;
    const leaders = living.filter(({ node }) => node.status().role === 'leader');
    if (living.length === 0) return;
    const { id } = this.#pick([...living, ...leaders]);
    this.#note('kill', id);
    await this.#cluster.kill(id);
  }

  #partition(): void {
    const id = this.#pick(this.#ids);
    this.#note('partition', id);
    for (const other of this.#ids) if (other !== id && this.#random.below(4) > 0) this.#cluster.hub.cut(id, other);
  }

  async #heal(): Promise<void> {
    this.#note('heal');
    this.#cluster.hub.healAll();
    const dead = this.#ids.filter((id) => !this.#cluster.living.some((member) => member.id === id));
    for (const id of dead) await this.#cluster.restart(id);
  }

  #transfer(): void {
    const id = this.#pick(this.#ids);
    this.#note('transfer', id);
    this.#cluster
      .member(id)
      .node.transferLeadership(id)
      .catch(() => {});
  }

  /** Removes a node, empties it and adds it again, with transactions in flight at each change. */
  async #replace(): Promise<void> {
    await this.#heal();
    await this.#catchUp(this.#ids);
    const id = this.#pick(this.#ids);
    const others = this.#ids.filter((other) => other !== id);
    const via = this.#pick(others);
    this.#note('replace', id);
    await this.#change(via, { type: 'remove', id });
    await this.#cluster.kill(id);
    await this.#catchUp(others);
    await this.#change(via, { type: 'addLearner', id });
    await this.#cluster.restart(id, { onNewDisk: true, joins: true });
    await this.#catchUp([id]);
    await this.#change(via, { type: 'promote', id });
  }

  async #change(via: number, change: MembershipChange): Promise<void> {
    const { clock } = this.#cluster;
    await this.#load(callsPerStep / 3);
    for (let attempt = 0; ; attempt++) {
      try {
        await clock.until(this.#store(via).node.changeMembership([change]), limit);
        return;
      } catch (thrown) {
        if (!(thrown instanceof RaftNodeError && thrown.retriable) || attempt > 40) throw thrown;
        await clock.advance(timing.tickIntervalMs);
      }
    }
  }

  async #catchUp(ids: readonly number[]): Promise<void> {
    await this.#cluster.clock.until(Promise.all(ids.map((id) => this.#store(id).node.readBarrier())), limit);
  }

  async #check(): Promise<void> {
    const { clock } = this.#cluster;
    // A write through each node follows the proposals that aborted calls have left on their way.
    const flushes = this.#ids.map((id) => this.#store(id).transact((tx) => tx.set(flushed, '', true)));
    await clock.until(Promise.all(flushes), limit);
    if (this.#isIndexed) await this.#checkExpiry();
    const exports = await clock.until(Promise.all(this.#ids.map((id) => this.#store(id).export())), limit);
    const { commits, divergences, conflicts } = this.#witness;
    deepStrictEqual(divergences, [], 'replicas differ after these entries');
    const order = [...commits].sort(([one], [other]) => one - other).map(([, run]) => run);
    const model = checkHistory(this.#workload.calls, order);
    for (const bytes of exports) deepStrictEqual(bytes, exports[0]);
    for (const id of this.#ids) deepStrictEqual(this.#store(id).local.list(items), listOf(model, {}));
    for (const { store, rank } of this.#ids.map((id) => this.#application(id)))
      if (rank !== undefined) deepStrictEqual(lookUp(store.local, {}), lookupOf(model, rank, {}));
    for (const step of this.#workload.calls.flatMap(({ runs }) => runs.flatMap((run) => run.steps)))
      if (step.type === 'lookup') this.#count(step.found === 'refused' ? 'refused lookup' : 'lookup', 1);
    this.#count('sweep', order.filter((commit) => typeof commit === 'object').length);
    for (const { outcome } of this.#workload.calls) this.#count(`${outcome?.type}`, 1);
    this.#count('conflict', conflicts);
  }

  async #checkExpiry(): Promise<void> {
    const leader = await this.#cluster.leader();
    const { node, local } = this.#store(leader);
    const { term } = node.status();
    // A pending transfer of leadership holds up proposals for an election timeout.
    const transferMs = timing.tickIntervalMs * timing.electionTimeoutTicks;
    await this.#cluster.clock.advance(maxLifetimeMs + maxExpiryDelayMs + expiryGraceMs + sweepPeriodMs + transferMs);
    if (node.status().term !== term) return this.#checkExpiry();
    const overdue = local.list(items).filter(({ value }) => value >= valueCount);
    if (expiryDelayMs(leader) !== undefined) deepStrictEqual(overdue, [], 'these rows have not expired');
  }

  #store(id: number): Store<RaftNode> {
    return this.#application(id).store;
  }

  /** Each start of a node may add, change or drop its index, as a deployment does. */
  #application(id: number): Application {
    const { node, machine } = this.#cluster.member(id);
    const known = this.#applications.get(node);
    if (known !== undefined) return known;
    const rank = this.#isIndexed ? this.#pick([...ranks, ...ranks, undefined]) : undefined;
    if (this.#isIndexed && rank === undefined) machine.certifies = this.#pick([false, false, true]);
    const tables = this.#isIndexed ? [defineItems(rank, expiryDelayMs(id))] : [];
    const settings = { ...timing, nodeId: id, maxProposalBytes: 1024, tables, expiryGraceMs };
    const store = createStore(node, machine, settings, this.#cluster.clock);
    const application: Application = { store, rank, version: id % 2 === 0 ? 2 : 1 };
    this.#applications.set(node, application);
    return application;
  }

  #pick<Item>(choices: readonly Item[]): Item {
    return choices[this.#random.below(choices.length)] as Item;
  }

  #note(event: string, ...details: readonly unknown[]): void {
    this.story.push([event, ...details].join(' '));
    this.#count(event, 1);
  }

  #count(event: string, times: number): void {
    this.#tally[event] = (this.#tally[event] ?? 0) + times;
  }
}
