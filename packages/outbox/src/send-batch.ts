import type { AddOptions, OpenTelemetryApi } from '@streambus/client';
import { ClientError, type OutgoingRecord } from '@streambus/client/parts';
import { reportIfProgrammingError, toError, untilAborted } from '@streambus/runtime';
import { toJob } from './jobs.ts';
import { orderingKey, partitionOf, type Row, toRecord } from './rows.ts';
import { inTraceOf } from './traces.ts';

/** The result of `connect()` of `@streambus/client`. */
export interface RelayCluster {
  send(topic: string, record: OutgoingRecord, options: { readonly signal: AbortSignal }): Promise<unknown>;
  queue(name: string): { add(data: unknown, options: AddOptions): Promise<unknown> };
}

export interface BatchResult {
  readonly acknowledged: Row[];
  /** Rows that the cluster will never accept as they are. */
  readonly refused: Map<Row, ClientError>;
  /** The first other error of each topic. Its remaining rows must be sent again. */
  readonly errors: Map<string, Error>;
}

export interface BatchContext {
  /** Asked before each row. */
  readonly mayContinue: () => boolean;
  /** Rows in flight are abandoned. */
  readonly abort: AbortSignal;
  readonly openTelemetry?: OpenTelemetryApi | undefined;
}

/**
 * Sends rows. Different keys are sent concurrently, and a row only after the previous one of its key is acknowledged or
 * refused: the client may deliver a record although an earlier one has timed out.
 */
export async function sendBatch(
  cluster: RelayCluster,
  rows: readonly Row[],
  { mayContinue, abort, openTelemetry }: BatchContext,
): Promise<BatchResult> {
  const result: BatchResult = { acknowledged: [], refused: new Map(), errors: new Map() };
  const maySend = (row: Row): boolean => mayContinue() && !abort.aborted && !result.errors.has(row.topic);

  /** Removes the row from its chain once it is acknowledged. @returns the error if it was refused */
  async function send(row: Row, chain: Row[], isAlone: boolean): Promise<ClientError | undefined> {
    try {
      await inTraceOf(openTelemetry, row, () => sendRow(cluster, row, abort));
      result.acknowledged.push(row);
      chain.shift();
    } catch (thrown) {
      if (isRefusal(thrown, row) || (!isAlone && mayFitAlone(thrown))) return thrown;
      reportIfProgrammingError(thrown);
      if (!result.errors.has(row.topic)) result.errors.set(row.topic, toError(thrown));
    }
    return undefined;
  }

  const chains = [...Map.groupBy(rows, orderingKey).values()];
  await Promise.all(
    chains.map(async (chain) => {
      for (const row of [...chain]) if (!maySend(row) || (await send(row, chain, false)) !== undefined) return;
    }),
  );
  // A broker may refuse a whole record batch for one invalid record, so only a row that is refused alone is set aside.
  for (const chain of chains) {
    const [row] = chain;
    if (row === undefined || !maySend(row)) continue;
    const refusal = await send(row, chain, true);
    if (refusal !== undefined) result.refused.set(row, refusal);
  }
  return result;
}

function sendRow(cluster: RelayCluster, row: Row, signal: AbortSignal): Promise<unknown> {
  const job = toJob(row);
  if (job === undefined) return cluster.send(row.topic, toRecord(row), { signal });
  return untilAborted(cluster.queue(row.topic).add(job.data, job.options), signal);
}

/** A queue may have refused the row because of the other rows in its record batch. */
function mayFitAlone(thrown: unknown): thrown is ClientError {
  return thrown instanceof ClientError && thrown.kafkaError === 'POLICY_VIOLATION';
}

/** Whether the error concerns the record itself, and not the state of its topic or of the cluster. */
function isRefusal(thrown: unknown, row: Row): thrown is ClientError {
  if (!(thrown instanceof ClientError) || thrown.outcome !== 'rejected') return false;
  switch (thrown.code) {
    case 'CLIENT_INVALID':
    case 'CLIENT_SCHEMA':
    case 'CLIENT_TOO_LARGE':
      return true;
    case 'CLIENT_REFUSED':
      return thrown.kafkaError === 'INVALID_RECORD' || thrown.kafkaError === 'INVALID_TIMESTAMP';
    case 'CLIENT_TOPIC_MISSING':
      // The code also stands for a missing partition, which must not block the rest of the topic.
      return partitionOf(row) !== undefined;
    default:
      return false;
  }
}
