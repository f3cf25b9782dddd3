import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { startLineProcess } from '@streambus-testing/harness';
import { expect } from 'vitest';
import { type ClientCommand, ClientProgram } from '../../src/index.ts';

const readerProgram = fileURLToPath(new URL('../../programs/node/read-committed.ts', import.meta.url));
const partitions = [0, 1, 2];
const aborted = 1_000_000;
const last = 2_000_000;
const fenced = 3_000_000;

/**
 * A client that writes transactions to a topic of its own, and moves its records to another in transactions with their offsets, before a
 * coordinator is lost, while it is, and after.
 */
export class TransactionStory implements AsyncDisposable {
  readonly #command: ClientCommand;
  readonly #bootstrap: string;
  readonly #topic: string;
  #program: ClientProgram;
  #next = 0;
  /** At least so many records are there to be moved. */
  #left = 0;

  constructor(command: ClientCommand, bootstrap: string, topic: string) {
    this.#command = command;
    this.#bootstrap = bootstrap;
    this.#topic = topic;
    this.#program = new ClientProgram(command, bootstrap, topic);
  }

  /** Commits and aborts both kinds of transactions. */
  async begin(): Promise<void> {
    await this.#write();
    await this.#program.ask('write', aborted, 5, 'abort');
    await this.#write();
    const moved = await this.#program.ask('move', 10, 'abort');
    expect(valuesOf(moved)).not.toContain(aborted);
    // The same records again.
    await this.#move();
  }

  /**
   * Goes on while the coordinator is lost. A transaction that fails is begun again, as an application does that is started again. So is a program that
   * does not respond: kafkajs may never end a consumer that it closes while a broker is lost.
   */
  async goOnUntil(isLost: () => boolean): Promise<void> {
    for (;;) {
      const wasLost = isLost();
      const round = this.#write()
        .then(() => this.#move())
        .then(
          () => true,
          () => false,
        );
      const isDone = await Promise.race([round, setTimeout(60_000, false, { ref: false })]);
      if (wasLost && isDone) return;
      if (isDone || this.#program.isIdle) continue;
      await this.#program[Symbol.asyncDispose]();
      this.#program = new ClientProgram(this.#command, this.#bootstrap, this.#topic);
    }
  }

  /** Each committed record was moved once and in order, and no aborted one was. */
  async end(): Promise<void> {
    await this.#program.ask('write', last, 1, 'commit');
    this.#left += partitions.length;
    for (let missing = partitions.length; missing > 0;)
      missing -= (await this.#move()).filter((value) => value === last).length;
    const output = `${this.#topic}-output`;
    const found = await this.#read([this.#topic, output]);
    for (const partition of partitions) {
      const written = found.get(`${this.#topic} ${partition}`) ?? [];
      expect(written.filter((value) => value >= aborted)).toEqual([last]);
      expect(new Set(written).size).toBe(written.length);
      expect(found.get(`${output} ${partition}`)).toEqual(written);
    }
  }

  /** A second process with the same transactional id fences the first. */
  async fence(): Promise<void> {
    await using second = new ClientProgram(this.#command, this.#bootstrap, this.#topic);
    await second.ask('write', this.#next, 1, 'commit');
    await expect(this.#program.ask('write', fenced, 1, 'commit')).rejects.toThrow();
    await second.ask('write', last, 1, 'commit');
    const found = await this.#read([this.#topic], 2);
    expect([...found.values()].flat()).not.toContain(fenced);
  }

  /** Five values for each partition. */
  async #write(): Promise<void> {
    const first = this.#next;
    this.#next += 5;
    await this.#program.ask('write', first, 5, 'commit');
    this.#left += 5 * partitions.length;
  }

  /** The rest, as far as it is known. Whether a transaction that failed was committed is not. */
  async #move(): Promise<readonly number[]> {
    const count = Math.max(1, this.#left);
    this.#left = 0;
    return valuesOf(await this.#program.ask('move', count, 'commit'));
  }

  /**
   * The committed values of each partition, up to the last so many that end a topic. They are read in another process, as kafkajs can keep its process busy
   * forever when a consumer is closed.
   */
  async #read(topics: readonly string[], times = 1): Promise<ReadonlyMap<string, readonly number[]>> {
    const group = `${this.#topic}-reader-${times}`;
    await using reader = startLineProcess(process.execPath, [readerProgram, this.#bootstrap, group, ...topics]);
    const ends = topics.length * partitions.length * times;
    const isEnd = (line: string): boolean => line.endsWith(` ${last}`);
    await reader.until(`${ends} ends of topics`, (lines) => lines.filter(isEnd).length >= ends, 120_000);
    const found = new Map<string, number[]>();
    for (const line of reader.lines) {
      const [topic, partition, value] = line.split(' ');
      const key = `${topic} ${partition}`;
      found.set(key, [...(found.get(key) ?? []), Number(value)]);
    }
    return found;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#program[Symbol.asyncDispose]();
  }
}

/** The values of moved records: `PARTITION:OFFSET:VALUE`. */
function valuesOf(moved: readonly string[]): readonly number[] {
  return moved.map((record) => Number(record.split(':')[2]));
}
