import { freePort, makeTemporaryDirectory, startRemote } from '@streambus-testing/harness';
import type { Contender } from './load.ts';
import type { Commands } from './node-program.ts';

/** Three processes of `startStore` with its defaults. The callers run inside them. */
export async function startOurs(): Promise<Contender> {
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory());
  const peers: Record<number, string> = {};
  for (const id of [1, 2, 3]) peers[id] = `127.0.0.1:${await freePort()}`;
  const start = async (id: number) => {
    const node = stack.use(startRemote<Commands>(new URL('./node-program.ts', import.meta.url), `store-${id}`));
    await node.call('start', id, `${directory.path}/${id}`, peers);
    return node;
  };
  const nodes = await Promise.all([start(1), start(2), start(3)]);
  const started = stack.move();
  return {
    name: 'store',
    run: async (load) => ({
      nodes: await Promise.all(nodes.map((node) => node.call('run', load))),
      sum: await nodes[0].call('sum', load.prefix),
    }),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
