import { showValue } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { AddOptions } from '../../records/job-options.ts';
import type { OutgoingRecord, SentRecord } from '../../records/outgoing-record.ts';
import { invalid } from '../../support/errors/client-error.ts';

/** What a queue knows of the transaction that adds a job. */
export interface TransactionScope {
  /** Identifies the transaction's callback to `isCalledByWork`. */
  readonly producer: object;
  /** Whether that callback still runs, so that no commit has begun. */
  readonly isOpen: boolean;
}

export interface PreparedJob {
  readonly topic: string;
  /** Resolves once the data is checked and the queue exists. */
  readonly record: Promise<OutgoingRecord>;
  /** Turns the outcome of sending the record into that of `add`. */
  confirm(sent: Promise<SentRecord>, transaction: TransactionScope): Promise<{ readonly id: string }>;
}

/** @param link - that of the transaction @throws ClientError */
type PrepareJob = (link: ClusterLink, data: unknown, options: AddOptions | undefined, extra: unknown) => PreparedJob;

/** By queue object, so that those have no method that applications must not call. */
const preparers = new WeakMap<object, PrepareJob>();

export function registerQueue(queue: object, prepare: PrepareJob): void {
  preparers.set(queue, prepare);
}

/** @throws ClientError `CLIENT_INVALID` */
export function preparerOf(queue: object): PrepareJob {
  const prepare = preparers.get(queue);
  if (prepare !== undefined) return prepare;
  throw invalid(`the queue of a transaction's add is ${showValue(queue)}; it must be a result of cluster.queue`);
}
