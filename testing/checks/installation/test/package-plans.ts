/** Plans for the package READMEs that show excerpts. `npm run verify` runs the complete programs of every README. */
import type { PagePlan, Treatment } from '../src/index.ts';

/** Puts an excerpt of the client's reference between the declarations that it assumes and the code that follows it. */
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

export const packagePlans: Readonly<Record<string, PagePlan>> = {
  'docs/guides/client-service.md': { steps: { 'bakery-orders': { until: 'health check on port' } } },
  'docs/guides/dead-letters.md': {
    setUp: 'broker; streambus topics create orders',
    steps: {
      createTopic: client(''),
      isOutage: {
        within: `
          import { connect, json, text, topic } from '@streambus/client';
          const cluster = connect('localhost:9092');
          const orders = topic('orders', { key: text, value: json() });
          await cluster.send(orders, { key: 'ann', value: { total: 12 } });
          const db = { insert: () => console.log('stored') };
          EXCERPT`,
        until: 'stored',
      },
      replayDeadLetters: client(''),
    },
  },
  'docs/reference/client.md': {
    setUp: 'broker; streambus topics create mails --config streambus.delay.enable=true',
    steps: {
      'request.headers': client(
        "const [value, request, signal] = ['hello', { headers: { host: 'shop' } }, new AbortController().signal];",
      ),
      'json(User)': client(''),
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
        before: 'stop; broker; streambus topics create parcels; echo coffee | streambus produce orders',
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
    },
  },
  'docs/reference/job-queues.md': { steps: { 'cluster.queue': client(handler('sendTexts')) } },
  'docs/tutorials/replicated-store.md': { setUp: '', steps: { startStore: { saveAs: 'bank.mjs' } } },
  'docs/guides/raft-store.md': { setUp: '' },
  'docs/guides/deploy-a-raft-store.md': { setUp: '', steps: { startStore: { saveAs: 'service.ts' } } },
  'docs/guides/requests-between-nodes.md': {
    setUp: '',
    steps: {
      startStore: {
        run: (file) => `node ${file} 1 & node ${file} 2 & node ${file} 3`,
        until: 'the leader has run for',
      },
    },
  },
  'docs/guides/operate-raft-node.md': { setUp: '' },
  'docs/guides/back-up-a-raft-store.md': { setUp: '' },
  'docs/reference/client-options.md': {
    setUp: '',
    steps: { generateAuthToken: { skip: 'needs accounts with hosted services' } },
  },
  'packages/codec/README.md': {
    setUp: '',
    steps: {
      startRaftNode: {
        within: `
          import { createMetadataLogStateMachine, createMetadataProposer } from '@streambus/codec';
          import { createMetadataStateMachine, createMetadataStore } from '@streambus/metadata';
          import { startRaftNode } from '@streambus/raft-node';
          import { nodeClock, nodeRandom } from '@streambus/runtime/node';
          const [nodeId, peers, directory] = [1, { 1: '127.0.0.1:7201' }, 'metadata'];
          EXCERPT
          await store.read({ barrier: true });
          store.close();
          await node.stop();`,
      },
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
};
