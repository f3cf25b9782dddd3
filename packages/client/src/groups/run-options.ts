import { checkOptions, type OptionRule } from '../reading/read-options.ts';
import type { ReceivedRecord } from '../reading/received-record.ts';
import { checkTopicName } from '../topics/topic.ts';
import { type GroupReadOptions, groupRules } from './group-options.ts';

/** Options of `run`. */
export interface RunOptions extends GroupReadOptions {
  /**
   * The number of records processed concurrently. Records with the same key run sequentially and in order. Default 1.
   */
  readonly concurrency?: number;
  /** The initial backoff after a handler threw, in milliseconds. It doubles up to 5 minutes. Default 1000. */
  readonly retryDelayMs?: number;
  /**
   * The topic for records whose handler threw `maxAttempts` times. Default: none, so a record is retried until it
   * succeeds, and later records with its key wait.
   */
  readonly deadLetterTopic?: string;
  /** Only with `deadLetterTopic`. Default 5. */
  readonly maxAttempts?: number;
  /** Receives the errors of handlers. Default: they are emitted as process warnings, which Node.js prints. */
  readonly onError?: (error: unknown, record: ReceivedRecord<unknown, unknown>) => void;
}

/** The context that a handler receives with the record. */
export interface Attempt {
  /** The attempt number, from 1. It restarts when another member takes over the partition. */
  readonly attempt: number;
  /** Whether another member may have the record by now, because this one has taken too long. */
  readonly isLost: boolean;
}

const integerFrom1: OptionRule = {
  allowed: 'an integer from 1',
  isAllowed: (value) => Number.isSafeInteger(value) && (value as number) >= 1,
};

const runRules: { readonly [Name in keyof RunOptions]-?: OptionRule } = {
  ...groupRules,
  concurrency: integerFrom1,
  retryDelayMs: {
    allowed: 'a number of milliseconds from 0',
    isAllowed: (value) => typeof value === 'number' && value >= 0 && Number.isFinite(value),
  },
  deadLetterTopic: { allowed: 'the name of a topic', isAllowed: (value) => checkTopicName(value) !== '' },
  maxAttempts: integerFrom1,
  onError: { allowed: 'a function', isAllowed: (value) => typeof value === 'function' },
};

/** @throws ClientError `CLIENT_INVALID` that names every problem */
export function checkRunOptions(options: RunOptions): void {
  checkOptions('run', options, runRules, ['group']);
}
