import { readLines } from '../kafka/history-lines.ts';
import type { Verdict } from '../run/subject.ts';
import {
  accountCount,
  formatOrder,
  formatOrderId,
  isMark,
  journalTopic,
  type Order,
  openingBalance,
  ordersTopic,
  parseEntry,
  parseOrder,
} from './bank-records.ts';
import { bankAnomalies, Ledger, type ReportAnomaly } from './ledger.ts';

/** The files that clients have written. */
export interface BankHistories {
  /** Transfers by outcome, one file for each teller. */
  readonly tellers: readonly string[];
  /** Files of consumers that ran from the beginning to the end. */
  readonly readers: readonly string[];
  /** The file of a consumer that read everything after the last transfer; undefined if there is none. */
  readonly final: string | undefined;
  /** The longest time allowed from the commit of a transfer until every consumer has read it. */
  readonly maxStandstillMs: number;
  /** How long the brokers could not serve between two moments. That time does not count. Default: no outage. */
  readonly outageMs?: (fromMs: number, toMs: number) => number;
}

const maxExamples = 3;

/** Anomalies by kind and reader, with some examples of each. */
class Anomalies {
  readonly #found = new Map<string, { count: number; readonly examples: string[] }>();

  reporterOf(reader: string): ReportAnomaly {
    return (kind, example) => {
      const what = `${kind}, seen by ${reader}: ${bankAnomalies[kind]}`;
      const found = this.#found.get(what) ?? { count: 0, examples: [] };
      this.#found.set(what, found);
      found.count++;
      if (found.examples.length < maxExamples) found.examples.push(example);
    };
  }

  describe(): readonly string[] {
    return [...this.#found].flatMap(([what, { count, examples }]) => [
      `${what}; ${count} times`,
      ...examples.map((example) => `  ${example}`),
    ]);
  }
}

/** Compares what consumers have read with the orders and with what tellers have committed. */
export function checkBank({
  tellers,
  readers,
  final,
  maxStandstillMs,
  outageMs = () => 0,
}: BankHistories): Omit<Verdict, 'promise' | 'recoveryMs' | 'checkMs'> {
  const problems: string[] = [];
  const transfers: Record<string, number> = {};
  const reads: Record<string, number> = {};
  const anomalies = new Anomalies();
  const committedNs = new Map<string, number>();
  for (const path of tellers) {
    for (const line of readLines(path)) {
      if (line.type === 'problem') problems.push(line.what);
      if (line.type !== 'sent') continue;
      transfers[line.outcome] = (transfers[line.outcome] ?? 0) + 1;
      if (line.outcome === 'acknowledged') committedNs.set(line.value, line.atNs);
    }
  }
  let standstill = { ms: 0, what: '' };
  for (const path of readers) {
    const ledgers = new Map<string, Ledger>();
    for (const line of readLines(path)) {
      if (line.type === 'problem') problems.push(line.what);
      if (line.type !== 'read') continue;
      const ledger = ledgers.get(line.group) ?? new Ledger(anomalies.reporterOf(line.group));
      ledgers.set(line.group, ledger);
      reads[`by ${line.group}`] = (reads[`by ${line.group}`] ?? 0) + 1;
      const order = ledger.read(line.partition, line.offset, line.value);
      if (order === undefined) continue;
      const id = formatOrderId(order);
      const [readMs, committedMs] = [line.atNs / 1e6, (committedNs.get(id) ?? line.atNs) / 1e6];
      const ms = readMs - committedMs - outageMs(committedMs, readMs);
      if (ms > standstill.ms) standstill = { ms, what: `${line.group} has read ${id} in ${line.partition}` };
    }
    for (const ledger of ledgers.values()) ledger.end();
    if (ledgers.size === 0) problems.push(`a reader has read nothing: ${path}`);
  }
  const found = final === undefined ? [] : checkFinal(final, committedNs, anomalies);
  const late = `${standstill.what} ${Math.round(standstill.ms)} ms after its commit`;
  return {
    findings: [...problems, ...anomalies.describe(), ...(standstill.ms > maxStandstillMs ? [late] : []), ...found],
    tally: { transfers, 'records read': reads },
    acknowledgedMs: [...committedNs.values()].map((ns) => ns / 1e6).sort((one, other) => one - other),
    figures: { 'longest time from a commit to its reader': standstill.ms === 0 ? 'none' : late },
  };
}

/** Checks that the final balances are the opening balances after each order, counted once. */
function checkFinal(path: string, committed: ReadonlyMap<string, unknown>, anomalies: Anomalies): readonly string[] {
  const ledger = new Ledger(anomalies.reporterOf('the last reader'));
  const orders = new Map<string, Order>();
  const made = new Map<string, string>();
  for (const line of readLines(path)) {
    if (line.type !== 'read') continue;
    const { partition, offset, value } = line;
    ledger.read(partition, offset, value);
    if (isMark(value)) continue;
    const [topic = '', teller = ''] = partition.split('/');
    if (topic === ordersTopic.name) orders.set(formatOrderId({ teller: Number(teller), offset }), parseOrder(value));
    if (topic !== journalTopic.name) continue;
    const { order, transfer } = parseEntry(value);
    made.set(formatOrderId(order), formatOrder(transfer));
  }
  ledger.end();
  const findings: string[] = [];
  const balances = new Array<number>(accountCount).fill(openingBalance);
  for (const [id, { from, to, amount }] of orders) {
    balances[from] = (balances[from] ?? 0) - amount;
    balances[to] = (balances[to] ?? 0) + amount;
    const wanted = formatOrder({ from, to, amount });
    if (made.get(id) !== wanted)
      findings.push(`order ${id} is ${wanted}, and the journal has ${made.get(id) ?? 'nothing'}`);
  }
  for (const id of committed.keys()) if (!made.has(id)) findings.push(`transfer ${id} was committed and is lost`);
  for (const [account, balance] of balances.entries()) {
    const found = ledger.balanceOf(account);
    if (found !== balance)
      findings.push(`account ${account} has ${found} in the end, and its orders make it ${balance}`);
  }
  if (orders.size === 0) findings.push('there are no orders in the end');
  return findings;
}
