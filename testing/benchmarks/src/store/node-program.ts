import { setTimeout as sleep } from 'node:timers/promises';
import { defineTable, type Store, startStore } from '@streambus/raft-node';
import { serveCalls } from '@streambus-testing/harness';
import type { Load, NodeResult } from './load.ts';

const counters = defineTable<number>({ name: 'counters' });
const times = defineTable<number>({ name: 'times' });
const writeIntervalMs = 2;
let store: Store;
let watchLatenciesMs: Promise<number[]>;

/** The monotonic clock is the same in all processes. */
const machineMs = (): number => Number(process.hrtime.bigint()) / 1e6;

const commands = {
  async start(nodeId: number, directory: string, peers: Readonly<Record<number, string>>): Promise<void> {
    store = await startStore({ clusterId: 'bench', nodeId, directory, peers });
    await store.node.readBarrier();
  },
  async run({ prefix, callersPerNode, warmUpMs, windowMs }: Load): Promise<NodeResult> {
    const { nodeId } = store.node.status();
    const fromMs = performance.now() + warmUpMs;
    const untilMs = fromMs + windowMs;
    const latenciesMs: number[] = [];
    let acknowledged = 0;
    const increment = async (key: string): Promise<void> => {
      for (let beganMs = performance.now(); beganMs < untilMs;) {
        await store.transact((tx) => tx.set(counters, key, (tx.get(counters, key) ?? 0) + 1));
        const endedMs = performance.now();
        acknowledged++;
        if (endedMs > fromMs && endedMs < untilMs) latenciesMs.push(endedMs - beganMs);
        beganMs = endedMs;
      }
    };
    const keys = Array.from({ length: callersPerNode }, (_, caller) => `${nodeId}-${caller}`);
    await Promise.all(keys.map((key) => increment(prefix + key)));
    return { latenciesMs, acknowledged };
  },
  async startWatch(prefix: string, writes: number): Promise<void> {
    const steps = store.watch(times, { prefix });
    await steps.next();
    const collect = async (): Promise<number[]> => {
      const latenciesMs: number[] = [];
      for await (const rows of steps) {
        for (const { value } of rows) latenciesMs.push(machineMs() - Number(value));
        if (latenciesMs.length === writes) return latenciesMs;
      }
      throw new Error(`the watch has ended after ${latenciesMs.length} of ${writes} writes`);
    };
    watchLatenciesMs = collect();
  },
  finishWatch: (): Promise<number[]> => watchLatenciesMs,
  async writeTimes(prefix: string, writes: number): Promise<void> {
    for (let write = 0; write < writes; write++) {
      const beganMs = machineMs();
      await store.transact((tx) => tx.set(times, prefix + write, beganMs));
      await sleep(writeIntervalMs);
    }
  },
  sum: (prefix: string): Promise<number> =>
    store.read((view) => view.list(counters, { prefix }).reduce((total, { value }) => total + value, 0)),
};

export type Commands = typeof commands;

serveCalls(commands);
