import { crc32 } from 'node:zlib';
import { murmur2, partitionOfKey } from '@streambus/kafka';
import type { RecordContent } from './record.ts';

/** Further keys are not examined. */
const maxKeys = 1000;
const maxKeyBytes = 4096;
/** Fewer keys may well have been placed by hand. */
const minKeys = 3;

/** The default partitioners of Java and of librdkafka. */
const partitioners = [partitionOfKey, (key: Uint8Array, count: number): number => crc32(key) % count];

/** Infers from exported records whether their topic had fewer partitions, which an export does not say. */
export class KeyPlacement {
  readonly #keys = new Map<number, { readonly key: Uint8Array; readonly partition: number }>();
  #lastPartition = -1;

  add({ key, partition, origin }: RecordContent): void {
    if (partition === undefined || origin === undefined) return;
    this.#lastPartition = Math.max(this.#lastPartition, partition);
    if (key === null || key.length === 0 || key.length > maxKeyBytes || this.#keys.size >= maxKeys) return;
    this.#keys.set(murmur2(key), { key: new Uint8Array(key), partition });
  }

  /** @returns how many partitions the records use, if a topic with `count` of them has more and places the keys elsewhere */
  findSmallerCount(count: number): number | undefined {
    const [keys, used] = [[...this.#keys.values()], this.#lastPartition + 1];
    if (keys.length < minKeys || used >= count) return undefined;
    const fits = partitioners.some((place) => keys.every(({ key, partition }) => place(key, count) === partition));
    return fits ? undefined : used;
  }
}
