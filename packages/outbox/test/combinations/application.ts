import type { Cluster } from '@streambus/client';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import type { Database, DatabaseConnection } from '../../src/database.ts';
import { createOutbox } from '../../src/index.ts';
import { readOutboxOptions } from '../../src/options.ts';
import { OutboxRelay } from '../../src/relay.ts';
import { OutboxTable } from '../../src/table.ts';
import { Callers } from './callers.ts';
import { History } from './history.ts';
import { type Job, Model } from './model.ts';
import { type Identity, type Plan, Planner, pick, type Way } from './plan.ts';
import { type JobQueue, queueOf, Workers } from './workers.ts';
import type { World } from './world.ts';

const outboxOptions = { table: 'outbox' };
const outbox = createOutbox(outboxOptions);

interface OpenTransaction {
  readonly jobs: readonly Job[];
  readonly startedMs: number;
  end(commits: boolean): Promise<void>;
}

/** Adds jobs in each way, to the real queue and to the model. The model goes first, since a job can start at once. */
export class Application {
  readonly model = new Model();
  readonly world: World;
  readonly random: SeededRandom;
  readonly history: History;
  readonly planner: Planner;
  readonly workers: Workers;
  readonly callers: Callers;
  readonly queue: JobQueue;
  /** The queue in another process. */
  readonly reader: JobQueue;
  transaction: OpenTransaction | undefined;
  readonly #cluster: Cluster;
  readonly #relayCluster: Cluster;
  readonly #database: Database;
  #rows: Plan[] = [];

  constructor(seed: number, world: World, database: Database) {
    this.world = world;
    this.random = createSeededRandom(seed);
    this.history = new History(world.clock);
    this.planner = new Planner(this.random);
    this.workers = new Workers(world, this.model, this.history);
    this.callers = new Callers(this.model, this.history);
    this.#database = database;
    this.#cluster = world.connect();
    this.#relayCluster = pick(this.random, [true, false]) ? this.#cluster : world.connect();
    this.queue = queueOf(this.#cluster);
    this.reader = queueOf(world.connect());
  }

  get runningWithId(): Plan | undefined {
    return [...this.workers.handlers.keys()].findLast(({ plan }) => plan.options.id !== undefined)?.plan;
  }

  async install(): Promise<void> {
    await outbox.install(this.#database);
    await this.#database.query('truncate outbox restart identity', []);
    await this.queue.counts();
  }

  async add(count: number, identity?: Identity): Promise<void> {
    await this.#atOnce(count, async () => {
      for (let left = count; left > 0; left--) {
        const plan = this.#draw('add', identity);
        const isAdded = this.model.admit(this.model.store(plan));
        const { id, added } = await this.queue.add(plan.name, plan.options);
        plan.id = id;
        this.history.compare(`added of ${plan.name}`, added, isAdded);
        this.#awaitResults([plan]);
      }
    });
  }

  async beginTransaction(count: number): Promise<void> {
    const jobs = Array.from({ length: count }, () => this.model.store(this.#draw('transaction')));
    const [added, decision] = [Promise.withResolvers<void>(), Promise.withResolvers<boolean>()];
    const rollback = new Error('rollback');
    const ended = this.#cluster.transaction('application', async (transaction) => {
      for (const { plan } of jobs) plan.id = (await transaction.add(this.queue, plan.name, plan.options)).id;
      added.resolve();
      if (!(await decision.promise)) throw rollback;
    });
    await Promise.race([added.promise, ended]);
    this.#awaitResults(jobs.map(({ plan }) => plan));
    const end = async (commits: boolean): Promise<void> => {
      decision.resolve(commits);
      await ended.catch((thrown: unknown) => thrown === rollback || Promise.reject(thrown));
    };
    this.transaction = { jobs, startedMs: this.world.clock.monotonicMs(), end };
  }

  async endTransaction(): Promise<void> {
    if (this.transaction === undefined) return;
    const { jobs, end } = this.transaction;
    this.transaction = undefined;
    const commits = this.random.below(5) > 0;
    this.history.note(commits ? 'commit' : 'rollback');
    for (const job of jobs) {
      if (commits) this.model.admit(job);
      else job.state = 'gone';
    }
    await end(commits);
  }

  async insertRows(count: number): Promise<void> {
    const plans = Array.from({ length: count }, () => this.#draw('outbox'));
    await this.#database.query('begin', []);
    for (const plan of plans) {
      const rowId = await outbox.add(this.#database, this.queue, plan.name, plan.options);
      plan.id ??= rowId;
      plan.addId ??= rowId;
    }
    const commits = this.random.below(6) > 0;
    this.history.note(commits ? 'commit of rows' : 'rollback of rows');
    await this.#database.query(commits ? 'commit' : 'rollback', []);
    if (!commits) return;
    this.#rows.push(...plans);
    this.#awaitResults(plans);
  }

  /** Runs a relay until the table is empty. @param losesDeletion - the rows return, as if the relay had crashed */
  async relay(losesDeletion: boolean): Promise<void> {
    const rows = this.#rows;
    if (rows.length === 0) return;
    const query = (text: string) => this.#database.query(text, []);
    this.history.note(losesDeletion ? 'relay without deletion' : 'relay');
    if (losesDeletion) await query('create temporary table saved as table outbox');
    await this.#atOnce(rows.length, async () => {
      // The outcome of a repeat depends on which rows share a batch, so the model needs none or all of them to.
      const isRepeat = rows.some(({ name }) => this.model.jobOf(name) !== undefined);
      const maxBatchRows = pick(this.random, [isRepeat ? 1 : 2, 500]);
      for (const [index, plan] of rows.entries()) {
        const job = this.model.store(plan);
        const isReplaced = rows.slice(index + 1).some(({ id, options }) => id === plan.id && options.replace);
        if (isReplaced && rows.length <= maxBatchRows) job.state = 'gone';
        else this.model.admit(job);
      }
      await using _relay = this.#startRelay(maxBatchRows);
      do await this.world.sleep(50);
      while (this.history.violation === undefined && (await query('select from outbox')).rows.length > 0);
    });
    if (losesDeletion) await query('insert into outbox overriding system value table saved; drop table saved');
    else this.#rows = [];
  }

  /** Stores a schedule for the time of one run. */
  async schedule(): Promise<void> {
    const everyMs = 2000;
    const untilNextRun = () => this.world.sleep(everyMs - (this.world.clock.wallTimeMs() % everyMs));
    await untilNextRun();
    await this.world.sleep(1);
    const plan = this.#draw('schedule');
    await this.queue.schedule(plan.name, { everyMs }, plan.name, plan.options);
    this.model.admit(this.model.store(plan));
    await untilNextRun();
    await this.world.sleep(everyMs / 2);
    await this.queue.unschedule(plan.name);
  }

  #startRelay(maxBatchRows: number): OutboxRelay {
    const options = {
      pool: { connect: (): Promise<DatabaseConnection> => this.world.connectDatabase() },
      cluster: this.#relayCluster,
      maxBatchRows,
      onError: (error: Error) => this.history.violate('progress', `the relay reports ${error.stack}`),
    };
    const table = new OutboxTable(readOutboxOptions(outboxOptions));
    return new OutboxRelay(table, options, this.world.clock, this.random.fork());
  }

  /** Pauses the queue during several adds, because the model cannot know which of them a fetch has seen. */
  async #atOnce(count: number, add: () => Promise<void>): Promise<void> {
    if (count === 1) return await add();
    await this.queue.pause();
    this.model.isPaused = true;
    await add();
    this.model.isPaused = false;
    await this.queue.resume();
  }

  #draw(way: Way, identity = this.planner.drawIdentity(this.runningWithId)): Plan {
    const plan = this.planner.draw(way, this.world.clock.wallTimeMs(), identity);
    this.history.note(way, plan.name, plan.options);
    return plan;
  }

  /** An id alone names the last of its adds. */
  #awaitResults(plans: readonly Plan[]): void {
    for (const plan of plans) {
      if (this.planner.usesJobControl && plan.addId !== undefined && this.random.below(2) === 0)
        this.callers.call(this.reader, plan, plan.addId);
      else if (plan === plans.findLast(({ id }) => id === plan.id)) this.callers.call(this.queue, plan);
    }
  }
}
