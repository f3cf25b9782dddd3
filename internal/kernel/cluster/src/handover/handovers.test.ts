import { BrokerError, dispatchToPeerHandlers } from '@streambus/broker-api';
import {
  type CommandAnswer,
  createMetadataStateMachine,
  createMetadataStore,
  type MetadataCommand,
  type MetadataStateMachine,
  type MetadataStore,
  partitionEpoch,
  supportedFeatures,
} from '@streambus/metadata';
import { delay, type LogFields, silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { Handovers } from './handovers.ts';
import type { LedPartition, LocalPartitions } from './led-partitions.ts';

const ids = [1, 2, 3, 4];
const incarnation = 'a';
const drain = { kind: 'drainBroker', brokerId: 1, incarnation } as const;
const demotion = { stage: 'demoted', symptom: 'operator', sinceMs: 0 } as const;
const demote = { kind: 'updateBroker', brokerId: 1, incarnation, demotion } as const;
const first = { name: 'a', partition: 0 } as const;
const produced = [{ name: 'a', partitionData: [{ index: 0 }] }];

interface Node {
  readonly machine: MetadataStateMachine;
  readonly store: MetadataStore;
  readonly handovers: Handovers;
  readonly logs: Map<number, LedPartition>;
  appliedCount: number;
}

/** Four brokers. Topic `a` has its replicas on the first three, and the logs of all its partitions are alike. */
class Bench {
  readonly clock = createManualClock();
  /** The end of each broker's log. */
  readonly ends: Record<number, number> = { 1: 0, 2: 0, 3: 0 };
  readonly entries: MetadataCommand[] = [];
  readonly warnings: LogFields[] = [];
  /** Brokers that apply no metadata. */
  readonly lagging = new Set<number>();
  isCut: (from: number, to: number) => boolean = () => false;
  /** Unlike a cut, it fails the calls, also those that wait for a response. */
  isUnreachable: (from: number, to: number) => boolean = () => false;
  beforeCommit: (command: MetadataCommand) => unknown = () => {};
  barrier: Promise<void> = Promise.resolve();
  requestCount = 0;
  readonly #nodes = new Map(ids.map((id) => [id, this.#start(id)]));
  readonly #committed = createMetadataStateMachine();

  constructor({ partitionCount = 1, oldBroker = -1 } = {}) {
    for (const brokerId of ids) {
      const endpoints = [{ listener: 'PLAINTEXT', host: 'localhost', port: 9092 }];
      const features = supportedFeatures.slice(0, brokerId === oldBroker ? 2 : undefined);
      this.commit({ kind: 'registerBroker', brokerId, incarnation, endpoints, supportedFeatures: features });
      this.commit({ kind: 'unfenceBroker', brokerId, incarnation });
    }
    this.commit({ kind: 'setFeatureLevel', name: 'streambus.metadata', level: 17 });
    const placement = { kind: 'explicit', replicas: Array.from({ length: partitionCount }, () => [1, 2, 3]) } as const;
    this.commit({ kind: 'createTopic', name: 'a', topicId: '00000000-0000-4000-8000-00000000000a', placement });
  }

  get leaders(): readonly (number | undefined)[] {
    return this.#committed.state.topics.get('a')?.partitions.map(({ leader }) => leader) ?? [];
  }

  node(id: number): Node {
    return this.#nodes.get(id) ?? expect.fail();
  }

  commit(command: MetadataCommand): CommandAnswer {
    this.entries.push(command);
    const answer = this.#committed.apply(command);
    this.apply();
    return answer;
  }

  apply(): void {
    for (const [id, node] of this.#nodes)
      while (!this.lagging.has(id) && node.appliedCount < this.entries.length)
        node.machine.apply(this.entries[node.appliedCount++] as MetadataCommand);
  }

  /** A leader has stored records with `acks=1`. */
  store(endOffset: number, { broker = 1, partition = 0 } = {}): Promise<void> | undefined {
    this.ends[broker] = endOffset;
    return this.node(broker).handovers.leader.acknowledge(this.#log(broker, partition), endOffset);
  }

  submit(command: MetadataCommand, { from = 4, timeoutMs = 10_000 } = {}): Promise<CommandAnswer> {
    return this.node(from).store.submit(command, { timeoutMs });
  }

  async run(command: MetadataCommand, options?: { from?: number; timeoutMs?: number }): Promise<CommandAnswer> {
    const answer = await this.clock.until(this.submit(command, options));
    await this.pass(1000);
    return answer;
  }

  operate(command: MetadataCommand, from = 4): Promise<string | undefined> {
    const { handovers, store } = this.node(from);
    return handovers.forOperator((call) => store.submit(command, call));
  }

  pass(ms: number): Promise<void> {
    return this.clock.until(delay(this.clock, ms));
  }

  #start(nodeId: number): Node {
    const { clock } = this;
    const machine = createMetadataStateMachine();
    const submit = async (command: MetadataCommand): Promise<CommandAnswer> => {
      await this.beforeCommit(command);
      return this.commit(command);
    };
    const proposer = {
      prepare: async (command: MetadataCommand) => {
        let answer: Promise<CommandAnswer> | undefined;
        return { submit: () => (answer ??= submit(command)), abandon() {} };
      },
      readBarrier: () => this.barrier,
      leaderStatus: () => ({ leaderId: 4, term: 1 }),
      onLeaderChange: () => () => {},
    };
    const store: MetadataStore = createMetadataStore(
      {},
      {
        proposer,
        stateMachine: machine,
        clock,
        random: createSeededRandom(nodeId),
        intercept: (command, options, propose) => handovers.submit(command, options, propose),
      },
    );
    const partitions: LocalPartitions = {
      lookup: (_topic, index) => {
        const partition = this.#log(nodeId, index);
        return { kind: partition.leaderEpoch < 0 ? 'following' : 'leading', partition };
      },
      opened: async () => {},
    };
    const call = async (to: number, chunks: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> => {
      this.requestCount++;
      if (this.isCut(nodeId, to)) await new Promise(() => {});
      const serve = dispatchToPeerHandlers(this.node(to).handovers.peerHandlers);
      let isOver = false;
      const disconnected = async (): Promise<never> => {
        while (!isOver && !this.isUnreachable(nodeId, to)) await delay(clock, 100);
        throw new BrokerError('BROKER_STOPPING', 'the connection is closed');
      };
      if (this.isUnreachable(nodeId, to)) await disconnected();
      const response = Promise.race([serve(nodeId, Buffer.concat(chunks), signal), disconnected()]);
      return Buffer.concat(await response.finally(() => (isOver = true)));
    };
    const logger = { ...silentLogger, info() {}, warn: (fields: LogFields) => void this.warnings.push(fields) };
    const session = { incarnation: `process ${nodeId}` };
    const handovers = new Handovers({ nodeId, session, store, partitions, peers: { call }, clock, logger });
    return { machine, store, handovers, logs: new Map(), appliedCount: 0 };
  }

  #log(id: number, partition: number): LedPartition {
    const { machine, logs } = this.node(id);
    const { ends, clock } = this;
    const known = () => machine.state.topics.get('a')?.partitions[partition] ?? expect.fail();
    const log: LedPartition = logs.get(partition) ?? {
      topic: 'a',
      partition,
      epochs: [],
      get leaderEpoch() {
        return known().leader === id ? known().leaderEpoch : -1;
      },
      get highWatermark() {
        return Math.min(...Object.values(ends));
      },
      get logEndOffset() {
        return ends[id] ?? 0;
      },
      get latestOffset() {
        return log.leaderEpoch === 0 || log.highWatermark === log.logEndOffset ? log.highWatermark : undefined;
      },
      get followers() {
        return [1, 2, 3].flatMap((brokerId) => (brokerId === id ? [] : [{ brokerId, endOffset: ends[brokerId] ?? 0 }]));
      },
      isInSync: (brokerId) => known().isr.includes(brokerId),
      epochEndOffset: () => ({ endOffset: log.logEndOffset }),
      async whenAcknowledged(endOffset) {
        while (log.leaderEpoch >= 0 && log.highWatermark < endOffset) await delay(clock, 1);
        if (log.leaderEpoch < 0) throw new Error('not the leader');
      },
    };
    logs.set(partition, log);
    return log;
  }
}

it.each([
  ['a drain', drain, 4],
  ['a demotion', demote, 4],
  ['a stop without a drain', { kind: 'fenceBroker', brokerId: 1, incarnation }, 1],
  ['a reassignment', { kind: 'finishReassignment', ...first }, 4],
  ['a full disk', { kind: 'changePartition', ...first, partitionEpoch: 0, isr: [{ brokerId: 2 }, { brokerId: 3 }] }, 1],
])('%s names the follower that has all records', async (_name, command, from) => {
  const bench = new Bench();
  if (command.kind === 'finishReassignment')
    bench.commit({ kind: 'beginReassignment', ...first, targetReplicas: [2, 3] });
  bench.store(10);
  Object.assign(bench.ends, { 2: 7, 3: 10 });
  const answer = await bench.run(command as MetadataCommand, { from });
  expect(answer).toMatchObject({ status: 'applied', result: { kind: command.kind } });
  expect([bench.leaders, bench.warnings]).toEqual([[3], []]);
});

it('names no leader if all followers catch up, and pauses writes until then', async () => {
  const bench = new Bench();
  bench.store(10);
  const drained = bench.submit(drain);
  await bench.pass(20);
  const pause = bench.node(1).handovers.leader.pauseFor(produced) ?? expect.fail();
  Object.assign(bench.ends, { 2: 10, 3: 10 });
  await bench.clock.until(pause);
  expect([bench.leaders, bench.entries.at(-1), (await drained).status]).toEqual([[2], drain, 'applied']);
  expect(bench.node(1).handovers.leader.pauseFor(produced)).toBeUndefined();
});

it('needs no further request for a demotion that was anticipated', async () => {
  const bench = new Bench();
  bench.store(10);
  Object.assign(bench.ends, { 2: 7, 3: 10 });
  bench.node(4).handovers.anticipate(demote);
  await bench.pass(10);
  expect(bench.node(1).handovers.leader.pauseFor(produced)).toBeUndefined();
  await bench.pass(1000);
  const unreplicated = expect(bench.store(12)).rejects.toThrow('not the leader');
  bench.isCut = () => true;
  const demoted = bench.submit(demote);
  await bench.pass(1);
  expect([bench.leaders, bench.warnings]).toEqual([[3], []]);
  await bench.clock.until(Promise.all([demoted, unreplicated]));
});

it('does not ask again for a partition that was created after the response', async () => {
  const bench = new Bench();
  bench.node(4).handovers.anticipate(demote);
  await bench.pass(100);
  bench.commit({ kind: 'addPartitions', name: 'a', totalCount: 2, replicas: [[1, 2, 3]] });
  bench.isCut = () => true;
  const demoted = bench.submit(demote);
  await bench.pass(1);
  expect(bench.leaders).toEqual([2, 2]);
  await bench.clock.until(demoted);
});

it('protects the records of a new partition that the proposer did not know', async () => {
  const bench = new Bench();
  bench.lagging.add(4);
  bench.commit({ kind: 'addPartitions', name: 'a', totalCount: 2, replicas: [[1, 2, 3]] });
  bench.store(10, { partition: 1 });
  Object.assign(bench.ends, { 2: 7, 3: 10 });
  const demoted = bench.submit(demote);
  await bench.pass(10);
  bench.lagging.clear();
  bench.apply();
  await bench.clock.until(demoted);
  expect(bench.leaders[1]).toBe(3);
});

it('acknowledges at once again when an anticipated demotion does not come', async () => {
  const bench = new Bench();
  bench.node(4).handovers.anticipate(demote);
  await bench.pass(100);
  await bench.clock.until(bench.store(10) ?? expect.fail());
  expect([bench.store(11), bench.leaders]).toEqual([undefined, [1]]);
});

it('moves anyway when no follower catches up, and logs the offsets that the new leader lacks', async () => {
  const bench = new Bench();
  bench.store(10);
  Object.assign(bench.ends, { 2: 4, 3: 7 });
  await bench.run(demote, { timeoutMs: 2000 });
  expect(bench.leaders).toEqual([3]);
  expect(bench.warnings).toEqual([{ topic: 'a', partition: 0, leader: 3, firstOffset: 7, lastOffset: 9 }]);
});

it('hands over a partition whose next leader is named', async () => {
  const bench = new Bench();
  bench.store(10);
  const move = { kind: 'changePartition', ...first, partitionEpoch: partitionEpoch(0), leader: 2 } as const;
  await expect(bench.run(move)).rejects.toMatchObject({ outcome: 'rejected' });
  bench.ends[3] = 10;
  await bench.run(move);
  expect(bench.leaders).toEqual([3]);
});

const finish = { kind: 'finishReassignment', ...first } as const;

it.each([
  ['the end of a reassignment', finish],
  ['a drain that the cluster repeats', drain],
])('%s is never forced', async (_name, command) => {
  const bench = new Bench();
  bench.commit({ kind: 'beginReassignment', ...first, targetReplicas: [2, 3] });
  bench.store(10);
  const { store } = bench.node(4);
  await expect(bench.clock.until(store.submit(command))).rejects.toMatchObject({
    outcome: 'rejected',
    retriable: true,
  });
  const repeated = store.submit(command);
  await bench.pass(20_000);
  expect(bench.leaders).toEqual([1]);
  bench.ends[3] = 10;
  await bench.clock.until(repeated);
  expect([bench.leaders, bench.warnings]).toEqual([[3], []]);
});

it.each([drain, demote])("an operator's $kind waits for followers that are behind", async (command) => {
  const bench = new Bench();
  bench.store(10);
  const loss = bench.operate(command);
  await bench.pass(20_000);
  bench.ends[3] = 10;
  expect([await bench.clock.until(loss), bench.leaders]).toEqual([undefined, [3]]);
});

it.each([
  ['no follower catches up', false],
  ['the leader does not respond', true],
])('tells the operator of a forced move if %s', async (_name, isCut) => {
  const bench = new Bench();
  bench.isCut = () => isCut;
  bench.store(10);
  expect(await bench.clock.until(bench.operate(drain))).toMatch(/may have been lost in a-0: .* log of broker 1 /);
  expect(bench.leaders).toEqual([2]);
});

it("an operator's drain that is called off moves nothing, and releases the leader", async () => {
  const bench = new Bench();
  bench.store(10);
  const { handovers, store } = bench.node(4);
  const resumed = new AbortController();
  const drained = handovers.forOperator((call) => store.submit(drain, call), resumed.signal);
  const failed = expect(drained).rejects.toThrow('resumed');
  await bench.pass(1000);
  resumed.abort(new Error('resumed'));
  await bench.clock.until(failed);
  await bench.pass(1000);
  expect([bench.leaders, bench.store(11)]).toEqual([[1], undefined]);
});

it('tells the operator if an automatic demotion forces the move during a drain', async () => {
  const bench = new Bench();
  bench.store(10);
  const loss = bench.operate(drain);
  await bench.run({ ...demote, demotion: { ...demotion, symptom: 'network' } }, { timeoutMs: 2000 });
  expect(await bench.clock.until(loss)).toContain('may have been lost in a-0:');
});

it.each([
  ['takes a follower that catches up before its deadline', 10, 3],
  ['is forced at its deadline', 0, 2],
])('a shutdown %s', async (_name, endOffset, leader) => {
  const bench = new Bench();
  bench.store(10);
  bench.node(1).handovers.leaveBy(bench.clock.monotonicMs() + 5000);
  const drained = bench.submit(drain, { from: 1, timeoutMs: 2000 });
  await bench.pass(4800);
  bench.ends[3] = endOffset;
  await bench.pass(300);
  expect([bench.leaders, (await drained).status]).toEqual([[leader], 'applied']);
});

it('a shutdown waits for the return of followers that are fenced meanwhile', async () => {
  const bench = new Bench();
  bench.store(10);
  bench.node(1).handovers.leaveBy(bench.clock.monotonicMs() + 5000);
  const drained = bench.submit(drain, { from: 1, timeoutMs: 2000 });
  await bench.pass(3000);
  for (const brokerId of [2, 3]) bench.commit({ kind: 'fenceBroker', brokerId, incarnation });
  await bench.pass(500);
  bench.commit({ kind: 'unfenceBroker', brokerId: 3, incarnation });
  bench.ends[3] = 10;
  bench.commit({
    kind: 'changePartition',
    ...first,
    partitionEpoch: partitionEpoch(2),
    isr: [{ brokerId: 1 }, { brokerId: 3 }],
  });
  await bench.clock.until(drained);
  expect(bench.leaders).toEqual([3]);
});

/** Broker 3 is cut off and fenced. The leader then acknowledges records alone, which broker 2 lacks. */
async function fenceProposer(bench: Bench): Promise<void> {
  bench.isUnreachable = (from, to) => from === 3 || to === 3;
  bench.lagging.add(3);
  bench.commit({ kind: 'fenceBroker', brokerId: 3, incarnation });
  await bench.pass(1000);
  expect(bench.store(10)).toBeUndefined();
}

it('refuses a command that was on its way when its proposer was fenced', async () => {
  const bench = new Bench();
  const resumed = Promise.withResolvers<void>();
  bench.beforeCommit = ({ kind }) => kind !== 'electPreferredLeaders' && resumed.promise;
  const failed = expect(bench.operate(drain, 3)).rejects.toThrow('broker 3 was fenced');
  await bench.pass(100);
  await fenceProposer(bench);
  bench.lagging.clear();
  resumed.resolve();
  await bench.clock.until(failed);
  expect(bench.leaders).toEqual([1]);
});

it('asks again for an anticipated demotion if its proposer was fenced meanwhile', async () => {
  const bench = new Bench();
  bench.node(3).handovers.anticipate(demote);
  await bench.pass(100);
  await fenceProposer(bench);
  bench.lagging.clear();
  bench.isUnreachable = () => false;
  bench.commit({ kind: 'unfenceBroker', brokerId: 3, incarnation });
  bench.commit({
    kind: 'changePartition',
    ...first,
    partitionEpoch: partitionEpoch(1),
    isr: [1, 2, 3].map((brokerId) => ({ brokerId })),
  });
  bench.ends[3] = 10;
  await bench.run(demote, { from: 3 });
  expect([bench.leaders, bench.warnings]).toEqual([[3], []]);
});

it('waits for a fenced proposer whose command has no guard', async () => {
  const bench = new Bench();
  bench.node(4).handovers.anticipate(demote);
  await bench.pass(100);
  bench.isUnreachable = (from, to) => from === 4 || to === 4;
  bench.commit({ kind: 'fenceBroker', brokerId: 4, incarnation });
  await bench.pass(10_000);
  const acknowledged = bench.store(10) ?? expect.fail();
  bench.isUnreachable = () => false;
  await bench.clock.until(acknowledged);
});

it('a leader that was fenced during a pause acknowledges nothing before it has read the metadata', async () => {
  const bench = new Bench();
  const reconnected = Promise.withResolvers<void>();
  bench.barrier = reconnected.promise;
  bench.lagging.add(1);
  bench.commit({ kind: 'fenceBroker', brokerId: 1, incarnation });
  bench.node(1).handovers.watchContact({ isLost: true });
  const refused = expect(bench.store(10)).rejects.toThrow('not the leader');
  await bench.pass(1000);
  bench.lagging.clear();
  bench.apply();
  reconnected.resolve();
  await bench.clock.until(refused);
});

it('without a controller, acks=1 waits once for each loss of contact', async () => {
  const bench = new Bench();
  bench.barrier = new Promise(() => {});
  const contact = { isLost: true };
  bench.node(1).handovers.watchContact(contact);
  await bench.clock.until(bench.store(10) ?? expect.fail());
  expect(bench.store(11)).toBeUndefined();
  contact.isLost = false;
  expect(bench.store(12)).toBeUndefined();
  contact.isLost = true;
  await bench.clock.until(bench.store(13) ?? expect.fail());
});

it('logs nothing for records that were not acknowledged', async () => {
  const bench = new Bench();
  bench.ends[1] = 10;
  await bench.run(drain);
  expect([bench.leaders, bench.warnings]).toEqual([[2], []]);
});

it('leaves out an election that would lose records, and holds the others', async () => {
  const bench = new Bench({ partitionCount: 2 });
  const partitions = [first, { name: 'a', partition: 1 }];
  for (const each of partitions) bench.commit({ kind: 'beginReassignment', ...each, targetReplicas: [2, 1, 3] });
  bench.store(10);
  const elections = [{ outcome: 'notAvailable' }, { outcome: 'elected' }];
  expect(await bench.run({ kind: 'electPreferredLeaders', partitions })).toMatchObject({ result: { elections } });
  expect([bench.leaders, bench.store(11)]).toEqual([[1, 2], undefined]);
});

it('a leader that learns of the move late acknowledges nothing alone, however long that takes', async () => {
  const bench = new Bench();
  bench.lagging.add(1);
  await bench.run(drain);
  await bench.pass(60_000);
  expect(bench.node(1).handovers.leader.pauseFor(produced)).toBeUndefined();
  const acknowledged = bench.store(10) ?? expect.fail();
  bench.lagging.clear();
  bench.apply();
  await expect(bench.clock.until(acknowledged)).rejects.toThrow('not the leader');
});

it('after a timeout, acks=1 waits until the command can no longer be committed', async () => {
  const bench = new Bench();
  const controller = Promise.withResolvers<void>();
  bench.beforeCommit = ({ kind }) => (kind === 'drainBroker' ? new Promise(() => {}) : controller.promise);
  await expect(bench.run(drain, { timeoutMs: 2000 })).rejects.toMatchObject({ code: 'METADATA_TIMEOUT' });
  await bench.pass(1000);
  const acknowledged = bench.store(10) ?? expect.fail();
  controller.resolve();
  await bench.clock.until(acknowledged);
  expect([bench.leaders, bench.store(11)]).toEqual([[1], undefined]);
});

it('reaches a leader behind a cut link through a third broker', async () => {
  const bench = new Bench();
  bench.isCut = (from, to) => from * to === 2;
  bench.store(10);
  bench.ends[3] = 10;
  await bench.run(demote, { from: 2, timeoutMs: 2000 });
  expect([bench.leaders, bench.warnings]).toEqual([[3], []]);
});

it('a broker that is being drained gets no partition that it would pass on to a replica that is behind', async () => {
  const bench = new Bench();
  bench.store(10);
  bench.ends[2] = 10;
  const slowCommit = Promise.withResolvers<void>();
  const second = { ...drain, brokerId: 2 };
  bench.beforeCommit = (command) => command.kind === 'drainBroker' && command.brokerId === 2 && slowCommit.promise;
  const drains = Promise.all([bench.submit(second), bench.submit(drain, { from: 1 })]);
  await bench.pass(500);
  slowCommit.resolve();
  await bench.pass(500);
  expect(bench.leaders).toEqual([1]);
  bench.ends[3] = 10;
  await bench.clock.until(drains);
  expect(bench.leaders).toEqual([3]);
});

it('a new leader waits for the records of its predecessor', async () => {
  const bench = new Bench();
  bench.store(10);
  bench.ends[2] = 10;
  await bench.run(drain);
  const drained = bench.submit({ ...drain, brokerId: 2 });
  await bench.pass(1000);
  expect(bench.leaders).toEqual([2]);
  bench.ends[3] = 10;
  await bench.clock.until(drained);
  expect(bench.leaders).toEqual([3]);
});

it('chooses again if a partition changes before the commit', async () => {
  const bench = new Bench();
  bench.store(10);
  bench.ends[3] = 10;
  bench.beforeCommit = () => {
    bench.beforeCommit = () => {};
    bench.commit({ kind: 'beginReassignment', ...first, targetReplicas: [2, 1, 3] });
  };
  expect(await bench.run(drain)).toMatchObject({ result: { movedLeaderCount: 1 } });
  expect(bench.leaders).toEqual([3]);
});

it('passes on a refusal of the command itself', async () => {
  const refusal = { code: 'NO_REASSIGNMENT_IN_PROGRESS', message: 'partition a-0 is not being reassigned' };
  const answer = await new Bench().run({ kind: 'cancelReassignment', ...first });
  expect(answer.status === 'refused' && answer.refusal).toEqual(refusal);
});

it('does not ask a leader of an earlier version', async () => {
  const bench = new Bench({ oldBroker: 1 });
  await bench.run(drain);
  expect([bench.leaders, bench.requestCount, bench.entries.at(-1)]).toEqual([[2], 0, drain]);
});

it('moves thousands of partitions with a few requests and one metadata entry', async () => {
  const bench = new Bench({ partitionCount: 5000 });
  for (let partition = 0; partition < 5000; partition++) bench.store(10, { partition });
  bench.ends[3] = 10;
  const entryCount = bench.entries.length;
  await bench.run(drain);
  expect([new Set(bench.leaders), bench.entries.length - entryCount]).toEqual([new Set([3]), 1]);
  expect(bench.requestCount).toBeLessThan(10);
});

it('hands over for a command that only the outdated state of its proposer refuses', async () => {
  const bench = new Bench();
  bench.commit({ ...demote, brokerId: 2 });
  bench.lagging.add(4);
  bench.commit({ ...demote, brokerId: 2, demotion: null });
  bench.store(10);
  Object.assign(bench.ends, { 2: 7, 3: 10 });
  bench.barrier = delay(bench.clock, 10).then(() => {
    bench.lagging.clear();
    bench.apply();
  });
  const answer = await bench.run(demote);
  expect([answer.status, bench.leaders, bench.warnings]).toEqual(['applied', [3], []]);
});

it('does not propose a move that the current state refuses, because a later state could accept it', async () => {
  const bench = new Bench();
  bench.commit({ ...demote, brokerId: 2 });
  bench.beforeCommit = () => bench.commit({ ...demote, brokerId: 2, demotion: null });
  const answer = await bench.run(demote);
  expect([answer.status, bench.leaders]).toEqual(['refused', [1]]);
});

it.each([
  ['the only successor', [2, 3], 1],
  ['the first successor', [2], 3],
])(
  'does not give a partition to a follower that is behind, and becomes %s just before the commit',
  async (_name, drained, leader) => {
    const bench = new Bench();
    for (const brokerId of drained) bench.commit({ ...drain, brokerId });
    const isr = [1, 2, 3].map((brokerId) => ({ brokerId }));
    expect(bench.node(1).store.state.topics.get('a')?.partitions[0]?.isr).toEqual(isr.map(({ brokerId }) => brokerId));
    bench.store(10);
    Object.assign(bench.ends, { 2: 7, 3: 10 });
    bench.beforeCommit = () => bench.commit({ kind: 'unfenceBroker', brokerId: 2, incarnation });
    const answer = bench.submit(drain);
    await bench.pass(500);
    expect(bench.leaders).toEqual([leader]);
    bench.ends[2] = 10;
    expect([(await bench.clock.until(answer)).status, bench.warnings]).toEqual(['applied', []]);
  },
);
