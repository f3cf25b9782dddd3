/**
 * The rules for dead letters that the client and the console share.
 *
 * Receipts say which dead letters are resolved. A filter selects any of them, which a committed offset cannot express,
 * and markers among the dead letters would reach their other readers. So a topic of its own has records such as
 * `{"replayed":["0-17@1774944000000"]}`. A dismissal only adds `"dismissed":true`, so that version 0.3.0, which ignores
 * that field, does not replay those dead letters either.
 */
import { jobHeaders } from '@streambus/kafka';
import { isObject } from '@streambus/runtime';
import { deduplicateHeader } from '../../records/deduplicate-header.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { kafkaErrorOf } from './results.ts';

export { receiptTopicOf } from '../../records/topics/receipt-topic.ts';

export type Resolution = 'replayed' | 'dismissed';

/** The timestamp tells a dead letter from one that has its offset in a recreated or restored topic. */
export interface LetterPosition {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
}

/** The headers of KIP-1191 begin with this. */
export const deadLetterPrefix = '__dlq.errors.';

/** A broker would delay the record again, or drop it as a duplicate of the one that failed. */
const deliveryHeaders: readonly string[] = [
  jobHeaders.delayMs,
  jobHeaders.addId,
  deduplicateHeader,
  `${deduplicateHeader}-ms`,
];

export function isReplayedHeader(name: string): boolean {
  return !name.startsWith(deadLetterPrefix) && !deliveryHeaders.includes(name);
}

/** Writers split more dead letters into several receipts. */
export const maxReceiptLetters = 500;
/** A larger record is refused unparsed, because the console reads receipts in a broker's event loop. */
const maxReceiptBytes = 1024 * 1024;

const nameOf = ({ partition, offset, timestamp }: LetterPosition): string => `${partition}-${offset}@${timestamp}`;
const timestampOf = (name: unknown): number =>
  typeof name === 'string' ? Number(name.slice(name.indexOf('@') + 1)) : Number.NaN;

export function encodeReceipt(letters: readonly LetterPosition[], resolution: Resolution): string {
  return JSON.stringify({ replayed: letters.map(nameOf), ...(resolution === 'dismissed' && { dismissed: true }) });
}

/** What the receipts of one topic say. A dead letter that was both replayed and dismissed counts as replayed. */
export class Resolutions {
  readonly #byName = new Map<unknown, Resolution>();
  readonly #topic: string;
  readonly #wanted: ReadonlySet<unknown> | undefined;

  /** @param wanted - the only dead letters to remember. Default: all */
  constructor(receiptTopic: string, wanted?: readonly LetterPosition[]) {
    this.#topic = receiptTopic;
    this.#wanted = wanted && new Set(wanted.map(nameOf));
  }

  of(letter: LetterPosition): Resolution | undefined {
    return this.#byName.size === 0 ? undefined : this.#byName.get(nameOf(letter));
  }

  /**
   * @returns the timestamps of all dead letters that the receipt names
   * @throws ClientError `CLIENT_SCHEMA` if the record is not a receipt
   */
  add(value: Buffer | null, offset: number): readonly number[] {
    const [names, resolution] = this.#parse(value, offset);
    for (const name of names)
      if (this.#wanted?.has(name) !== false && this.#byName.get(name) !== 'replayed')
        this.#byName.set(name, resolution);
    return names.map(timestampOf);
  }

  #parse(value: Buffer | null, offset: number): readonly [names: readonly unknown[], Resolution] {
    let cause: unknown;
    try {
      const receipt: unknown = value !== null && value.length <= maxReceiptBytes && JSON.parse(String(value));
      if (isObject(receipt) && 'replayed' in receipt && Array.isArray(receipt.replayed))
        return [receipt.replayed, 'dismissed' in receipt && receipt.dismissed === true ? 'dismissed' : 'replayed'];
    } catch (thrown) {
      cause = thrown;
    }
    const message = `${this.#topic} lists the replayed dead letters, but its record at offset ${offset} is no such list`;
    throw new ClientError('CLIENT_SCHEMA', message, { cause });
  }
}

interface ReceiptTopicOptions {
  readonly partitions: number;
  readonly replicas?: number;
  readonly config: Readonly<Record<string, string>>;
}

/**
 * Gives the receipts as many replicas as their dead letters have, or as many as the cluster accepts now. In place of a
 * single replica they get the cluster's default.
 *
 * @param partitions - of the dead-letter topic
 */
export async function createReceiptTopic(
  partitions: readonly { readonly replicas: readonly number[] }[],
  create: (options: ReceiptTopicOptions) => Promise<void>,
): Promise<void> {
  const options = {
    partitions: 1,
    config: { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1' },
  };
  // A partition that is being moved lists both its old and its new replicas.
  const [fewest = 1] = partitions.map(({ replicas }) => replicas.length).sort((one, other) => one - other);
  for (let replicas = fewest; replicas > 1; replicas--) {
    try {
      return await create({ ...options, replicas });
    } catch (thrown) {
      const error = kafkaErrorOf(thrown);
      if (error !== 'INVALID_REPLICATION_FACTOR' && error !== 'POLICY_VIOLATION') throw thrown;
    }
  }
  await create(options);
}
