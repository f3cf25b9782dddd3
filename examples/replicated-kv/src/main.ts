import { once } from 'node:events';
import { connectMembers, createRaftChannels, createRaftNode } from '@streambus/raft-node';
import { createNodeDisk, createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createTransport } from '@streambus/transport';
import Fastify from 'fastify';
import { KeyValueMachine } from './key-value-machine.ts';
import { addRoutes } from './routes.ts';

const { KV_ID = '1', KV_MEMBERS = '127.0.0.1:7001', KV_HTTP = '127.0.0.1:8001' } = process.env;
const { KV_JOIN, KV_DATA: directory = 'data' } = process.env;
const clusterId = 'replicated-kv';
const nodeId = Number(KV_ID);
const members = KV_MEMBERS.split(',').map((address, index) => ({ id: index + 1, address }));
const peers = members.map(({ id, address }) => ({ id, address: toAddress(address) }));
// A node that joins a cluster is not among its first members.
const address = KV_JOIN ?? members.find(({ id }) => id === nodeId)?.address;
if (address === undefined) throw new Error(`KV_ID is ${KV_ID}; KV_MEMBERS has nodes 1 to ${peers.length}`);
const first =
  KV_JOIN === undefined ? { members, storage: { directory } } : { storage: { directory, whenEmpty: 'join' as const } };

const http = Fastify({ logger: true, bodyLimit: 256 * 1024 });
const ports = { clock: nodeClock, random: nodeRandom, logger: http.log };
const channels = createRaftChannels();
await using transport = createTransport(
  { clusterId, nodeId, listen: toAddress(address), peers, channels: channels.all },
  { ...ports, network: createNodeNetwork() },
);
const machine = new KeyValueMachine();
await using node = createRaftNode(
  { clusterId, nodeId, ...first },
  { ...ports, disk: createNodeDisk(), network: { transport, channels }, stateMachine: machine },
);

// A supervisor restarts a node that has failed, but should not restart one that was removed.
node.subscribe(({ type }) => (type === 'failed' || type === 'removed') && process.exit(type === 'failed' ? 1 : 0));
await transport.start();
await node.start();
connectMembers(node, transport, { peers, logger: http.log });
await node.readBarrier();
if (KV_JOIN !== undefined) await node.changeMembership([{ type: 'promote', id: nodeId }]);
addRoutes(http, node, machine);
await http.listen(toAddress(KV_HTTP));
await Promise.race(['SIGINT', 'SIGTERM'].map((signal) => once(process, signal)));
await http.close();

function toAddress(text: string) {
  const { hostname: host, port } = new URL(`tcp://${text}`);
  return { host, port: Number(port) };
}
