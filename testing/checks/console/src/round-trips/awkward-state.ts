import type { Random } from '@streambus/runtime';
import { partitionCount, type StoredRecord, type TopicContent } from './protocol.ts';

export const dayMs = 86_400_000;

/** Strings that shells, URLs, JSON, CSV or form fields treat specially. */
const oddTexts = [
  ...['a b', ' edge ', '-dash', '--json', 'a,b', 'a=b', 'a:b', 'a/b', '%41+&#?', '"quoted"', "it's", 'back\\slash'],
  ...['null', '007', '1.0', '=1+1', '<default>', 'Zoë', '日本語', '😀', '{"base64":"AA=="}', '9007199254740993'],
];
const controlTexts = ['', 'two\nlines', 'crlf\r\n', '\r', '\t', '\0', '\ufeffmark', '\u2028', '\x1a'];

export function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[random.below(items.length)] as Item;
}

/** A printable name. */
export function oddName(random: Random): string {
  return pick(random, oddTexts);
}

/** The UTF-8 bytes of a string, as {@link StoredRecord} has them. */
export function utf8(text: string): string {
  return Buffer.from(text).toString('latin1');
}

export function oddBytes(random: Random): string {
  if (random.below(4) === 0) return Buffer.from(random.bytes(1 + random.below(40))).toString('latin1');
  return utf8(pick(random, random.below(2) === 0 ? oddTexts : controlTexts));
}

function oddContent(random: Random): string | null {
  return random.below(5) === 0 ? null : oddBytes(random);
}

/** Its timestamp is up to 30 days old, and unrelated to its offset. */
export function awkwardRecord(random: Random): StoredRecord {
  const name = (): string => pick(random, ['same', 'same', oddName(random), pick(random, controlTexts)]);
  return {
    key: oddContent(random),
    value: oddContent(random),
    headers: Array.from({ length: random.below(4) }, () => [name(), oddContent(random)] as const),
    timestamp: Date.now() - random.below(30 * dayMs),
  };
}

/**
 * Keys are placed without regard to their hash, as by a client with another partitioner. Whatever the seed, each
 * partition has a key that is updated and then deleted, with empty, null and repeated headers.
 */
export function awkwardTopic(random: Random): TopicContent {
  return Array.from({ length: partitionCount }, () => {
    const some = (): StoredRecord[] => Array.from({ length: random.below(8) }, () => awkwardRecord(random));
    const headers = [['', 'unnamed'] as const, ['same', null] as const, ['same', ''] as const];
    const history = ['new', '', '\xff\0', null].map((value) => ({
      ...awkwardRecord(random),
      key: 'customer',
      value,
      headers,
    }));
    return history.flatMap((record) => [...some(), record]);
  });
}
