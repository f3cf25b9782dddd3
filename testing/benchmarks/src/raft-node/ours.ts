import { freePort, makeTemporaryDirectory, startRemote } from '@streambus-testing/harness';
import type { Contender } from './load.ts';
import type { Commands } from './node-program.ts';

/** Three processes of `startRaftNode` with its defaults. The load comes from inside the leader. */
export async function startOurs(): Promise<Contender> {
  await using stack = new AsyncDisposableStack();
  const directory = stack.use(await makeTemporaryDirectory());
  const peers: Record<number, string> = {};
  for (const id of [1, 2, 3]) peers[id] = `127.0.0.1:${await freePort()}`;
  const start = async (id: number) => {
    const node = stack.use(startRemote<Commands>(new URL('./node-program.ts', import.meta.url), `node-${id}`));
    await node.call('start', id, `${directory.path}/${id}`, peers);
    return node;
  };
  const [leader] = await Promise.all([start(1), start(2), start(3)]);
  const started = stack.move();
  return {
    name: 'raft-node',
    measure: (load) => leader.call('measure', load),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
