import type { KafkaClient, KnownPartition } from '../kafka/kafka-client.ts';
import type { KafkaObserver } from '../kafka/kafka-observer.ts';
import { OffsetCommitter } from '../kafka/offset-committer.ts';
import { Reader } from '../kafka/reader.ts';

/** What an auditor is made with. */
export interface AuditorParts {
  readonly client: KafkaClient;
  readonly name: string;
  readonly observer: KafkaObserver;
  readonly note: (text: () => string) => void;
  /** Groups whose committed offsets are read back. */
  readonly groups: readonly string[];
}

/** Reads everything as `read_committed` consumers do, from every replica, and all committed offsets. */
export class Auditor {
  readonly #parts: AuditorParts;
  readonly #reader: Reader;

  constructor(parts: AuditorParts) {
    this.#parts = parts;
    this.#reader = new Reader({ ...parts, isolation: 'committed', isStopped: () => true });
  }

  /** Resolves when everything was read. */
  async run(): Promise<void> {
    const { client, groups } = this.#parts;
    for (const target of client.partitions) {
      for (const broker of target.isr) await this.#read(target, broker);
      for (const group of groups) await this.#askFor(target, group);
    }
  }

  async #read(target: KnownPartition, broker: number): Promise<void> {
    for (let position = 0; ;) {
      const fetched = await this.#reader.fetchFrom(target, position, broker);
      if (fetched === undefined) await this.#tryAgain();
      else if (fetched.endOffset === position) return;
      else position = fetched.endOffset;
    }
  }

  async #askFor(target: KnownPartition, name: string): Promise<void> {
    const offsets = new OffsetCommitter({ ...this.#parts, name });
    while ((await offsets.fetchStable(target)) === undefined) await this.#tryAgain();
  }

  /** Preferred leaders may still get their partitions back. */
  async #tryAgain(): Promise<void> {
    await this.#parts.client.backOff();
    await this.#parts.client.refresh();
  }
}
