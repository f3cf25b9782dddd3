import { freePort, makeTemporaryDirectory } from '@streambus-testing/harness';

type Peers = Readonly<Record<number, string>>;

interface NodeProcess extends AsyncDisposable {
  call(name: 'start', nodeId: number, directory: string, peers: Peers): Promise<unknown>;
}

/** Starts three processes of a store, which end with the stack. */
export async function startNodes<Node extends NodeProcess>(
  stack: AsyncDisposableStack,
  spawn: (name: string) => Node,
): Promise<readonly [Node, Node, Node]> {
  const directory = stack.use(await makeTemporaryDirectory());
  const peers: Record<number, string> = {};
  for (const id of [1, 2, 3]) peers[id] = `127.0.0.1:${await freePort()}`;
  const start = async (id: number): Promise<Node> => {
    const node = stack.use(spawn(`store-${id}`));
    await node.call('start', id, `${directory.path}/${id}`, peers);
    return node;
  };
  return Promise.all([start(1), start(2), start(3)]);
}
