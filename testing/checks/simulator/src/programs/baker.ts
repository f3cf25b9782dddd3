import { delay } from '@streambus/runtime';
import { isCompacted } from '../records/keyed-records.ts';
import {
  allowOutage,
  closeProgram,
  connectProgram,
  drawTopic,
  leaveWithin,
  type ProgramParts,
} from './client-program.ts';

const group = 'bakers';
const maxStayMs = 10_000;
const failurePercent = 10;

/** A program that processes records with `run` of `@streambus/client`, several at a time; some have to be tried again. */
export class Baker {
  readonly #parts: ProgramParts;

  constructor(parts: ProgramParts) {
    this.#parts = parts;
  }

  /** Resolves when it was stopped, and has left. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random, clock } = client.parts.process;
    while (!isStopped()) {
      const topic = await drawTopic(client, (one) => !isCompacted(one));
      const cluster = connectProgram(this.#parts);
      if (topic !== undefined)
        await this.#work(cluster, topic).catch((thrown) => allowOutage(thrown, this.#parts.note));
      await closeProgram(cluster, this.#parts);
      await delay(clock, random.below(client.parts.traits.thinkMs) + 1);
    }
  }

  async #work(cluster: ReturnType<typeof connectProgram>, topic: string): Promise<void> {
    const { client, observer, note, isAbandoned } = this.#parts;
    const { random, clock } = client.parts.process;
    const { signal } = leaveWithin(maxStayMs, this.#parts);
    const unfinishedByPartition = new Map<number, Set<number>>();
    const concurrency = 1 + random.below(4);
    note(() => `works on ${topic}, on ${concurrency} records at a time`);
    const options = {
      group,
      concurrency,
      signal,
      retryDelayMs: 20,
      uncommitted: true,
      maxAheadBytes: 4096,
      onError() {},
      onMissing: ({ partition, reason, from, to }: { partition: number; reason: string; from: number; to: number }) => {
        if (isAbandoned(`${topic}-${partition}`)) return;
        throw new Error(`${this.#parts.name} misses ${from} to ${to} of ${topic}-${partition}, which were ${reason}`);
      },
    };
    await cluster.run(topic, options, async ({ partition, offset }) => {
      const unfinished = unfinishedByPartition.get(partition) ?? new Set<number>();
      unfinishedByPartition.set(partition, unfinished.add(offset));
      observer.onBegun(group, `${topic}-${partition}`, offset, unfinished);
      if (random.below(10) === 0) await delay(clock, random.below(50));
      if (random.below(100) < failurePercent) throw new Error('the oven is cold');
      unfinished.delete(offset);
      observer.onFinished(group, `${topic}-${partition}`, offset);
    });
    note(() => `leaves ${topic}`);
  }
}
