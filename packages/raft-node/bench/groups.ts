/**
 * Many Raft groups on three nodes in one process: what they cost while nobody uses them.
 *
 *     npm run groups --prefix packages/raft-node -- [--groups 100] [--tick-ms 100] [--seconds 10]
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { createRaftChannels, createRaftNode, type RaftNode } from '@streambus/raft-node';
import { createNodeDisk, createNodeNetwork, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createTransport } from '@streambus/transport';

const { values } = parseArgs({
  options: {
    groups: { type: 'string', default: '100' },
    'tick-ms': { type: 'string', default: '100' },
    seconds: { type: 'string', default: '10' },
  },
});
const tickIntervalMs = Number(values['tick-ms']);
const names = Array.from({ length: Number(values.groups) }, (_, index) => `group-${index}`);
const members = [1, 2, 3];
const peers = await Promise.all(
  members.map(async (id) => ({ id, address: { host: '127.0.0.1', port: await freePort() } })),
);
const base = await mkdtemp(join(tmpdir(), 'raft-groups-'));
const ports = { clock: nodeClock, random: nodeRandom, disk: createNodeDisk(), network: createNodeNetwork() };

async function startAll(nodeId: number): Promise<readonly RaftNode[]> {
  const groups = names.map((name) => ({ name, channels: createRaftChannels(name) }));
  const channels = groups.flatMap((group) => group.channels.all);
  const listen = peers[nodeId - 1]?.address ?? { host: '127.0.0.1', port: 0 };
  const transport = createTransport({ clusterId: 'groups', nodeId, listen, peers, channels }, ports);
  await transport.start();
  const nodes = groups.map((group) => {
    const stateMachine = { apply: () => new Uint8Array(), snapshot: () => new Uint8Array(), restore() {} };
    const storage = { folder: join(base, String(nodeId), group.name) };
    return createRaftNode(
      { clusterId: group.name, nodeId, members, storage, tickIntervalMs },
      { ...ports, stateMachine, network: { transport, channels: group.channels } },
    );
  });
  await Promise.all(nodes.map((node) => node.start()));
  return nodes;
}

const startMs = performance.now();
const nodes = await Promise.all(members.map(startAll));
await Promise.all((nodes[0] ?? []).map((node) => node.readBarrier()));
console.log(`${names.length} groups have leaders after ${Math.round(performance.now() - startMs)} ms`);
const idleMs = 1000 * Number(values.seconds);
const before = process.cpuUsage();
const sinceMs = performance.now();
await new Promise((resolve) => setTimeout(resolve, idleMs));
const { user, system } = process.cpuUsage(before);
const share = (user + system) / 10 / (performance.now() - sinceMs);
const memoryMb = process.memoryUsage().rss / 2 ** 20;
console.log(`idle: ${share.toFixed(0)} % of a core, ${memoryMb.toFixed(0)} MB for ${3 * names.length} nodes`);
await Promise.all(nodes.flat().map((node) => node.stop()));
await rm(base, { recursive: true, force: true });
process.exit(0);
