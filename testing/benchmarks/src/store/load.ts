import { Latencies } from '../statistics.ts';

/** A closed loop on each of three nodes: a caller increments its own counter again when it has the response. */
export interface Load {
  /** Of all keys. No earlier load has used it. */
  readonly prefix: string;
  readonly callersPerNode: number;
  readonly warmUpMs: number;
  readonly windowMs: number;
}

export interface NodeResult {
  /** Of the transactions that ended in the window, including their retries. */
  readonly latenciesMs: readonly number[];
  /** All transactions, including those outside the window. */
  readonly acknowledged: number;
}

export interface Result {
  readonly nodes: readonly NodeResult[];
  /** Of the counters, afterwards. */
  readonly sum: number;
}

export interface Contender extends AsyncDisposable {
  readonly name: string;
  run(load: Load): Promise<Result>;
  /**
   * Each node in turn makes this many writes, one at a time, while the next node watches their prefix.
   *
   * @returns the milliseconds from the call of each write until the watcher has it
   */
  watch(prefix: string, writes: number): Promise<readonly number[]>;
}

export interface Figures {
  readonly perSecond: number;
  readonly p99Ms: number;
}

/** @throws Error if an increment was lost or doubled */
export async function measure(contender: Contender, load: Load): Promise<Figures> {
  const { nodes, sum } = await contender.run(load);
  const acknowledged = nodes.reduce((total, node) => total + node.acknowledged, 0);
  if (sum !== acknowledged) {
    throw new Error(`${contender.name} has acknowledged ${acknowledged} increments, and its counters add up to ${sum}`);
  }
  const all = nodes.flatMap(({ latenciesMs }) => latenciesMs);
  const latencies = new Latencies(all.length);
  for (const ms of all) latencies.add(ms);
  return {
    perSecond: all.length / (load.windowMs / 1000),
    p99Ms: latencies.summary().p99Ms,
  };
}
