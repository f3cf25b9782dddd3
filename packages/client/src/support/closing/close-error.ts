import { nameSome } from '@streambus/runtime';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../errors/client-error.ts';

/** A partition that a group reads. */
export interface GroupPartition extends TopicPartition {
  readonly group: string;
}

/** The work that `close` did not finish. */
export interface Abandoned {
  /** Partitions with records that a handler or a loop was still processing. These records are redelivered. */
  readonly unfinished: readonly GroupPartition[];
  /** Partitions with records that were processed, but not committed. These records may be redelivered. */
  readonly uncommitted: readonly GroupPartition[];
  /** The number of records that were still pending at the deadline. Their `send` is rejected. */
  readonly unsent: number;
  /** The ids of transactions that had not ended. The cluster aborts them, unless their commit had reached it. */
  readonly transactions: readonly string[];
}

/** The `CLIENT_TIMEOUT` with which `close` rejects. The client or consumer is closed all the same. */
export class CloseError extends ClientError {
  static override readonly classId: string = '@streambus/client/CloseError';
  readonly abandoned: Abandoned;

  constructor(abandoned: Abandoned) {
    super('CLIENT_TIMEOUT', `close abandoned ${describe(abandoned).join('; ')}`, { outcome: 'unknown' });
    this.abandoned = abandoned;
  }
}

/** @returns undefined if nothing was abandoned */
export function toCloseError(parts: readonly Partial<Abandoned>[]): CloseError | undefined {
  const abandoned: Abandoned = {
    unfinished: parts.flatMap(({ unfinished = [] }) => unfinished),
    uncommitted: parts.flatMap(({ uncommitted = [] }) => uncommitted),
    unsent: parts.reduce((sum, { unsent = 0 }) => sum + unsent, 0),
    transactions: parts.flatMap(({ transactions = [] }) => transactions),
  };
  return describe(abandoned).length === 0 ? undefined : new CloseError(abandoned);
}

function describe({ unfinished, uncommitted, unsent, transactions }: Abandoned): string[] {
  const parts: string[] = [];
  if (unfinished.length > 0) parts.push(`running handlers of ${nameSome(unfinished.map(nameOf))}`);
  if (uncommitted.length > 0) parts.push(`uncommitted records of ${nameSome(uncommitted.map(nameOf))}`);
  if (unsent > 0) parts.push(`${unsent} unsent ${unsent === 1 ? 'record' : 'records'}`);
  if (transactions.length > 0) parts.push(`the transaction of ${nameSome(transactions)}`);
  return parts;
}

function nameOf({ group, topic, partition }: GroupPartition): string {
  return `${topic}[${partition}] in the group ${group}`;
}
