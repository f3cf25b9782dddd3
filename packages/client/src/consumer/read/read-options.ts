import type { TopicPartition } from '../../records/topic-partition.ts';
import { acceptOptions, type OptionRule, signalRule } from '../../support/options/option-rules.ts';
import { edges, type MissingRecords, type StartAt } from '../fetch/core/partition-fetch.ts';

/**
 * The start position: the oldest record, the end, the first record at or after a time, or an offset per partition.
 * Partitions without an offset start at the oldest record.
 */
export type ReadFrom = 'beginning' | 'end' | Date | Readonly<Record<number, number>>;

/** Records of a partition that cannot be read any more. */
export interface MissingPart extends TopicPartition, MissingRecords {}

/** Options of all readers. */
export interface ReadLimits {
  /**
   * Called when records are missing that should have been read, for example because retention deleted them. Reading
   * continues after them. Default: it fails with `CLIENT_RECORDS_MISSING`.
   */
  readonly onMissing?: ((missing: MissingPart) => void) | undefined;
  /** Also read records of transactions that are not committed yet, or aborted. Default false. */
  readonly uncommitted?: boolean | undefined;
  /** Verifies the checksum of each batch, and fails with `CLIENT_CORRUPT` at a wrong one. Default true. */
  readonly checkCrcs?: boolean | undefined;
  /** The limit on the total size of prefetched records, in bytes. Default 64 MiB. */
  readonly maxAheadBytes?: number | undefined;
  /** The rack of this client (`broker.rack`), to read from the closest replica. Default: read from leaders. */
  readonly rack?: string | undefined;
  /** Ends the reading when it is aborted, as `close` does. */
  readonly signal?: AbortSignal | undefined;
}

/** Options of `read` without a group. */
export interface ReadOptions extends ReadLimits {
  /** Default `beginning`. */
  readonly from?: ReadFrom | undefined;
  /**
   * Stops at the current end of the topic. Without `uncommitted`, a partition ends at its first open transaction.
   * Default: wait for new records.
   */
  readonly until?: 'end' | undefined;
  /** Default: all partitions, including those that are added later. */
  readonly partitions?: readonly number[] | undefined;
  readonly group?: undefined;
}

export const defaultAheadBytes: number = 64 * 1024 * 1024;

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isOffsets = (value: object): boolean =>
  // The entries of a Map are not properties, so they would be ignored.
  (Array.isArray(value) || !(Symbol.iterator in value)) &&
  Object.entries(value).every(([partition, offset]) => /^\d+$/.test(partition) && isCount(offset));

export const limitRules: { readonly [Name in keyof ReadLimits]-?: OptionRule } = {
  onMissing: { allowed: 'a function', isAllowed: (value) => typeof value === 'function' },
  uncommitted: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  checkCrcs: { allowed: 'true or false', isAllowed: (value) => typeof value === 'boolean' },
  maxAheadBytes: {
    allowed: 'a number of bytes from 1024',
    isAllowed: (value) => isCount(value) && Number(value) >= 1024,
  },
  rack: { allowed: 'a string', isAllowed: (value) => typeof value === 'string' },
  signal: signalRule,
};

export const fromRule: OptionRule = {
  allowed: "'beginning', 'end', a valid Date, or offsets by partition such as { 0: 17 }",
  isAllowed: (value) =>
    value === 'beginning' ||
    value === 'end' ||
    (value instanceof Date
      ? !Number.isNaN(value.getTime())
      : typeof value === 'object' && value !== null && isOffsets(value)),
  copy(value) {
    if (value instanceof Date) return new Date(value);
    return typeof value === 'object' ? { ...value } : value;
  },
};

const readRules: { readonly [Name in Exclude<keyof ReadOptions, 'group'>]-?: OptionRule } = {
  ...limitRules,
  from: fromRule,
  until: { allowed: "'end'", isAllowed: (value) => value === 'end' },
  partitions: {
    allowed: 'an array of distinct integers from 0',
    isAllowed: (value) =>
      Array.isArray(value) && value.length > 0 && value.every(isCount) && new Set(value).size === value.length,
    copy: (value) => [...(value as readonly number[])],
  },
};

/** @returns a copy @throws ClientError `CLIENT_INVALID` that names every problem */
export function acceptReadOptions(options: ReadOptions): ReadOptions {
  return acceptOptions('read', options, readRules);
}

/** The start position in a partition. */
export function startAt(from: ReadFrom = 'beginning', partition: number): StartAt {
  if (typeof from === 'string') return { timestamp: edges[from] };
  // Negative timestamps have special meanings in ListOffsets.
  if (from instanceof Date) return { timestamp: from.getTime() < 0 ? edges.beginning : from.getTime() };
  const offset = (from as Readonly<Record<number, number>>)[partition];
  return offset === undefined ? { timestamp: edges.beginning } : { offset };
}
