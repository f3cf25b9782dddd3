import { startRemote } from '@streambus-testing/harness';
import { startNodes } from './cluster.ts';
import type { Contender } from './load.ts';
import type { Commands } from './node-program.ts';

export interface Ours extends Contender {
  /** Replaces each node's idle watchers of the counters' table. Each has a prefix that no load writes. */
  setIdleWatchers(count: number): Promise<unknown>;
}

/** Three processes of `startStore` with its defaults. The callers run inside them. */
export async function startOurs(): Promise<Ours> {
  await using stack = new AsyncDisposableStack();
  const nodes = await startNodes(stack, (name) =>
    startRemote<Commands>(new URL('./node-program.ts', import.meta.url), name),
  );
  const started = stack.move();
  return {
    name: 'store',
    run: async (load) => ({
      nodes: await Promise.all(nodes.map((node) => node.call('run', load))),
      sum: await nodes[0].call('sum', load.prefix),
    }),
    async watch(prefix, writes) {
      const latenciesMs: number[][] = [];
      for (const [at, writer] of nodes.entries()) {
        const watcher = nodes[at + 1] ?? nodes[0];
        await watcher.call('startWatch', `${prefix}${at}/`, writes);
        await writer.call('writeTimes', `${prefix}${at}/`, writes);
        latenciesMs.push(await watcher.call('finishWatch'));
      }
      return latenciesMs.flat();
    },
    setIdleWatchers: (count) => Promise.all(nodes.map((node) => node.call('setIdleWatchers', count))),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
