import { mkdir } from 'node:fs/promises';
import { type Cluster, connect } from '@streambus/client';
import { connectKafka, makeTemporaryDirectory, ownBinary, runProgram } from '@streambus-testing/harness';
import { startBroker } from 'streambus';
import { expect } from 'vitest';
import { type History, partitions } from './history.ts';
import { PartitionModel } from './model.ts';
import { listOffset, playHistory } from './play-history.ts';

const poll = { timeout: 120_000, interval: 50 };
const earliestLocal = -4;

/** A read_committed consumer. */
export interface Reader extends AsyncDisposable {
  readonly name: string;
  /** `OFFSET:VALUE` of the records from an offset to the last stable offset. */
  read(topic: string, partition: number, fromOffset: number): Promise<readonly string[]>;
}

export type OpenReader = (bootstrap: string) => Reader;

export const openClientReader: OpenReader = (bootstrap) => {
  const cluster = connect(bootstrap);
  return {
    name: '@streambus/client',
    async read(topic, partition, fromOffset) {
      const found: string[] = [];
      // Small responses start and end within transactions; a large one has many aborted transactions.
      const limit = fromOffset > 0 && { maxAheadBytes: 1024 };
      const options = { partitions: [partition], from: { [partition]: fromOffset }, until: 'end', ...limit } as const;
      for await (const { offset, value } of cluster.read(topic, options)) found.push(`${offset}:${value}`);
      return found;
    },
    [Symbol.asyncDispose]: () => cluster.close(),
  };
};

async function streambus(
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly output: string }> {
  const { code, stdout, stderr } = await runProgram(process.execPath, [ownBinary, ...args]);
  return { code, output: `${stdout}${stderr}` };
}

async function withCluster(bootstrap: string, use: (cluster: Cluster) => Promise<unknown>): Promise<void> {
  const cluster = connect(bootstrap);
  await use(cluster).finally(() => cluster.close());
}

/** Plays histories, and compares what readers get in each place with the model. */
export class Comparison {
  readonly #histories: readonly History[];
  readonly #readers: readonly OpenReader[];
  /** The number of compared reads and records, by place and reader. */
  readonly counts: Record<string, { reads: number; records: number }> = {};

  constructor(histories: readonly History[], readers: readonly OpenReader[]) {
    this.#histories = histories;
    this.#readers = readers;
  }

  /** The local log, a mirror of it, remote storage and a restore. */
  async compareStreamBus(): Promise<void> {
    await using directory = await makeTemporaryDirectory();
    await mkdir(`${directory.path}/bucket`);
    const backupLocation = `file:${directory.path}/bucket`;
    const config = {
      backupLocation,
      backupMaxDelayMs: 1000,
      remoteLogStorageSystemEnable: true,
      logRetentionCheckIntervalMs: 100,
    };
    {
      await using broker = await startBroker({ storage: { dir: `${directory.path}/source` }, config });
      await this.#play(broker.bootstrap, { 'segment.bytes': '1024', 'remote.storage.enable': 'true' });
      await this.#compare('local log', broker.bootstrap);
      await this.#compareMirror('StreamBus', broker.bootstrap);
      await this.#moveToRemoteStorage(broker.bootstrap);
      await this.#compare('remote storage', broker.bootstrap);
    }
    const dir = `${directory.path}/restored`;
    expect(await streambus('restore', '--from', backupLocation, '--data-dir', dir)).toMatchObject({ code: 0 });
    await using restored = await startBroker({ storage: { dir } });
    // A restore aborts open transactions, so that they no longer hold back the records after them.
    await this.#compare('restore', restored.bootstrap, 'endOffset');
  }

  /** A broker of Apache Kafka, and a mirror of it. */
  async compareKafka(bootstrap: string): Promise<void> {
    await this.#play(bootstrap, {});
    await this.#compare('Apache Kafka', bootstrap);
    await this.#compareMirror('Apache Kafka', bootstrap);
  }

  async #play(bootstrap: string, config: Readonly<Record<string, string>>): Promise<void> {
    const options = { partitions: partitions.length, config };
    await withCluster(bootstrap, ({ admin }) =>
      Promise.all(this.#histories.map((history) => admin.createTopic(topicOf(history), options))),
    );
    await Promise.all(this.#histories.map((history) => playHistory(bootstrap, topicOf(history), history)));
  }

  async #compareMirror(name: string, source: string): Promise<void> {
    await using target = await startBroker({ config: { autoCreateTopicsEnable: false } });
    const mirror = (...args: readonly string[]) => streambus('mirror', ...args, '--bootstrap', target.bootstrap);
    expect(await mirror('create', 'copy', '--from', source, '--topics', 'history-*')).toMatchObject({ code: 0 });
    using broker = await connectKafka(target.bootstrap);
    for (const { topic, partition, model } of this.#partitions())
      await expect.poll(() => listOffset(broker, topic, partition, -1), poll).toBe(model.lastStableOffset);
    await this.#compare(`running mirror of ${name}`, target.bootstrap, 'stableInCopy');
    const isComplete = this.#partitions().every(({ model }) => model.lastStableOffset === model.endOffset);
    expect(await mirror('stop', 'copy')).toMatchObject({ code: isComplete ? 0 : 1 });
    if (!isComplete) expect(await mirror('stop', 'copy', '--accept-loss')).toMatchObject({ code: 0 });
    await this.#compare(`stopped mirror of ${name}`, target.bootstrap);
  }

  /** Waits until records are only in the bucket. The segment with the last stable offset stays on the disk. */
  async #moveToRemoteStorage(bootstrap: string): Promise<void> {
    await withCluster(bootstrap, ({ admin }) =>
      Promise.all(
        this.#histories.map((history) => admin.configure({ topic: topicOf(history) }, { 'local.retention.ms': '1' })),
      ),
    );
    using broker = await connectKafka(bootstrap);
    const split: (() => Promise<number>)[] = [];
    for (const { topic, partition, model } of this.#partitions()) {
      const localStart = (): Promise<number> => listOffset(broker, topic, partition, earliestLocal);
      if (model.lastStableOffset < model.endOffset) split.push(localStart);
      else await expect.poll(localStart, poll).toBe(model.endOffset);
    }
    await expect
      .poll(async () => Math.max(...(await Promise.all(split.map((start) => start())))), poll)
      .toBeGreaterThan(0);
  }

  async #compare(
    place: string,
    bootstrap: string,
    end: 'lastStableOffset' | 'endOffset' | 'stableInCopy' = 'lastStableOffset',
  ): Promise<void> {
    for (const open of this.#readers) {
      await using reader = open(bootstrap);
      const count = { reads: 0, records: 0 };
      this.counts[`${place}, ${reader.name}`] = count;
      for (const { topic, partition, model } of this.#partitions()) {
        const endOffset = model[end];
        for (const fromOffset of new Set([0, Math.floor(endOffset / 3), Math.floor((2 * endOffset) / 3)])) {
          const expected = model.committed(fromOffset, endOffset);
          const what = `${place}, ${reader.name}: ${topic}-${partition} from offset ${fromOffset}`;
          expect(await reader.read(topic, partition, fromOffset), what).toEqual(expected);
          count.reads++;
          count.records += expected.length;
        }
      }
    }
  }

  #partitions(): readonly { readonly topic: string; readonly partition: number; readonly model: PartitionModel }[] {
    return this.#histories.flatMap((history) =>
      partitions.map((partition) => ({
        topic: topicOf(history),
        partition,
        model: new PartitionModel(history, partition),
      })),
    );
  }
}

function topicOf({ seed }: History): string {
  return `history-${seed}`;
}
