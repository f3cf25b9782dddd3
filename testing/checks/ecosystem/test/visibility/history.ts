import { createSeededRandom } from '@streambus/runtime/testing';

export const partitions: readonly number[] = [0, 1];

export type Step =
  | { readonly kind: 'plain'; readonly partition: number; readonly values: readonly string[] }
  | {
      readonly kind: 'write';
      readonly producer: number;
      readonly partition: number;
      readonly values: readonly string[];
    }
  /** Adds a partition to the transaction without writing to it. */
  | { readonly kind: 'add'; readonly producer: number; readonly partition: number }
  | {
      readonly kind: 'end';
      readonly producer: number;
      readonly partitions: readonly number[];
      readonly committed: boolean;
    }
  /** Writes the producer's last marker in the partition again. */
  | { readonly kind: 'repeat'; readonly producer: number; readonly partition: number; readonly committed: boolean };

/** What some transactional producers and a plain one do with one topic. */
export interface History {
  readonly seed: number;
  /** The transaction version of each producer. */
  readonly versions: readonly (0 | 2)[];
  readonly steps: readonly Step[];
}

/** Generates a history. With an odd seed, transactions may stay open at its end. */
export function generateHistory(seed: number): History {
  const random = createSeededRandom(seed);
  const versions = Array.from({ length: 2 + random.below(3) }, (_, at) => (at === 0 || random.below(2) === 0 ? 0 : 2));
  const producers = versions.map(() => ({ open: new Set<number>(), lastMarkers: new Map<number, boolean>() }));
  const steps: Step[] = [];
  const end = (producer: number): void => {
    const { open, lastMarkers } = producers[producer] as (typeof producers)[number];
    if (open.size === 0) return;
    const committed = random.below(2) === 0;
    steps.push({ kind: 'end', producer, partitions: [...open], committed });
    for (const partition of open) lastMarkers.set(partition, committed);
    open.clear();
  };
  for (let left = 30 + random.below(30); left > 0; left--) {
    const [producer, partition, choice] = [
      random.below(versions.length),
      random.below(partitions.length),
      random.below(20),
    ];
    const { open, lastMarkers } = producers[producer] as (typeof producers)[number];
    const values = Array.from({ length: 1 + random.below(3) }, (_, at) => `s${steps.length}r${at}`);
    const committed = lastMarkers.get(partition);
    if (choice < 2) steps.push({ kind: 'plain', partition, values });
    else if (choice < 8) end(producer);
    else if (choice < 12 && open.size === 0 && committed !== undefined)
      steps.push({ kind: 'repeat', producer, partition, committed });
    else {
      // With version 2, only a write adds a partition.
      const isEmpty = choice >= 17 && versions[producer] === 0;
      steps.push(isEmpty ? { kind: 'add', producer, partition } : { kind: 'write', producer, partition, values });
      open.add(partition);
    }
  }
  if (seed % 2 === 0) for (const producer of versions.keys()) end(producer);
  return { seed, versions, steps };
}
