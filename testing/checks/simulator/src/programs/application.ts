import type { ClientError, Cluster } from '@streambus/client';
import { delay } from '@streambus/runtime';
import type { KnownPartition } from '../kafka/kafka-client.ts';
import type { ProducerSession, SentBatch } from '../kafka/kafka-observer.ts';
import { isCompacted, keyOf } from '../records/keyed-records.ts';
import { connectProgram, type ProgramParts } from './client-program.ts';

/** Dependencies of an {@link Application}. */
export interface ApplicationParts extends ProgramParts {
  /** How long its records may take. Those that take longer are reported as failed. */
  readonly timeoutMs: number;
}

interface Session extends ProducerSession {
  next: number;
}

const maxRounds = 10;

/** A program that sends records with `@streambus/client`, and believes what that says of each. */
export class Application {
  readonly #parts: ApplicationParts;
  readonly #cluster: Cluster;
  readonly #sessions = new Map<string, Session>();
  #sessionCount = 0;

  constructor(parts: ApplicationParts) {
    this.#parts = parts;
    this.#cluster = connectProgram(parts, { timeoutMs: parts.timeoutMs, maxBatchBytes: 4096 });
  }

  /** Resolves when it was stopped and every record has its response. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random, clock } = client.parts.process;
    const responses = new Set<Promise<void>>();
    while (!isStopped()) {
      await delay(clock, random.below(client.parts.traits.thinkMs) + 1);
      if (client.partitions.length === 0 || random.below(20) === 0) await client.refresh();
      for (let left = random.below(maxRounds); left > 0; left--) {
        const target = client.partitions[random.below(Math.max(1, client.partitions.length))];
        if (target === undefined) break;
        const response = this.#send(target).finally(() => responses.delete(response));
        responses.add(response);
      }
      // Sometimes further records follow before the earlier ones are there.
      if (random.below(3) > 0) await Promise.all(responses);
    }
    await Promise.all(responses);
    await this.#cluster.close();
  }

  async #send({ topic, partition }: KnownPartition): Promise<void> {
    const { client, observer, note, isAbandoned } = this.#parts;
    const { random } = client.parts.process;
    const label = `${topic}-${partition}`;
    const session = this.#sessionOf(label);
    const number = session.next++;
    const value = `${session.name}:${number}:`.padEnd(random.below(client.parts.traits.maxValueBytes), '.');
    const batch: SentBatch = { partition: label, producer: session, firstNumber: number, values: [value] };
    observer.onProduce(batch);
    const key = isCompacted(topic) ? keyOf(value) : null;
    try {
      const { offset } = await this.#cluster.send(topic, { key, value, partition });
      note(() => `${value} is at ${offset} of ${label}`);
      observer.onAcknowledged(batch, { broker: 0, baseOffset: offset < 0 ? undefined : offset });
    } catch (thrown) {
      const { code, outcome, message } = thrown as ClientError;
      note(() => `${value} is ${outcome}: ${code}: ${message}`);
      if (outcome === 'rejected') observer.onRefused(batch);
      if (outcome === undefined || (this.#parts.timeoutMs === Number.POSITIVE_INFINITY && !isAbandoned(label)))
        throw thrown;
    }
  }

  #sessionOf(partition: string): Session {
    const known = this.#sessions.get(partition);
    if (known !== undefined) return known;
    const name = `${this.#parts.name}.${++this.#sessionCount}`;
    const mayLack = this.#parts.timeoutMs < Number.POSITIVE_INFINITY;
    const session: Session = { name, isIdempotent: true, acks: 'all', mayLack, next: 0 };
    this.#sessions.set(partition, session);
    return session;
  }
}
