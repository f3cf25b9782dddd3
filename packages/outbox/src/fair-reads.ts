import type { Clock } from '@streambus/runtime';
import { toChains } from './chains.ts';
import type { Database } from './database.ts';
import { jobKeyOf, orderingKey, type Row, toBase64 } from './rows.ts';
import { type OutboxTable, type ReadRow, tenantOf } from './table.ts';

interface Limits {
  readonly maxBatchRows: number;
  readonly maxBatchBytes: number;
  readonly databaseTimeoutMs: number;
}

/**
 * The table has no index of tenants, so a read scans the backlog. That takes at most a quarter of the relay's time, so
 * the time to drain a backlog stays linear in its size.
 */
const backoffPerCost = 3;
const maxScannedRows = 1_000_000;
/** Far less than PostgreSQL scans, so that a read ends well within its timeout. */
const scannedRowsPerMs = 50;
const maxSkippedTenants = 10_000;

/**
 * Reads past the backlog of a key, so that tenants take turns. A tenant is a key of a topic or queue, or all its rows
 * without one. Each read skips the tenants that have had a full batch, until one finds no further backlog:
 *
 * ```text
 * table     a a a a a a b b b b c
 * batches   a a | b b | a a | c | a a | b b
 * ```
 */
export class FairReads {
  readonly #table: OutboxTable;
  readonly #limits: Limits;
  readonly #clock: Clock;
  readonly #served = new Set<string>();
  #dueMs = Number.NEGATIVE_INFINITY;

  constructor(table: OutboxTable, limits: Limits, clock: Clock) {
    this.#table = table;
    this.#limits = limits;
    this.#clock = clock;
  }

  /** @param oldest - the batch at the beginning of the table */
  isDue(oldest: readonly ReadRow[]): boolean {
    // Batches of one row keep the order of the whole table, on which an application may rely.
    if (this.#limits.maxBatchRows === 1) return false;
    if (!this.#isFull(oldest) || this.#clock.monotonicMs() < this.#dueMs) return false;
    return oldest.some((row) => jobKeyOf(row) !== undefined) || isMostlyOneKey(oldest);
  }

  /** @returns rows of other tenants, which may be sent whatever becomes of `oldest` */
  async readPast(database: Database, oldest: readonly Row[], skippedTopics: string[]): Promise<ReadRow[]> {
    const startedMs = this.#clock.monotonicMs();
    try {
      return await this.#withoutOvertakers(database, await this.#read(database, oldest, skippedTopics));
    } finally {
      const nowMs = this.#clock.monotonicMs();
      this.#dueMs = nowMs + backoffPerCost * (nowMs - startedMs);
    }
  }

  async #read(database: Database, oldest: readonly Row[], skippedTopics: string[]): Promise<ReadRow[]> {
    const { maxBatchRows, maxBatchBytes, databaseTimeoutMs } = this.#limits;
    for (const row of oldest) this.#served.add(tenantOf(row));
    const scannedRows = Math.min(maxScannedRows, databaseTimeoutMs * scannedRowsPerMs);
    const lastPosition = String(BigInt(oldest.at(-1)?.position ?? 0) + BigInt(scannedRows));
    const scan = { skippedTenants: [...this.#served], lastPosition };
    const rows = await this.#table.read(database, maxBatchRows, maxBatchBytes, skippedTopics, [], scan);
    for (const row of rows) this.#served.add(tenantOf(row));
    if (!this.#isFull(rows) || this.#served.size > maxSkippedTenants) this.#served.clear();
    return rows;
  }

  /** A job must not overtake a skipped one with its id, and the rest of its chain must not overtake that job. */
  async #withoutOvertakers(database: Database, rows: ReadRow[]): Promise<ReadRow[]> {
    // No earlier row can have the id that a job has from its own row.
    const named = rows.filter(({ id, key }) => key !== null && key !== toBase64('the id', id));
    if (named.length === 0) return rows;
    const contested = new Set((await this.#table.withKeyOfOtherRow(database, named, rows)).map(orderingKey));
    if (contested.size === 0) return rows;
    const chains = toChains(rows).filter((chain) => chain.some((row) => contested.has(orderingKey(row))));
    const waiting = new Set(chains.flat());
    return rows.filter((row) => !waiting.has(row));
  }

  #isFull(rows: readonly ReadRow[]): boolean {
    const { maxBatchRows, maxBatchBytes } = this.#limits;
    return rows.length === maxBatchRows || Number(rows.at(-1)?.batchBytes) >= maxBatchBytes;
  }
}

/** Most records have a key, and a backlog that is spread over many is not worth a scan. */
function isMostlyOneKey(rows: readonly Row[]): boolean {
  const byKey = Map.groupBy(rows, ({ key }) => key);
  byKey.delete(null);
  return [...byKey.values()].some(({ length }) => length > Math.max(1, rows.length / 2));
}
