import { type Cluster, connect, type ReceivedRecord, RetryAfter } from '@streambus/client';
import { encodeRecordBatch } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import type { Stage } from './stage.ts';

/** A pattern, because a consumer of a named topic ends when that is deleted. */
const topic = /^orders$/;
const options = { group: 'bakery', onMissing: () => {} };
const maxWorkMs = 600;
const maxMembers = 3;
/** Includes the time in which a client refreshes its metadata, and so finds new partitions. */
const settleMs = 400_000;
/** For this time after a recreation, a member may have the assignment or the metadata of the deleted topic. */
const staleMs = 15_000;

type Handle = (records: readonly ReceivedRecord[], mayFail: boolean) => Promise<void>;

/** The members of one group consume in different ways, so each must continue the ranges of the others. */
const ways: Readonly<Record<string, (cluster: Cluster, handle: Handle) => Promise<unknown>>> = {
  run: (cluster, handle) => cluster.run(topic, { ...options, concurrency: 4 }, (record) => handle([record], true)),
  'run alone': (cluster, handle) => cluster.run(topic, options, (record) => handle([record], true)),
  runBatches: (cluster, handle) =>
    cluster.runBatches(topic, { ...options, concurrency: 2, maxRecords: 3 }, (records) => handle(records, true)),
  async read(cluster, handle) {
    for await (const record of cluster.read(topic, options)) await handle([record], false);
  },
};

const events = [
  'join',
  'join',
  'leave',
  'deploy',
  'deploy',
  'move',
  'grow',
  'recreate',
  'truncate',
  'restore',
] as const;
type Event = (typeof events)[number];

interface Written {
  readonly partition: number;
  readonly offset: number;
  /** Unique to a partition of one incarnation of the topic. */
  readonly key: string;
}

/**
 * A group with a skewed backlog, whose members come and go as planned while its topic grows, is recreated and loses its
 * tail. Every record that stays in the topic must be finished exactly once, and in the order of its key.
 */
export class HandoverRun {
  readonly #stage: Stage;
  readonly #members: (() => Promise<void>)[] = [];
  /** The records in the topic that are not finished, by their ascending ids. */
  readonly #waiting = new Map<number, Written>();
  readonly #finished = new Set<number>();
  #written = 0;
  #started = 0;
  #isHurried = false;
  #staleUntilMs = 0;
  /** Whether the group has had several members since the last recreation, while one of them could be stale. */
  #hasOverlap = false;
  /** Records up to this id may be repeated: a stale member can read a partition of another one from its beginning. */
  #lastRepeatable = 0;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** @throws Error that says which rule is broken */
  async run(): Promise<void> {
    const stage = this.#stage;
    const { random, brokers, coordinator } = stage;
    this.#join();
    for (let left = 3 + random.below(4); left > 0; left--) {
      this.#append();
      await stage.pass(500 + random.below(5000));
      const event = events[random.below(events.length)] as Event;
      stage.note(event);
      await this.#apply(event);
      this.#noteStaleMembers();
    }
    this.#append();
    this.#isHurried = true;
    await stage.pass(settleMs, () => this.#waiting.size === 0);
    if (this.#waiting.size > 0) throw new Error(`the group skips the records ${[...this.#waiting.keys()].join(', ')}`);
    await stage.expect('the ends are not committed', settleMs, () =>
      brokers.partitions.every(({ end }, at) => coordinator.committed.get(at)?.offset === end),
    );
    await this.#leaveAll();
  }

  async #apply(event: Event): Promise<void> {
    const stage = this.#stage;
    const { random, brokers } = stage;
    if (event === 'move') stage.moveLeaders(1 + random.below(3));
    else if (event === 'grow') brokers.grow(1);
    else if (event === 'recreate') await this.#recreate();
    else if (event === 'truncate' || event === 'restore') await this.#cutTails(event === 'truncate');
    else {
      if (event !== 'join') await this.#members.splice(random.below(this.#members.length), 1)[0]?.();
      if (event === 'leave' ? this.#members.length === 0 : this.#members.length < maxMembers) this.#join();
    }
  }

  async #recreate(): Promise<void> {
    const stage = this.#stage;
    stage.brokers.deleteTopic();
    stage.coordinator.committed.clear();
    this.#waiting.clear();
    await stage.pass(stage.random.below(2) * stage.random.below(25_000));
    stage.brokers.createTopic(1 + stage.random.below(3));
    this.#staleUntilMs = stage.nowMs + staleMs;
    this.#hasOverlap = false;
  }

  /**
   * While the group is stopped, each log loses the batches after its committed offset, and gets others there.
   *
   * @param isElection - an unclean election changes the leader epoch, and a restore from a snapshot does not
   */
  async #cutTails(isElection: boolean): Promise<void> {
    const { brokers, coordinator } = this.#stage;
    await this.#leaveAll();
    for (const [at, partition] of brokers.partitions.entries()) {
      partition.truncate(coordinator.committed.get(at)?.offset ?? 0);
      if (isElection) partition.move(partition.leader, false);
      for (const [id, written] of this.#waiting)
        if (written.partition === at && written.offset >= partition.end) this.#waiting.delete(id);
    }
    // Producers choose timestamps, so only the epoch is certain to reveal an election.
    this.#append(isElection ? 0 : undefined);
    this.#join();
  }

  #append(timestamp: number = ++this.#written): void {
    const { brokers, random } = this.#stage;
    for (const [index, partition] of brokers.partitions.entries())
      for (let batches = 1 + random.below(3); batches > 0; batches--) {
        const records = Array.from({ length: 1 + random.below(6) }, (_, at) => {
          const key = `${brokers.topicId} ${index} ${random.below(2) * random.below(8)}`;
          this.#waiting.set(++this.#written, { partition: index, offset: partition.end + at, key });
          return { key, value: String(this.#written) };
        });
        partition.safeEnd = partition.store(encodeRecordBatch(records, { timestamp })).end;
      }
    this.#noteStaleMembers();
  }

  #noteStaleMembers(): void {
    if (this.#stage.nowMs >= this.#staleUntilMs) return;
    this.#hasOverlap ||= this.#members.length > 1;
    if (this.#hasOverlap) this.#lastRepeatable = this.#written;
  }

  #join(): void {
    const stage = this.#stage;
    const [way, consume] = Object.entries(ways)[stage.random.below(2) * stage.random.below(4)] ?? [];
    const name = `member-${++this.#started}`;
    const process = stage.spawn(name);
    stage.note(`${name} uses ${way}`);
    const handle: Handle = async (records, mayFail) => {
      if (mayFail && !this.#isHurried && process.random.below(8) === 0)
        throw new RetryAfter(process.random.below(8000));
      await delay(process.clock, this.#isHurried ? 5 : process.random.below(maxWorkMs));
      for (const record of records) this.#noteFinished(name, record);
    };
    let cluster: Cluster;
    const hasEnded = stage.start(process, async () => {
      cluster = connect(stage.brokers.addresses, { clientId: name, logger: stage.loggerOf(process) });
      await consume?.(cluster, handle);
    });
    this.#members.push(async () => {
      stage.note(`${name} closes`);
      const isClosed = stage.start(process, () => cluster.close());
      await stage.expect(`${name} has not closed`, 30_000, () => isClosed() && hasEnded());
    });
  }

  async #leaveAll(): Promise<void> {
    for (const leave of this.#members.splice(0)) await leave();
  }

  #noteFinished(name: string, { partition, offset, value }: ReceivedRecord): void {
    const stage = this.#stage;
    const id = Number(`${value}`);
    stage.note(`${name} finishes ${id}, at offset ${offset} of partition ${partition}`);
    if (this.#finished.has(id) && id > this.#lastRepeatable) stage.fail(`${name} repeats the finished record ${id}`);
    this.#finished.add(id);
    const key = this.#waiting.get(id)?.key;
    const [first] = [...this.#waiting].find(([, written]) => written.key === key) ?? [id];
    if (first !== id) stage.fail(`${name} finishes the record ${id} before ${first}, which has the same key`);
    this.#waiting.delete(id);
  }
}
