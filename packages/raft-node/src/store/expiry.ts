import { type Clock, delay, fallbackTo, nextTurn, toError } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import { runInEachTerm } from '../leadership/while-leader.ts';
import type { TimeRange } from '../messages/introduction.ts';
import type { Transaction } from './api.ts';
import { ExpiryCutoff } from './expiry-cutoff.ts';
import { type EntryRange, encodeValue, keyOfEntry, numberOfEntry, startingWith } from './index-entry.ts';
import type { IndexedTable } from './indexed-table.ts';
import type { Indexer } from './indexer.ts';
import type { NodeClocks } from './node-clocks.ts';
import type { TableIndex } from './table-index.ts';
import { includesTime } from './time-ranges.ts';
import type { Transactor, TransactorSettings } from './transactor.ts';

const defaultGraceMs = 10_000;
const sweepIntervalMs = 100;

/** Preparing, applying and indexing a batch take a few milliseconds together. */
const maxBatchRows = 48;
const maxBatchValueBytes = 128 * 1024;

/** A quarter of the transactions that a node runs at a time. */
const maxRoundBatches = 256;

/** A round gets one more batch for each such part of the time that the last one took, up to a limit. */
const latencyPerBatchMs = 20;
const maxLatencyBatches = 8;

/** Upper bounds of an entry's bytes besides names and keys. */
const entryOverheadBytes = 64;
const rowOverheadBytes = 16;

interface ExpiryDependencies {
  readonly node: RaftNode;
  readonly indexer: Indexer;
  readonly transactor: Transactor;
  readonly settings: TransactorSettings & { readonly expiryGraceMs?: number | undefined };
  readonly clock: Clock;
  readonly clocks: NodeClocks;
  readonly report: ReportProblem;
}

/** Deletes expired rows whenever this node leads, until it stops. */
export function startExpiry(dependencies: ExpiryDependencies): void {
  const { node, clock, report } = dependencies;
  let lastMessage: string | undefined;
  const onError = (thrown: unknown): void => {
    const err = toError(thrown);
    if (err.message !== lastMessage)
      report('warn', 'cannot delete expired rows, and tries again', { code: 'SB_STORE_EXPIRY_FAILED', err });
    lastMessage = err.message;
  };
  // It rejects only with the failure of the node, which the node reports.
  runInEachTerm(node, ({ signal }) => new Sweeper(dependencies, signal).run(), { onError }, clock).catch(
    fallbackTo(undefined),
  );
}

/** The sweeps of one term. They are ordinary transactions, so a renewal that commits first makes them run again. */
class Sweeper {
  readonly #dependencies: ExpiryDependencies;
  readonly #signal: AbortSignal;
  readonly #graceMs: number;
  readonly #outageMs: number;
  readonly #cutoff: ExpiryCutoff;
  readonly #sweeps = new Map<IndexedTable, AsyncIterator<void>>();

  constructor(dependencies: ExpiryDependencies, signal: AbortSignal) {
    const { expiryGraceMs = defaultGraceMs, electionTimeoutTicks, tickIntervalMs } = dependencies.settings;
    this.#graceMs = expiryGraceMs;
    this.#outageMs = sweepIntervalMs + electionTimeoutTicks * tickIntervalMs;
    this.#dependencies = dependencies;
    this.#signal = signal;
    const { clock, clocks } = dependencies;
    this.#cutoff = new ExpiryCutoff(clock, expiryGraceMs, this.#outageMs, () => clocks.timeMs());
  }

  /** The tables take turns with one round each, so a long sweep neither delays the others nor shares a turn with them. */
  async run(): Promise<never> {
    const { clock } = this.#dependencies;
    for (;;) {
      if (this.#sweeps.size === 0) await delay(clock, sweepIntervalMs, this.#signal);
      await this.#untilCommitted();
      this.#beginSweeps();
      const untilMs = clock.monotonicMs() + sweepIntervalMs;
      while (this.#sweeps.size > 0 && clock.monotonicMs() < untilMs) {
        for (const [table, sweep] of this.#sweeps) if ((await sweep.next()).done) this.#sweeps.delete(table);
      }
    }
  }

  /** Renewals fail while the log does not commit, whatever the cause. To the cutoff, a long wait is an outage. */
  async #untilCommitted(): Promise<void> {
    const { node } = this.#dependencies;
    const { lastIndex } = node.status();
    await node.waitFor(({ applied }) => applied >= lastIndex, { signal: this.#signal });
  }

  /**
   * A deletion that is logged during an outage would commit at its end, before any renewal. An idle log does not show an
   * outage, so this tries a write. If that stalls, the rows may have become due during the outage.
   */
  async #untilWritable(): Promise<void> {
    const { transactor, clock } = this.#dependencies;
    const startMs = clock.monotonicMs();
    await transactor.writeBarrier({ signal: this.#signal });
    if (clock.monotonicMs() - startMs > this.#outageMs) await delay(clock, this.#graceMs, this.#signal);
  }

  #beginSweeps(): void {
    const { node, indexer } = this.#dependencies;
    // A full disk refuses renewals, so that time counts as an outage.
    if (node.status().phase === 'full') return;
    for (const table of indexer.tables.values()) {
      const { expiry } = table.definition;
      if (expiry !== undefined && !this.#sweeps.has(table)) this.#sweeps.set(table, this.#sweep(table, expiry));
    }
  }

  /** Deletes the rows that are due at its first step, one round of concurrent batches in each step. */
  async *#sweep(table: IndexedTable, expiry: TableIndex): AsyncGenerator<void, void, void> {
    const { indexer, transactor, clock, clocks } = this.#dependencies;
    const wait = { signal: this.#signal };
    await indexer.catchUp();
    this.#signal.throwIfAborted();
    const cutoffMs = this.#cutoff.advance();
    if (cutoffMs === undefined) return;
    const { definition, rows } = table;
    const heldRanges = (): readonly TimeRange[] => clocks.heldRanges(definition.name, cutoffMs);
    const isDue = (tx: Transaction, key: string, held: readonly TimeRange[]): boolean => {
      const timeMs = numberOfEntry(expiry.entryOrFailure(key, () => tx.get(definition, key)));
      return timeMs !== undefined && timeMs <= cutoffMs && !includesTime(held, timeMs);
    };
    /** The table's size if only this sweep had written since the last round began. */
    let expectedRows = rows.count;
    const deleteBatch = async (keys: readonly string[]): Promise<void> => {
      try {
        const deleted = await transactor.transact((tx) => {
          const held = heldRanges();
          const dueKeys = keys.filter((key) => isDue(tx, key, held));
          for (const key of dueKeys) tx.delete(definition, key);
          return dueKeys.length;
        }, wait);
        expectedRows -= deleted;
      } catch (cause) {
        // A single key that is too long must not hold up the rows behind it.
        if (!(cause instanceof RaftNodeError && cause.code === 'RAFT_NODE_TOO_LARGE')) throw cause;
        table.report(expiry, new Error(`its key is too long to be deleted: ${cause.message}`, { cause }));
      }
      this.#cutoff.advance();
    };
    const entries = table.currentEntries(expiry);
    function* scanDue(): Generator<readonly [string, string]> {
      for (const range of ranges) yield* entries.scan(range);
    }
    const ranges = dueRanges(cutoffMs, heldRanges());
    if (scanDue().next().done) return;
    await this.#untilWritable();
    const batches = this.#batches(table, scanDue());
    for (let roundMs = 0; ;) {
      const round = takeRound(batches, table.rows.count - expectedRows, roundMs);
      if (round.length === 0) break;
      const startMs = clock.monotonicMs();
      expectedRows = table.rows.count;
      await Promise.all(round.map(deleteBatch));
      roundMs = clock.monotonicMs() - startMs;
      await nextTurn(clock);
      yield;
    }
    // A function such as `() => Date.now() + 1000` finds a row due in the index, and never in the transaction.
    const [first = ''] = scanDue().next().value ?? [];
    const key = keyOfEntry(first);
    const stored = rows.get(key);
    if (stored !== undefined && expiry.entryOrFailure(key, () => definition.decode(key, stored)) !== first)
      table.report(expiry, expiry.impure(key));
  }

  *#batches(table: IndexedTable, entries: Iterable<readonly [string, string]>): Generator<string[]> {
    const maxBytes = this.#dependencies.settings.maxProposalBytes - entryOverheadBytes;
    let batch = { keys: [] as string[], bytes: 0, valueBytes: 0 };
    for (const [entry] of entries) {
      const key = keyOfEntry(entry);
      // The transaction names each row twice, as a read and as a write.
      const bytes = 2 * Buffer.byteLength(table.definition.name + key) + rowOverheadBytes;
      const isFull = batch.keys.length === maxBatchRows || batch.valueBytes >= maxBatchValueBytes;
      if (isFull || (batch.keys.length > 0 && batch.bytes + bytes > maxBytes)) {
        yield batch.keys;
        batch = { keys: [], bytes: 0, valueBytes: 0 };
      }
      batch.keys.push(key);
      batch.bytes += bytes;
      batch.valueBytes += table.rows.get(key)?.length ?? 0;
    }
    yield batch.keys;
  }
}

/** The index entries up to the cutoff, without the held ones. */
function dueRanges(cutoffMs: number, held: readonly TimeRange[]): EntryRange[] {
  const after = (timeMs: number): string => startingWith(encodeValue(timeMs)).before ?? '';
  const due: EntryRange[] = [];
  let from = encodeValue(Number.NEGATIVE_INFINITY);
  for (const [afterMs, untilMs] of held) {
    if (afterMs >= cutoffMs) break;
    due.push({ from, before: after(afterMs) });
    if (untilMs >= cutoffMs) return due;
    from = after(untilMs);
  }
  return [...due, { from, before: after(cutoffMs) }];
}

/**
 * One batch at a time keeps turns short, but falls behind concurrent writers and on slow links. So a round has twice as
 * many rows as were added since the last one, and grows with the latency.
 */
function takeRound(batches: Iterator<string[]>, addedRows: number, lastRoundMs: number): string[][] {
  const minBatches = 1 + Math.min(Math.floor(lastRoundMs / latencyPerBatchMs), maxLatencyBatches);
  const round: string[][] = [];
  for (let rows = 0; round.length < minBatches || (rows < 2 * addedRows && round.length < maxRoundBatches);) {
    const batch = batches.next();
    if (batch.done) break;
    round.push(batch.value);
    rows += batch.value.length;
  }
  return round;
}
