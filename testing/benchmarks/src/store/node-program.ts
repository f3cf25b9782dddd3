import { defineTable, type Store, startStore } from '@streambus/raft-node';
import { serveCalls } from '@streambus-testing/harness';
import type { Load, NodeResult } from './load.ts';

const counters = defineTable<number>({ name: 'counters' });
let store: Store;

const commands = {
  async start(nodeId: number, directory: string, peers: Readonly<Record<number, string>>): Promise<void> {
    store = await startStore({ clusterId: 'bench', nodeId, directory, peers });
    await store.node.readBarrier();
  },
  async run({ prefix, callersPerNode, isHot, warmUpMs, windowMs }: Load): Promise<NodeResult> {
    const { nodeId } = store.node.status();
    const fromMs = performance.now() + warmUpMs;
    const untilMs = fromMs + windowMs;
    const latenciesMs: number[] = [];
    let acknowledged = 0;
    const increment = async (key: string): Promise<void> => {
      for (let beganMs = performance.now(); beganMs < untilMs; ) {
        await store.transact((tx) => tx.set(counters, key, (tx.get(counters, key) ?? 0) + 1));
        const endedMs = performance.now();
        acknowledged++;
        if (endedMs > fromMs && endedMs < untilMs) latenciesMs.push(endedMs - beganMs);
        beganMs = endedMs;
      }
    };
    const keys = Array.from({ length: callersPerNode }, (_, caller) => (isHot ? 'hot' : `${nodeId}-${caller}`));
    await Promise.all(keys.map((key) => increment(prefix + key)));
    return { latenciesMs, acknowledged };
  },
  sum: (prefix: string): Promise<number> =>
    store.read((view) => view.list(counters, { prefix }).reduce((total, { value }) => total + value, 0)),
};

export type Commands = typeof commands;

serveCalls(commands);
