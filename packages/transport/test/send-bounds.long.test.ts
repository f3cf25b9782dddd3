import { freePort } from '@streambus/runtime/node';
import type { TransportMetrics } from '@streambus/transport';
import { eventually, type Remote, startRemote } from '@streambus-testing/processes';
import { describe, expect, it, onTestFinished } from 'vitest';
import { floodedChannels } from './support/flooded-channels.ts';
import type { FloodCommands, FloodReport, HeldMemory, StartOptions } from './support/flooding-process.ts';

const script = new URL('./support/flooding-process.ts', import.meta.url);
const host = '127.0.0.1';
const million = 1_000_000;
const kib = 1024;

/** A process, and the memory that it held before its transport started. */
type Sender = Remote<FloodCommands> & { readonly before: HeldMemory };

function spawn(name: string): Remote<FloodCommands> {
  const remote = startRemote<FloodCommands>(script, name, { flags: ['--expose-gc'] });
  onTestFinished(async () => {
    remote.signal('SIGKILL');
    await remote.ended;
  });
  return remote;
}

async function startSender(port: number, options: Partial<StartOptions> = {}): Promise<Sender> {
  const remote = spawn('sender');
  await remote.call('warmUp');
  const before = await remote.call('held');
  await remote.call('start', {
    nodeId: 1,
    clusterId: 'flood',
    peers: [{ id: 2, address: { host, port } }],
    ...options,
  });
  return { ...remote, before };
}

/** Starts node 2. Its address of node 1 does not matter, because node 1 dials. */
async function startReceiver(clusterId = 'flood') {
  const remote = spawn('receiver');
  const peers = [{ id: 1, address: { host, port: await freePort() } }];
  return { ...remote, port: await remote.call('start', { nodeId: 2, clusterId, peers }) };
}

const until = (sender: Sender, accepts: (metrics: TransportMetrics) => boolean): Promise<TransportMetrics> =>
  eventually(() => sender.call('metrics'), accepts);

async function startPair() {
  const receiver = await startReceiver();
  const sender = await startSender(receiver.port);
  await until(sender, ({ peers }) => peers[0]?.connected === true);
  return { sender, receiver };
}

/** Queues that are full, what a socket takes before it asks to wait and one more write, and what grows in any process. */
function heldBytesBound(): number {
  const queues = Object.values(floodedChannels).map(({ maxQueuedMessages, maxQueuedBytes, messageBytes }) => {
    const messages = Math.min(maxQueuedMessages, Math.floor(maxQueuedBytes / messageBytes));
    // An array, its buffer, and its places in the queue.
    return messages * (messageBytes + 400);
  });
  const socketBytes = (1024 + 256) * kib;
  return queues.reduce((sum, bytes) => sum + bytes, 0) + socketBytes + 2 * 1024 * kib;
}

/** Where all messages are now; each has to be in one place. */
function countAll({ peers, sendDrops }: Pick<TransportMetrics, 'peers' | 'sendDrops'>): {
  sent: number;
  queued: number;
  dropped: number;
} {
  const all = { sent: 0, queued: 0, dropped: sendDrops.stopped + sendDrops['unknown-peer'] };
  for (const channel of Object.values(peers[0]?.channels ?? {})) {
    all.sent += channel.sentMessages;
    all.queued += channel.queuedMessages;
    for (const drops of Object.values(channel.sendDrops)) all.dropped += drops;
  }
  return all;
}

/** The invariants of every flood, whatever the peer does. */
async function expectBounded(sender: Sender, flood: FloodReport, sends = million): Promise<TransportMetrics> {
  const metrics = await sender.call('metrics');
  const held = await sender.call('held');
  const { sent, queued, dropped } = countAll(metrics);
  const grownBytes = held.heapBytes + held.bufferBytes - sender.before.heapBytes - sender.before.bufferBytes;
  expect(flood.undocumented).toEqual([]);
  expect(sent + queued + dropped).toBe(sends);
  expect(flood.mostQueuedMessages).toBeLessThanOrEqual(1);
  expect(flood.mostQueuedBytes).toBeLessThanOrEqual(1);
  expect(flood.timerTicks).toBeGreaterThan(0);
  expect(grownBytes).toBeLessThan(heldBytesBound());
  return metrics;
}

describe('a million sends are all accounted for, and memory stays within the queue bounds', () => {
  it('when the peer is down and its breaker is open', async () => {
    const sender = await startSender(await freePort(), { breakerOpensAfterMs: 0 });
    await until(sender, ({ peers }) => peers[0]?.breaker !== 'closed');
    const flood = await sender.call('flood', million);
    expect(flood.results).toEqual({ 'peer-down': million });
    expect(countAll(await expectBounded(sender, flood))).toEqual({ sent: 0, queued: 0, dropped: million });
    expect(await sender.call('unreachable', 'peer-down')).toBe(1);
  });

  it('when the peer refuses the handshake and its breaker is closed', async () => {
    const receiver = await startReceiver('another cluster');
    const sender = await startSender(receiver.port);
    await until(sender, ({ peers }) => (peers[0]?.connectFailures['wrong-cluster'] ?? 0) > 0);
    const flood = await sender.call('flood', million);
    expect(flood.mostQueuedMessages).toBe(1);
    expect((await expectBounded(sender, flood)).peers[0]?.connects).toBe(0);
    expect(await sender.call('unreachable', 'peer-down')).toBe(1);
  });

  it('when the peer is frozen, twice', async () => {
    const { sender, receiver } = await startPair();
    receiver.signal('SIGSTOP');
    const [peer] = (await expectBounded(sender, await sender.call('flood', million))).peers;
    expect(peer?.connected).toBe(true);
    expect(await sender.call('unreachable', 'queue-full')).toBe(1);

    receiver.signal('SIGCONT');
    await until(sender, (metrics) => countAll(metrics).queued === 0);
    receiver.signal('SIGSTOP');
    await expectBounded(sender, await sender.call('flood', million / 5), million + million / 5);
    expect(await sender.call('unreachable', 'queue-full')).toBe(2);
  });

  it('when the peer is up, and receives everything that was sent', async () => {
    const { sender, receiver } = await startPair();
    await expectBounded(sender, await sender.call('flood', million));
    const end = await until(sender, (metrics) => countAll(metrics).queued === 0);
    const { sent, dropped } = countAll(end);
    expect(sent + dropped).toBe(million);
    expect(sent).toBeGreaterThan(0);
    await expect.poll(() => receiver.call('received')).toBe(sent);
    expect(end.peers[0]?.connects).toBe(1);
  });

  it('when the peer is killed during the flood', async () => {
    const { sender, receiver } = await startPair();
    await sender.call('flood', million / 2);
    const flooding = sender.call('flood', million / 2);
    receiver.signal('SIGKILL');
    await expectBounded(sender, await flooding);
    await until(sender, ({ peers }) => peers[0]?.connected === false);
  });
});
