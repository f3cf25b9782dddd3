import { expect } from 'vitest';
import type { ClientProgram } from '../../src/index.ts';

const partitionCount = 3;
const openingRecords = 20;
const waitOptions = { timeout: 60_000, interval: 100 };

/** The same offset for each partition. */
const everywhere = (offset: number): string[] => Array.from({ length: partitionCount }, () => String(offset));

/** A client that works with a topic and a group of its own, before a broker is lost, while it is, and after. */
export class Story implements AsyncDisposable {
  readonly #program: ClientProgram;
  readonly #topic: string;
  readonly #records: string[] = [];
  #sent = 0;

  constructor(program: ClientProgram, topic: string) {
    this.#program = program;
    this.#topic = topic;
  }

  /** Creates its topic, alters it, and reads the first records in a group. */
  async begin(): Promise<void> {
    const program = this.#program;
    await program.ask('create', 3_600_000);
    await expect.poll(() => program.ask('describe'), waitOptions).toEqual(['3', '3', '3600000']);
    await program.ask('alter', 7_200_000);
    await expect.poll(() => program.ask('describe'), waitOptions).toEqual(['3', '3', '7200000']);
    await this.#produce(openingRecords);
    await this.#consume();
    const timeMs = await nextMillisecond();
    await this.#produce(1);
    expect(await program.ask('search', timeMs)).toEqual(everywhere(openingRecords));
  }

  /** Produces until the broker is lost, and then to every partition, also where it was the leader. */
  async produceUntil(isLost: () => boolean): Promise<void> {
    while (!isLost()) await this.#produce(1);
    await this.#produce(openingRecords);
  }

  /** Sends so many records to each partition. */
  async #produce(count: number): Promise<void> {
    await this.#program.ask('produce', this.#sent, count);
    this.#sent += count;
  }

  /** Reads the rest: each record was stored once, in order, and is read. */
  async end(): Promise<void> {
    const program = this.#program;
    await this.#produce(1);
    await this.#consume();
    const expected = everywhere(0).flatMap((_, partition) =>
      Array.from({ length: this.#sent }, (_, offset) => `${partition}:${offset}:${offset}`),
    );
    const byPartition = Array.from({ length: partitionCount }, (_, partition) =>
      this.#records.filter((record) => record.startsWith(`${partition}:`)),
    );
    expect(byPartition.flat()).toEqual(expected);
    await expect.poll(() => program.ask('committed'), waitOptions).toEqual(everywhere(this.#sent));
    await program.ask('delete');
    await expect.poll(() => program.ask('topics'), waitOptions).not.toContain(this.#topic);
  }

  /** Reads until it has everything that was sent. A group that loses its coordinator may see records again. */
  async #consume(): Promise<void> {
    const wanted = this.#sent * partitionCount;
    while (this.#records.length < wanted) {
      const more = await this.#program.ask('consume', wanted - this.#records.length);
      for (const record of more) if (!this.#records.includes(record)) this.#records.push(record);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#program[Symbol.asyncDispose]();
  }
}

/** Waits until the clock shows another millisecond, so that no record from before has the time that it returns. */
async function nextMillisecond(): Promise<number> {
  const before = Date.now();
  await expect.poll(() => Date.now(), { interval: 1 }).toBeGreaterThan(before);
  return Date.now();
}
