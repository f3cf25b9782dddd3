/** Plans for the package READMEs that show excerpts. `pnpm verify` runs the complete programs of every README. */
import type { PagePlan, Treatment } from '../src/index.ts';

/** Puts an excerpt of the client's README between the declarations that it assumes and the code that follows it. */
const client = (declarations: string, then = ''): Treatment => ({
  within: `
    import { connect, json, text, topic } from '@streambus/client';
    import { z } from 'zod';
    const cluster = connect('localhost:9092');
    const orders = topic('typed-orders', { key: text, value: json() });
    ${declarations}
    EXCERPT
    ${then}
    await cluster.close();`,
});
const handler = (name: string): string => `const ${name} = (value) => (console.log('handled', value), value);`;

const raftNode = (code: string): string => `
  import { createRaftChannels, createRaftNode, forceNewCluster } from '@streambus/raft-node';
  import { createNodeDisk, createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
  import { createTransport } from '@streambus/transport';
  const [clock, random, disk, network] = [nodeClock, nodeRandom, createNodeDisk(), createNodeNetwork()];
  const stateMachine = { apply: ({ data }) => data, snapshot: () => Uint8Array.of(0), restore() {} };
  const clusterId = 'bank';
  const peers = [1, 2, 3].map((id) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } }));
  async function start(nodeId, members, folder, machine = stateMachine) {
    const channels = createRaftChannels();
    const listen = peers[nodeId - 1].address;
    const transport = createTransport({ clusterId, nodeId, listen, peers, channels: channels.all }, { clock, random, network });
    const node = createRaftNode(
      { clusterId, nodeId, members, storage: { folder } },
      { disk, clock, random, stateMachine: machine, network: { transport, channels } },
    );
    await transport.start();
    await node.start();
    return { node, stop: () => node.stop().then(() => transport.stop()) };
  }
  ${code}
  process.exit();`;

export const packagePlans: Readonly<Record<string, PagePlan>> = {
  'packages/client/README.md': {
    setUp: 'broker; streambus topics create mails --config streambus.delay.enable=true',
    steps: {
      'request.headers': client(
        "const [value, request, signal] = ['hello', { headers: { host: 'shop' } }, new AbortController().signal];",
      ),
      'Date.now() - 3_600_000': { ...client(''), until: 'coffee' },
      'cluster.table': {
        ...client('const Price = z.number();'),
        before: 'streambus topics create prices --config cleanup.policy=compact',
      },
      'await bake(': { ...client(handler('bake')), until: 'handled' },
      'consumer.pause': client("const consumer = cluster.run('orders', { group: 'pausing' }, () => {});"),
      runBatches: { ...client(`${handler('insert')} const db = { insert };`), until: 'handled' },
      'await cook(': { ...client(handler('cook')), until: 'handled' },
      runInTransactions: {
        ...client(`const pack = (value) => value;
          void cluster.read('parcels')[Symbol.asyncIterator]().next().then(() => console.log('shipped'));`),
        before: 'streambus topics create parcels',
        until: 'shipped',
      },
      'tips-ann': {
        ...client('', "await mails.add({ to: 'bob@example.com' }); await new Promise(() => {});"),
        before: 'stop; broker',
        until: 'mail to bob@example.com',
      },
      'Your order is ready.': { before: 'stop; broker', until: 'Your order is ready.' },
      '25_000': client('', "process.emit('SIGTERM');"),
      'value: invoice': client("const [parcels, invoices, parcel, invoice] = ['parcels', 'invoices', 'cups', '7'];"),
      resetGroupOffsets: client(`
        await cluster.admin.createTopic('bread');
        await cluster.send('bread', { value: 'rye' });
        const consumer = cluster.run('bread', { group: 'bakery', from: 'end' }, () => {});
        await consumer.ready;
        await consumer.close();`),
      generateAuthToken: { skip: 'needs accounts with hosted services' },
    },
  },
  'packages/kafkajs/README.md': {
    steps: {
      failedMessages: {
        within: `
          import { Kafka } from '@streambus/kafkajs';
          const producer = new Kafka({ brokers: ['localhost:9092'] }).producer();
          await producer.connect();
          const messages = [{ key: 'too-large', value: 'x'.repeat(20_000_000) }];
          EXCERPT`,
        until: 'rejected too-large',
      },
    },
  },
  'packages/raft-node/README.md': {
    setUp: '',
    steps: {
      'node:assert': { skip: '`pnpm verify` runs it' },
      'nodeId: 2, listen': {
        within: raftNode(`
          await start(1, [1, 2, 3], 'node-1');
          const [listen, folder] = [peers[1].address, 'node-2'];
          EXCERPT
          await node.readBarrier();`),
      },
      'node.waitFor(({ leader })': {
        within: raftNode("const { node } = await start(1, [1], 'alone');\nawait node.readBarrier();\nEXCERPT"),
      },
      'await forceNewCluster': {
        replace: { '/var/lib/bank/raft': 'node-1' },
        within: raftNode("EXCERPT\nawait (await start(1, [1], 'node-1')).node.readBarrier();"),
      },
      beginRestore: {
        within: raftNode(`
          let chunks = [];
          const pieces = (all) => all.values();
          const machine = {
            ...stateMachine,
            apply: ({ data }) => (chunks.push(data.slice()), data),
            EXCERPT
          };
          const first = await start(1, [1], 'large', machine);
          await first.node.propose(Uint8Array.of(7));
          await first.node.takeSnapshot();
          await first.stop();
          chunks = [];
          await (await start(1, [1], 'large', machine)).node.readBarrier();
          if (chunks[0][0] !== 7) throw new Error('the state was not restored');`),
      },
    },
  },
};
