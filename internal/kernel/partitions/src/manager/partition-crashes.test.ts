import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import {
  createMetadataStateMachine,
  diffStates,
  emptyState,
  journalFromLevel,
  type MetadataStateMachine,
  metadataFeature,
} from '@streambus/metadata';
import { Closers, type Disk } from '@streambus/runtime';
import { seedRange } from '@streambus/runtime/seeds';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
  type DiskLoss,
  type MemoryDisk,
  type SeededRandom,
} from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { testSettings } from '../../test/settings.ts';
import { HighWatermarks } from '../disk/high-watermarks.ts';
import { reconcileTopicDirectories } from '../disk/orphaned-files.ts';
import { openPartitionJournal } from '../disk/partition-journal.ts';
import { ReadAheadDisk } from '../disk/read-ahead.ts';
import { PartitionManager } from './partition-manager.ts';

const seeds = seedRange(3, 40);

const topicsDirectory = '/data/topics';
const settings = testSettings();

const brief = { limitMs: 5000 };

/** One life of a broker: what it does ends with it. */
async function start(disk: Disk, machine: MetadataStateMachine, journalBytes = 0, random = createSeededRandom(1)) {
  const clock = createManualClock();
  const logger = createRecordingLogger();
  const dependencies = { disk, clock, logger };
  const state = { ...machine.state, featureLevels: new Map([[metadataFeature, journalFromLevel]]) };
  const store = { state, subscribe: () => () => {} };
  const journal = await clock.until(
    openPartitionJournal(
      { nodeId: 1, journalDirectory: '/data/journal', topicsDirectory, maxBytes: journalBytes },
      { ...dependencies, store, random },
      new Closers(),
    ),
    brief,
  );
  const memory = await clock.until(HighWatermarks.open('/data/high-watermarks', true, dependencies), brief);
  const lost: string[] = [];
  const partitions = new PartitionManager(
    { nodeId: 1, topicsDirectory, lagTimeMaxMs: 30_000, settingsOf: () => settings },
    {
      ...dependencies,
      memory,
      compression: createCompression(),
      resources: createLogResources({ disk, journal }),
      onLoss: ({ name, partition }) => lost.push(`${name}-${partition}`),
    },
  );
  const directories = { nodeId: 1, path: '/data', topicsDirectory, orphanDirectory: '/data/orphans' };
  await clock.until(
    reconcileTopicDirectories(directories, machine.state, { disk: new ReadAheadDisk(disk), logger, memory }),
  );
  partitions.follow(diffStates(emptyState(), machine.state), machine.state);
  await clock.until(partitions.allSettled(), brief);
  const stop = machine.onDelta((delta, state) => partitions.follow(delta, state));
  return {
    partitions,
    lost,
    logger,
    stop,
    async close(): Promise<void> {
      for (const part of [partitions, memory, journal]) await clock.until(part.close(), brief);
    },
    settle: () => clock.until(partitions.allSettled(), brief),
    async append(value: string, partition = 0): Promise<void> {
      const lookup = partitions.lookup('orders', partition);
      if (lookup.kind !== 'leading') throw new Error(`it is ${lookup.kind}`);
      const taken = lookup.partition.append(encodeRecordBatch([{ value }]));
      if (taken.kind !== 'appended') throw new Error(`it is ${taken.kind}`);
      await clock.until(lookup.partition.whenAcknowledged(taken.endOffset), brief);
    },
    endOffset(): number {
      const lookup = partitions.lookup('orders', 0);
      return lookup.kind === 'leading' ? lookup.partition.logEndOffset : -1;
    },
  };
}

function createBroker(): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  addBroker(machine, 1);
  return machine;
}

function addBroker(machine: MetadataStateMachine, brokerId: number): void {
  const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
  machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'first', endpoints });
  machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'first' });
}

/** Moves partition 0 to other brokers. */
function move(machine: MetadataStateMachine, replicas: readonly number[]): void {
  const isr = replicas.map((brokerId) => ({ brokerId }));
  const partitionEpoch = machine.state.topics.get('orders')?.partitions[0]?.partitionEpoch ?? (0 as never);
  const change = { name: 'orders', partition: 0, partitionEpoch, replicas, isr } as const;
  expect(machine.apply({ kind: 'changePartition', ...change }).status).toBe('applied');
}

function createTopic(machine: MetadataStateMachine, number: number, partitionCount = 2): void {
  const topicId = `00000000-0000-4000-8000-00000000000${number}`;
  const placement = { kind: 'automatic', partitionCount, replicationFactor: 1 } as const;
  expect(machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement }).status).toBe('applied');
}

/** Creates a topic, writes to it, deletes it, and does the same again under its name, until the machine crashes. @returns what was acknowledged of the last topic */
async function run(disk: MemoryDisk, machine: MetadataStateMachine, journalBytes: number): Promise<number> {
  let acknowledged = 0;
  let stop = (): void => {};
  try {
    const broker = await start(disk, machine, journalBytes);
    stop = broker.stop;
    for (const topic of [1, 2]) {
      acknowledged = 0;
      createTopic(machine, topic);
      await broker.settle();
      for (const value of ['a', 'b']) {
        await broker.append(value);
        acknowledged += 1;
      }
      if (topic === 2) break;
      machine.apply({ kind: 'deleteTopic', name: 'orders' });
      acknowledged = 0;
      await broker.settle();
    }
  } catch {
    // The machine is gone.
  }
  stop();
  return acknowledged;
}

it('records survive a power failure in a topic directory that a killed process had just created', async () => {
  const disk = createMemoryDisk({ directories: [`${topicsDirectory}/orders`] });
  const machine = createBroker();
  createTopic(machine, 1);
  await disk.makeDirectory(`${topicsDirectory}/orders/${machine.state.topics.get('orders')?.topicId}`);
  const broker = await start(disk, machine);
  await broker.append('a');
  broker.stop();
  disk.crash('unsynced');
  const { lost, endOffset, stop } = await start(disk, machine);
  expect([lost, endOffset()]).toEqual([[], 1]);
  stop();
});

it.each<[loss: DiskLoss, way: string, journalBytes: number]>([
  ['none', 'segments', 0],
  ['unsynced', 'segments', 0],
  ['torn', 'segments', 0],
  ['unsynced', 'a journal', 131_072],
  ['torn', 'a journal', 131_072],
])(
  'a broker starts with all acknowledged records after a crash (%s) at any step of creating, writing to %s and deleting',
  async (loss, _way, journalBytes) => {
    let step = 0;
    for (let isOver = false; !isOver; step++) {
      let left = step;
      const disk: MemoryDisk = createMemoryDisk({
        random: createSeededRandom(step),
        directories: [topicsDirectory],
        beforeOperation: () => {
          if (left-- === 0) disk.crash(loss);
        },
      });
      const machine = createBroker();
      const acknowledged = await run(disk, machine, journalBytes);
      isOver = left >= 0;
      left = -1;
      const { lost, logger, partitions, endOffset, append, stop } = await start(disk, machine, journalBytes);
      expect([lost, [...partitions.offline()]]).toEqual([[], []]);
      expect(logger.lines.filter(({ level }) => level === 'error')).toEqual([]);
      if (machine.state.topics.has('orders')) {
        expect(endOffset()).toBeGreaterThanOrEqual(acknowledged);
        await append('after');
      }
      stop();
    }
    expect(step).toBeGreaterThan(50);
  },
);

it.each(['stays', 'is moved away'])('a start without the files of a partition that %s', async (fate) => {
  const disk = createMemoryDisk({ directories: [topicsDirectory] });
  const machine = createBroker();
  const first = await start(disk, machine, 131_072);
  createTopic(machine, 1);
  await first.settle();
  await first.append('a');
  first.stop();
  disk.crash('unsynced');
  await disk.rename(`${topicsDirectory}/orders`, '/data/unmounted');
  addBroker(machine, 2);
  if (fate !== 'stays') for (const replicas of [[1, 2], [2]]) move(machine, replicas);
  for (let starts = 0; starts < 2; starts++) {
    const second = await start(disk, machine, 131_072);
    await second.close();
    second.stop();
  }
  expect((await disk.stat('/data/journal')) !== undefined).toBe(fate === 'stays');
  if (fate !== 'stays') return;
  // A mount hides what the broker has created in its place.
  await disk.remove(`${topicsDirectory}/orders`);
  await disk.rename('/data/unmounted', `${topicsDirectory}/orders`);
  const third = await start(disk, machine, 131_072);
  expect(third.partitions.lookup('orders', 0)).toMatchObject({ partition: { logEndOffset: 1 } });
  third.stop();
});

it.each<DiskLoss>(['none', 'unsynced'])(
  'a partition that was moved away while its broker was down is new when it is moved back, also after a crash (%s)',
  async (loss) => {
    const disk = createMemoryDisk({ directories: [topicsDirectory] });
    const machine = createBroker();
    const first = await start(disk, machine);
    createTopic(machine, 1);
    await first.settle();
    await first.append('a');
    await first.partitions.close();
    first.stop();
    disk.crash(loss);
    addBroker(machine, 2);
    for (const replicas of [[1, 2], [2]]) move(machine, replicas);
    const second = await start(disk, machine);
    second.stop();
    disk.crash(loss);
    for (const replicas of [[2, 1], [1]]) move(machine, replicas);
    const third = await start(disk, machine);
    expect(third.lost).toEqual([]);
    await third.append('after');
    third.stop();
  },
);

it('records do not return from the journal to a partition that was moved away and back', async () => {
  const disk = createMemoryDisk({ directories: [topicsDirectory] });
  const machine = createBroker();
  addBroker(machine, 2);
  const first = await start(disk, machine, 131_072);
  createTopic(machine, 1);
  move(machine, [1]);
  await first.settle();
  for (const value of ['a', 'b', 'c']) await first.append(value);
  for (const replicas of [[1, 2], [2]]) move(machine, replicas);
  await first.settle();
  for (const replicas of [[2, 1], [1]]) move(machine, replicas);
  await first.settle();
  await first.append('new');
  first.stop();
  disk.crash('unsynced');
  const second = await start(disk, machine, 131_072);
  expect([second.lost, second.endOffset()]).toEqual([[], 1]);
  second.stop();
});

it('reports ten logs that it recovers after a crash, and the number of the others', async () => {
  const disk = createMemoryDisk({ directories: [topicsDirectory] });
  const machine = createBroker();
  const broker = await start(disk, machine);
  createTopic(machine, 1, 14);
  await broker.settle();
  for (let partition = 0; partition < 14; partition++) await broker.append('a', partition);
  broker.stop();
  disk.crash('none');
  const { logger, stop } = await start(disk, machine);
  stop();
  const reports = logger.lines.filter(({ message }) => message.startsWith('recovered'));
  expect(reports).toHaveLength(11);
  expect(reports.at(-1)?.fields).toEqual({ count: 4 });
});

/** The disk as one process sees it: once the process is dead, its calls never return. */
function diskOfProcess(disk: MemoryDisk, isDead: () => boolean): Disk {
  return new Proxy(disk, {
    get(target, key) {
      const value: unknown = Reflect.get(target, key);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]) => (isDead() ? new Promise(() => {}) : value.apply(target, args));
    },
  });
}

type Broker = Awaited<ReturnType<typeof start>>;

/** Runs a broker many times on one disk. Most processes are killed, and their unsynced changes stay unsynced. */
class KillSequence {
  readonly #random: SeededRandom;
  readonly #disk: MemoryDisk;
  readonly #machine = createBroker();
  #process = { isDead: false, operationsLeft: -1 };
  #topicCount = 0;
  /** Bounds of the end offset of partition 0. */
  #end = { min: 0, max: 0 };
  /** Whether a process has finished the deletion of the replica since it was moved away. */
  #isDeleted = false;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
    this.#disk = createMemoryDisk({
      random: this.#random,
      directories: [topicsDirectory],
      syncsOnKill: false,
      blockBytes: 256,
      beforeOperation: () => {
        if (this.#process.operationsLeft-- === 0) this.#crash();
      },
    });
    addBroker(this.#machine, 2);
    this.#recreateTopic();
  }

  async runProcess(): Promise<void> {
    const random = this.#random;
    // A broker syncs these when it opens its data directory.
    for (const directory of ['/data', topicsDirectory]) await this.#disk.syncDirectory(directory);
    const current = { isDead: false, operationsLeft: random.below(4) === 0 ? random.below(50) : -1 };
    this.#process = current;
    let broker: Broker | undefined;
    try {
      const disk = diskOfProcess(this.#disk, () => current.isDead);
      broker = await start(disk, this.#machine, random.below(3) === 0 ? 0 : 131_072, random);
      if (current.isDead) return;
      this.#check(broker);
      for (let left = random.below(8); left > 0 && !current.isDead; left--) {
        if (left === 1) current.operationsLeft = random.below(20);
        await this.#step(broker);
      }
      if (!current.isDead && random.below(4) === 0) await broker.close();
    } catch (thrown) {
      if (!current.isDead) throw thrown;
    } finally {
      broker?.stop();
      if (!current.isDead) this.#crash();
      current.operationsLeft = -1;
    }
    if (random.below(6) === 0 && this.#isHosted) this.#moveAway();
  }

  get #isHosted(): boolean {
    return this.#machine.state.topics.get('orders')?.partitions[0]?.replicas.includes(1) === true;
  }

  #check({ lost, partitions, endOffset }: Broker): void {
    expect([lost, [...partitions.offline()]]).toEqual([[], []]);
    if (!this.#isHosted) {
      this.#isDeleted = true;
      return;
    }
    expect(endOffset()).toBeGreaterThanOrEqual(this.#end.min);
    expect(endOffset()).toBeLessThanOrEqual(this.#end.max);
  }

  async #step(broker: Broker): Promise<void> {
    const choice = this.#random.below(12);
    if (choice === 0) this.#recreateTopic();
    else if (!this.#isHosted) this.#moveBack();
    else if (choice === 1) this.#moveAway();
    else await this.#append(broker);
    await broker.settle();
    if (!this.#process.isDead) this.#check(broker);
  }

  async #append(broker: Broker): Promise<void> {
    // Large records make the journal switch between its files.
    const value = 'x'.repeat(this.#random.below(30_000));
    if (this.#random.below(3) === 0) return broker.append(value, 1);
    const endOffset = broker.endOffset() + 1;
    this.#end.max = Math.max(this.#end.max, endOffset);
    await broker.append(value);
    this.#end = { min: endOffset, max: endOffset };
  }

  #recreateTopic(): void {
    if (this.#topicCount > 0) this.#machine.apply({ kind: 'deleteTopic', name: 'orders' });
    const topicId = `00000000-0000-4000-8000-${`${++this.#topicCount}`.padStart(12, '0')}`;
    const placement = { kind: 'explicit', replicas: [[1], [1]] } as const;
    expect(this.#machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement }).status).toBe('applied');
    this.#end = { min: 0, max: 0 };
  }

  #moveAway(): void {
    for (const replicas of [[1, 2], [2]]) move(this.#machine, replicas);
    this.#isDeleted = false;
    // Old records may return. A follower would compare them with those of its leader.
    this.#end.min = 0;
  }

  #moveBack(): void {
    if (this.#isDeleted) for (const replicas of [[2, 1], [1]]) move(this.#machine, replicas);
  }

  #crash(): void {
    this.#process.isDead = true;
    const losses = ['none', 'none', 'none', 'unsynced', 'torn'] as const;
    this.#disk.crash(losses[this.#random.below(losses.length)]);
  }
}

it.each(seeds)(
  'a broker neither loses records nor reports a loss after kills that power failures follow (TEST_SEED=%i)',
  async (seed) => {
    const sequence = new KillSequence(seed);
    for (let count = 0; count < 30; count++) await sequence.runProcess();
  },
);
