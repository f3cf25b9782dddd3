import { deadLetterPrefix } from '../admin/operations/dead-letters.ts';
import type { Cluster } from '../cluster.ts';
import { isTopicMissing } from '../support/errors/client-error.ts';
import type { AnyRecord, DeadLetter } from './dead-letter.ts';

type Letter = DeadLetter<AnyRecord>;

/** Reading past this many records costs about as much as starting another read. */
const maxGap = 2000;

/**
 * Whether the record at a dead letter's source offset is the one that failed, and not one of a recreated or imported
 * topic. Undefined if the dead letter has nothing to tell by.
 */
export function isOriginal({ record }: Letter, found: AnyRecord): boolean | undefined {
  const hasKey = record.header(`${deadLetterPrefix}omitted`) === 'value';
  if (hasKey && record.encoded.key?.toString('hex') !== found.encoded.key?.toString('hex')) return false;
  const timestamp = record.header(`${deadLetterPrefix}timestamp`);
  return timestamp === undefined ? undefined : timestamp === String(found.timestamp);
}

/** Reads the records at the source offsets of these dead letters. Those that are gone have no entry. */
export async function findOriginals(
  cluster: Cluster,
  topic: string,
  letters: readonly Letter[],
): Promise<ReadonlyMap<Letter, AnyRecord>> {
  const originals = new Map<Letter, AnyRecord>();
  try {
    const ends = letters.length === 0 ? [] : await cluster.admin.offsets(topic, 'end');
    for (const { partition } of ends) {
      const own = letters.filter(({ source }) => source?.partition === partition);
      const found = await readOffsets(cluster, topic, partition, new Set(own.map(offsetOf)));
      for (const letter of own) {
        const original = found.get(offsetOf(letter));
        if (original !== undefined) originals.set(letter, original);
      }
    }
  } catch (thrown) {
    if (!isTopicMissing(thrown)) throw thrown;
  }
  return originals;
}

const offsetOf = ({ source }: Letter): number => source?.offset ?? -1;

async function readOffsets(
  cluster: Cluster,
  topic: string,
  partition: number,
  offsets: ReadonlySet<number>,
): Promise<ReadonlyMap<number, AnyRecord>> {
  const found = new Map<number, AnyRecord>();
  const pending = [...offsets].sort((one, other) => other - one);
  for (let start = pending.at(-1); start !== undefined; start = pending.at(-1)) {
    const options = { partitions: [partition], from: { [partition]: start }, maxAheadBytes: 1024 * 1024 };
    let isAtEnd = true;
    for await (const record of cluster.read(topic, { ...options, until: 'end', onMissing() {} })) {
      if (offsets.has(record.offset)) found.set(record.offset, record);
      while ((pending.at(-1) ?? Infinity) <= record.offset) pending.pop();
      isAtEnd = (pending.at(-1) ?? Infinity) - record.offset <= maxGap;
      if (!isAtEnd) break;
    }
    if (isAtEnd) break;
  }
  return found;
}
