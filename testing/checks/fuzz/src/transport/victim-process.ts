import { readdirSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { LogFields, Logger } from '@streambus/runtime';
import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { type Channel, createTransport } from '@streambus/transport';
import { serveCalls } from '@streambus-testing/harness';
import {
  badPeerIds,
  canaryIds,
  channelList,
  channels,
  clusterId,
  comparedChannels,
  host,
  limits,
  victimId,
} from './plan.ts';
import type { Received, VictimCalls, VictimSample, VictimStatus } from './victim.ts';

/** The process that is attacked: a transport, and what the attack is compared with. */
const transport = createTransport(
  { clusterId, nodeId: victimId, listen: { host, port: 0 }, channels: channelList, ...limits },
  { clock: nodeClock, random: nodeRandom, network: createNodeNetwork(), logger: lineLogger({}) },
);

const canaries = new Set<number>(Object.values(canaryIds));
const status: VictimStatus = { canaryMessages: {}, canaryProblems: [] };
const checksums = new Map<string, number>();
const talk = setInterval(talkToPeers, 5);
let talks = 0;
const keptProblems = 10;
const longMessage = Buffer.alloc(limits.maxMessageBytes, 'l');
const message = Buffer.alloc(16 * 1024, 'm');
const shortMessage = Buffer.alloc(100, 's');

transport.receive(channels.requests, (from, request) => {
  if (canaries.has(from)) respondToCanary(from, request);
});
transport.receive(channels.responses, () => {});
transport.receive(channels.json, () => {});
for (const channel of comparedChannels) transport.receive(channel, (from, bytes) => addTo(from, channel, bytes));
transport.subscribe({
  onPeerDown(id, reason) {
    if (canaries.has(id)) report(`the victim lost canary ${id}: ${reason}`);
  },
});

function report(problem: string): void {
  if (status.canaryProblems.length < keptProblems) status.canaryProblems.push(problem);
}

/** A request is its number, and whatever the canary wrote after it. */
function respondToCanary(from: number, request: Uint8Array): void {
  const expected = status.canaryMessages[from] ?? 0;
  const number = new DataView(request.buffer, request.byteOffset).getFloat64(0);
  if (number !== expected) report(`canary ${from}: ${number} came where ${expected} was due`);
  status.canaryMessages[from] = number + 1;
  const sent = transport.send(from, channels.responses, request);
  if (sent !== 'queued') report(`a response to canary ${from} was not queued: ${sent}`);
}

function addTo(from: number, channel: Channel<Uint8Array>, bytes: Uint8Array): void {
  const key = `${from} ${channel.name}`;
  checksums.set(key, crc32(bytes, checksums.get(key) ?? 0));
}

function talkToPeers(): void {
  talks++;
  for (const id of badPeerIds.talkedTo) {
    transport.send(id, channels.urgent, shortMessage);
    transport.send(id, channels.bytes, message);
    transport.send(id, channels.bulk, talks % 8 === 0 ? longMessage : message);
    transport.send(id, channels.json, { talks });
  }
}

function received(): Received {
  const byPeer: Received = {};
  for (const peer of transport.metrics().peers) {
    const byChannel = Object.entries(peer.channels).map(([name, { receivedMessages, receivedBytes }]) => {
      const checksum = checksums.get(`${peer.id} ${name}`) ?? 0;
      return [name, { messages: receivedMessages, bytes: receivedBytes, checksum }] as const;
    });
    byPeer[peer.id] = { channels: Object.fromEntries(byChannel), disconnects: peer.disconnects };
  }
  return byPeer;
}

function sample(): VictimSample {
  const { rss, heapUsed, external, arrayBuffers } = process.memoryUsage();
  const metrics = transport.metrics();
  return {
    rss,
    heapUsed,
    external,
    arrayBuffers,
    descriptors: openDescriptors(),
    resources: countEach(process.getActiveResourcesInfo()),
    metrics,
  };
}

function openDescriptors(): number | undefined {
  return process.platform === 'linux' ? readdirSync('/proc/self/fd').length : undefined;
}

function countEach(names: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const name of names) counts[name] = (counts[name] ?? 0) + 1;
  return counts;
}

/** Lines as pino writes them. */
function lineLogger(fields: LogFields): Logger {
  const at =
    (level: string) =>
    (own: LogFields, message: string): void =>
      void process.stderr.write(`${JSON.stringify({ level, ...fields, ...own, msg: message })}\n`);
  return {
    debug: () => {},
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (more) => lineLogger({ ...fields, ...more }),
  };
}

async function stop(): Promise<void> {
  clearInterval(talk);
  await transport.stop();
  // Nothing but the transport could hold the process now.
  process.channel?.unref();
}

serveCalls<VictimCalls>({
  async start() {
    await transport.start();
    return transport.address?.port ?? 0;
  },
  setPeers(peers) {
    transport.setPeers(peers);
    checksums.clear();
  },
  sample,
  received,
  status: () => status,
  collectGarbage() {
    globalThis.gc?.();
    globalThis.gc?.();
  },
  stop: () => void stop(),
});
