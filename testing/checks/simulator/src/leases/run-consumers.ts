import { CloseError } from '@streambus/client';
import { encodeRecordBatch } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import type { SimulatedProcess } from '../world/simulated-process.ts';
import { partitions, sessionMs } from './groups.ts';
import type { Stage } from './stage.ts';
import type { RunningConsumer, Way } from './ways.ts';

/** Until the fault is over. A member then has fetched records left when its session ends, and few events suffice. */
const slowWorkMs = 5000;
/** Afterwards, so that the time for the work hides no other delay. */
const quickWorkMs = 20;
/** For each partition. */
const backlog = 30;
/** The time to notice that a fault is over: backoffs, heartbeats and retransmissions. */
const noticeMs = 10_000;
/** The time in which an outage must be reported. If nothing refuses them, requests have to time out first. */
const reportedWithinMs: Partial<Record<Fault, number>> = {
  refused: 20_000,
  'cut off': 45_000,
  'frozen brokers': 45_000,
  'refused commits': 20_000,
};

const groupFaults = ['restarted', 'refused commits'] as const;
const commonFaults = ['cut off', 'refused', 'frozen', 'slow link', 'frozen brokers', 'reconnected'] as const;
const faults = [...commonFaults, ...groupFaults];
type Fault = (typeof faults)[number];

interface Member {
  readonly process: SimulatedProcess;
  /** How it has told its application of a problem. */
  readonly reports: Set<string>;
  close(): Promise<void>;
}

/** Programs that consume one topic in one way, while one of them has a fault. */
export class ConsumerRun {
  readonly #stage: Stage;
  readonly #way: Way;
  readonly #hasGroup: boolean;
  readonly #members = new Set<Member>();
  /** The values that no handler has got yet: a partition and an offset. */
  readonly #waiting = new Set<string>();
  #workMs = slowWorkMs;
  #mayRepeat = false;

  constructor(stage: Stage, way: Way, hasGroup: boolean) {
    this.#stage = stage;
    this.#way = way;
    this.#hasGroup = hasGroup;
  }

  /** @throws Error that says which rule is broken */
  async run(): Promise<void> {
    const stage = this.#stage;
    const { random } = stage;
    const first = this.#start('first');
    await stage.pass(1000);
    this.#append(0, backlog);
    await stage.pass(1000 + random.below(slowWorkMs));
    this.#append(1, 1);
    await stage.expect(
      'a partition starves: its record was not handled',
      3 * slowWorkMs,
      () => !this.#waiting.has('1 0'),
    );
    this.#append(1, backlog);
    // A handler has just begun, so a rebalance that started now would always end before its commit.
    await stage.pass(random.below(slowWorkMs));
    if (this.#hasGroup) this.#start('second');
    await stage.pass(random.below(3 * slowWorkMs));

    const possible = this.#hasGroup ? faults : commonFaults;
    await this.#inject(possible[random.below(possible.length)] as Fault, first);
    stage.note('the fault is over');
    this.#workMs = quickWorkMs;
    for (const partition of partitions) this.#append(partition, 1);
    const boundMs = 2 * this.#waiting.size * quickWorkMs + sessionMs + noticeMs;
    await stage.expect('the backlog is not gone', boundMs, () => this.#waiting.size === 0);

    const isCommitted = (): boolean =>
      stage.brokers.partitions.every(({ end }, at) => stage.coordinator.committed.get(at)?.offset === end);
    if (this.#hasGroup) await stage.expect('the offsets are not committed', sessionMs + noticeMs, isCommitted);
    for (const member of this.#members) await member.close();
  }

  async #inject(fault: Fault, member: Member): Promise<void> {
    const stage = this.#stage;
    const { process } = member;
    const durationMs = 1000 + stage.random.below(119_000);
    if (fault === 'restarted') {
      stage.note(fault);
      await member.close();
      this.#start('third');
    } else if (fault === 'reconnected') {
      stage.note(fault);
      stage.resetConnections(process);
      stage.moveLeaders(3);
    } else {
      stage.note(`${fault} for ${durationMs} ms`);
      this.#mayRepeat = this.#hasGroup;
      member.reports.clear();
      const heal = this.#disturb(fault, process);
      const endMs = stage.nowMs + durationMs;
      // The adapter commits only at the end of a batch.
      if (fault === 'refused commits')
        await stage.pass(durationMs, () => stage.coordinator.refusedClients.has('first'));
      const limitMs = reportedWithinMs[fault] ?? Number.POSITIVE_INFINITY;
      // As in kafkajs, a consumer crashes after it has tried to commit and to leave, which takes long on a silent link.
      const due = fault === 'refused' && this.#way.crashes ? ['warning', 'crash'] : ['warning'];
      if (endMs - stage.nowMs > limitMs)
        await stage.expect('the outage is not reported', limitMs, () =>
          due.every((report) => member.reports.has(report)),
        );
      await stage.pass(endMs - stage.nowMs);
      heal();
    }
  }

  /** @returns a function that ends it */
  #disturb(fault: Fault, process: SimulatedProcess): () => void {
    const stage = this.#stage;
    if (fault === 'cut off') return stage.cutOff(process);
    if (fault === 'refused') return stage.refuse(process);
    if (fault === 'slow link') return stage.slowDown(process, 1000 + stage.random.below(39_000));
    if (fault === 'refused commits') {
      stage.coordinator.refusesCommits = true;
      return () => {
        stage.coordinator.refusesCommits = false;
      };
    }
    const frozen = fault === 'frozen' ? process : stage.brokerProcess;
    frozen.hold();
    return () => frozen.release();
  }

  #append(index: number, count: number): void {
    const { brokers, random } = this.#stage;
    const partition = brokers.partitions[index];
    if (partition === undefined) throw new Error(`there is no partition ${index}`);
    const keys = 1 + random.below(4);
    const records = Array.from({ length: count }, (_, at) => ({
      key: `${index} ${at % keys}`,
      value: `${index} ${partition.end + at}`,
    }));
    for (const { value } of records) this.#waiting.add(value);
    partition.safeEnd = partition.store(encodeRecordBatch(records)).end;
  }

  #start(name: string): Member {
    const stage = this.#stage;
    const process = stage.spawn(name);
    const reports = new Set<string>();
    const handle = (...values: readonly unknown[]): Promise<void> => {
      for (const value of values) this.#noteStart(name, String(value));
      return delay(process.clock, this.#workMs);
    };
    // After a member has lost its partitions, its last transaction may still be waiting for its abort.
    const allowAbandoned = (thrown: unknown): void => {
      if (!(this.#mayRepeat && thrown instanceof CloseError)) throw thrown;
    };
    let consumer: RunningConsumer;
    const hasEnded = stage.start(process, async () => {
      const logger = stage.loggerOf(process, () => reports.add('warning'));
      const onCrash = (): void => void reports.add('crash');
      consumer = this.#way.start({ name, brokers: stage.brokers.addresses, logger, handle, onCrash });
      await consumer.ended.catch(allowAbandoned);
    });
    const close = async (): Promise<void> => {
      this.#members.delete(member);
      const isClosed = stage.start(process, () => consumer.close().catch(allowAbandoned));
      await stage.expect(`${name} has not closed`, slowWorkMs + noticeMs, () => isClosed() && hasEnded());
    };
    const member = { process, reports, close };
    this.#members.add(member);
    return member;
  }

  #noteStart(name: string, value: string): void {
    const stage = this.#stage;
    stage.note(`${name} starts ${value}`);
    const partition = Number.parseInt(value, 10);
    const owner = this.#hasGroup ? stage.coordinator.group.ownerOf(partition) : name;
    if (owner !== name) stage.fail(`${name} works on partition ${partition}, whose owner is ${owner ?? 'nobody'}`);
    if (!this.#waiting.delete(value) && !this.#mayRepeat) stage.fail(`${name} repeats the record ${value}`);
  }
}
