import { startRemote } from '@streambus-testing/harness';
import { startNodes } from './cluster.ts';
import type { Contender } from './load.ts';
import type { Commands } from './node-program.ts';

/** Three processes of `startStore` with its defaults. The callers run inside them. */
export async function startOurs(): Promise<Contender> {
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
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
