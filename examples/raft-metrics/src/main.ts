import { createServer } from 'node:http';
import { startRaftNode } from '@streambus/raft-node';
import { Registry } from 'prom-client';
import { exportStatus, observeLatencies } from './raft-metrics.ts';

const [directory = './data', raftPort = '7001', httpPort = '9464'] = process.argv.slice(2);
const registry = new Registry();

let starts = 0;
const node = await startRaftNode({
  clusterId: 'metrics',
  nodeId: 1,
  directory,
  peers: { 1: `127.0.0.1:${raftPort}` },
  observer: observeLatencies(registry),
  stateMachine: {
    apply: () => Buffer.from(`${++starts}`),
    snapshot: () => Buffer.from(`${starts}`),
    restore(bytes) {
      starts = Number(Buffer.from(bytes).toString());
    },
  },
});
exportStatus(registry, node);
await node.proposeOnce(Buffer.from('started'));

createServer(async (request, response) => {
  if (request.url === '/status')
    response.setHeader('content-type', 'application/json').end(JSON.stringify(node.status()));
  else if (request.url === '/metrics')
    response.setHeader('content-type', registry.contentType).end(await registry.metrics());
  else response.writeHead(404).end();
}).listen(Number(httpPort), '127.0.0.1', () => process.stdout.write(`http://127.0.0.1:${httpPort}/metrics\n`));
