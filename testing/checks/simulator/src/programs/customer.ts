import type { Assign, Cluster, MissingPart, ReceivedRecord } from '@streambus/client';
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

/** Divides partitions in turns. With it, the members of a group assign the partitions themselves. */
const assign: Assign = (members, partitions) => {
  const ids = members.map(({ id }) => id).toSorted();
  return new Map(ids.map((id, at) => [id, partitions.filter((_, index) => index % ids.length === at)]));
};

/** Those that all customers belong to, for a while each. */
const groups = [{ group: 'customers' }, { group: 'assigning-customers', assign }] as const;
const maxStayMs = 15_000;

/** A program that reads with `@streambus/client`: whole topics, or its part of them as a member of a group. */
export class Customer {
  readonly #parts: ProgramParts;
  #cluster: Cluster | undefined;

  constructor(parts: ProgramParts) {
    this.#parts = parts;
  }

  /** Resolves when it was stopped, and has left. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random, clock } = client.parts.process;
    while (!isStopped()) {
      const topic = await drawTopic(client);
      this.#cluster ??= connectProgram(this.#parts);
      if (topic !== undefined) await this.#use(this.#cluster, topic);
      if (random.below(4) === 0) {
        await closeProgram(this.#cluster, this.#parts);
        this.#cluster = undefined;
      }
      await delay(clock, random.below(client.parts.traits.thinkMs) + 1);
    }
    await closeProgram(this.#cluster, this.#parts);
  }

  async #use(cluster: Cluster, topic: string): Promise<void> {
    const { client, note } = this.#parts;
    const isAlone = client.parts.process.random.below(3) === 0;
    await (isAlone ? this.#readAll(cluster, topic) : this.#takePart(cluster, topic)).catch((thrown) =>
      allowOutage(thrown, note),
    );
  }

  async #readAll(cluster: Cluster, topic: string): Promise<void> {
    const next = new Map<number, number>();
    let count = 0;
    for await (const record of cluster.read(topic, { until: 'end', uncommitted: true, ...this.#common })) {
      this.#see(record, next);
      count++;
    }
    this.#parts.note(() => `has read all ${count} records of ${topic}`);
  }

  /** Stays for a while, or until it is stopped, and works on each record for a moment. */
  async #takePart(cluster: Cluster, topic: string): Promise<void> {
    const { client, observer, note } = this.#parts;
    const { random, clock } = client.parts.process;
    const leaving = leaveWithin(maxStayMs, this.#parts);
    const next = new Map<number, number>();
    const chosen = groups[random.below(groups.length)] ?? groups[0];
    const { group } = chosen;
    note(() => `takes part in the work of ${group} on ${topic}`);
    const options = { ...chosen, uncommitted: true, signal: leaving.signal, maxAheadBytes: 4096, ...this.#common };
    for await (const record of cluster.read(topic, options)) {
      const { partition, offset } = record;
      // Another member may have had the partition meanwhile.
      if (next.get(partition) !== offset) next.delete(partition);
      this.#see(record, next);
      if (random.below(10) === 0) await delay(clock, random.below(50));
      if (!isCompacted(topic)) observer.onHandled(group, `${topic}-${partition}`, offset, offset + 1);
      if (random.below(200) === 0) break;
    }
    leaving.abort();
    note(() => `leaves the work of ${group} on ${topic}`);
  }

  get #common(): { readonly onMissing: (missing: MissingPart) => void } {
    return {
      onMissing: ({ topic, partition, reason, from, to }) => {
        if (this.#parts.isAbandoned(`${topic}-${partition}`)) return;
        throw new Error(`${this.#parts.name} misses ${from} to ${to} of ${topic}-${partition}, which were ${reason}`);
      },
    };
  }

  #see({ topic, partition, offset, key, value }: ReceivedRecord, next: Map<number, number>): void {
    const record = {
      offset,
      key: String(key ?? ''),
      value: String(value ?? ''),
      leaderEpoch: -1,
      transactionalProducer: undefined,
      marker: undefined,
    };
    this.#parts.observer.onRead({
      reader: this.#parts.name,
      partition: `${topic}-${partition}`,
      broker: 0,
      leaderEpoch: -1,
      // The client tells neither which replica it has asked nor how far that one was.
      isOfFollower: true,
      highWatermark: offset + 1,
      lastStableOffset: offset + 1,
      isolation: 'uncommitted',
      fromOffset: next.get(partition) ?? offset,
      records: [record],
      hidden: new Set(),
    });
    next.set(partition, offset + 1);
  }
}
