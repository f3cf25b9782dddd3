import type { RecordInput } from '@streambus/kafka';
import { copyBytes } from '../records/outgoing-record.ts';
import type { ChoosePartition } from '../records/topics/topic.ts';
import type { BatchCodec } from './compress.ts';
import { recordOverheadBytes } from './core/batch.ts';
import type { Receipt } from './receipt.ts';

/**
 * A record whose topic or partition is not known yet. It must not retain an object literal from `send`: V8 would
 * conclude that such literals are long-lived and pretenure all later ones in the old generation, where dead objects
 * keep their promises alive. That costs a third more CPU time per record.
 */
export class EarlyRecord {
  readonly input: RecordInput;
  readonly partition: number | undefined;
  readonly choosePartition: ChoosePartition | undefined;
  readonly receipt: Receipt;
  readonly codec: BatchCodec | undefined;
  readonly bytes: number;

  constructor(
    input: RecordInput,
    partition: number | undefined,
    choosePartition: ChoosePartition | undefined,
    receipt: Receipt,
    codec: BatchCodec | undefined,
  ) {
    // The caller may reuse its bytes once `send` has returned.
    const headers = input.headers?.map(({ key, value }) => ({ key, value: copyBytes(value) }));
    this.input = {
      ...input,
      key: copyBytes(input.key ?? null),
      value: copyBytes(input.value ?? null),
      ...(headers && { headers }),
    };
    this.partition = partition;
    this.choosePartition = choosePartition;
    this.receipt = receipt;
    this.codec = codec;
    this.bytes = (input.key?.length ?? 0) + (input.value?.length ?? 0) + recordOverheadBytes;
  }
}

/** Records that wait for metadata, grouped by the topic or partition that they need. Each group keeps its order. */
export class EarlyRecords {
  readonly #groups = new Map<string, EarlyRecord[]>();
  #bytes = 0;

  /** The number of groups. */
  get size(): number {
    return this.#groups.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  has(name: string): boolean {
    return this.#groups.has(name);
  }

  /** @returns for the first record of a group, a function that removes and returns what is left of that group */
  add(name: string, record: EarlyRecord): (() => readonly EarlyRecord[]) | undefined {
    this.#bytes += record.bytes;
    const known = this.#groups.get(name);
    if (known !== undefined) {
      known.push(record);
      return undefined;
    }
    const group = [record];
    this.#groups.set(name, group);
    return () => (this.#groups.get(name) === group ? this.#take(name) : []);
  }

  /** @returns whether the record was here */
  withdraw(receipt: Receipt): boolean {
    for (const [name, group] of this.#groups) {
      const index = group.findIndex((record) => record.receipt === receipt);
      if (index < 0) continue;
      this.#bytes -= group.splice(index, 1)[0]?.bytes ?? 0;
      if (group.length === 0) this.#groups.delete(name);
      return true;
    }
    return false;
  }

  takeAll(): readonly EarlyRecord[] {
    return [...this.#groups.keys()].flatMap((name) => this.#take(name));
  }

  #take(name: string): readonly EarlyRecord[] {
    const group = this.#groups.get(name) ?? [];
    this.#groups.delete(name);
    for (const { bytes } of group) this.#bytes -= bytes;
    return group;
  }
}
