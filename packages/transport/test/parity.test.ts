import { sized } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { type Codec, defineChannel, type Transport, type TransportListener } from '@streambus/transport';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hubContext, networkContext } from './support/compliance-contexts.ts';

const codec: Codec<string> = {
  encode: (text) => Buffer.from(text),
  decode: (bytes) => (bytes.length > 0 ? Buffer.from(bytes).toString() : expect.fail('an undecodable message')),
};
const channels = [
  defineChannel({ name: 'newest', codec, priority: 'urgent', maxQueuedMessages: 3, whenFull: 'drop-newest' }),
  defineChannel({ name: 'oldest', codec, priority: 'bulk', maxQueuedBytes: 20, whenFull: 'drop-oldest' }),
  defineChannel({ name: 'transient', codec, whilePeerIsDown: 'drop' }),
  defineChannel({ name: 'unhandled', codec }),
  defineChannel({ name: 'only on node 1', codec }),
];
const peers = [1, 2].map((id) => ({ id, address: { host: '127.0.0.1', port: 9000 + id } }));

const step = fc.record({
  action: fc.constantFrom('send', 'send', 'send', 'trySend', 'disconnect', 'stop', 'start', 'remove', 'add'),
  node: fc.constantFrom(1, 2),
  channel: fc.constantFrom(...channels),
  sizes: fc.array(fc.constantFrom(0, 1, 8, 8, 101), { minLength: 1, maxLength: 8 }),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** Lists every field by its path, also an undefined one, so that a field of only one transport shows. */
function flatten(path: string, value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([name, field]) => flatten(`${path}.${name}`, field));
}

/** Metrics that both transports must have, but whose values may differ. */
const mayDiffer = [
  // The memory transport has no frames, pings, adaptive window or error messages of the system.
  /peers\.0\.(sentBytes|receivedBytes|inflightBytes|windowBytes|lastRoundTripMs|roundTripMs|lastFailure\.detail)\b/,
  // Over sockets, a request to be dialled is aborted if the connection is established first.
  /other-direction$/,
];

function comparableState(transport: Transport, isRunning: boolean): [string, unknown][] {
  const metrics = transport.metrics();
  return flatten(String(transport.nodeId), {
    ...metrics,
    up: transport.connectedPeers(),
    acceptedConnections: metrics.acceptedConnections - metrics.refusedHandshakes['other-direction'],
    peers: metrics.peers.map(({ disconnects: { ended, reset, ...disconnects }, ...peer }) => ({
      ...peer,
      // The test's network ends the connections that the hub resets.
      disconnects: { ...disconnects, reset: ended + reset },
      // Until its next attempt, the memory transport shows a failure from before the last connection.
      lastFailure: isRunning && peer.lastFailure,
    })),
  }).map(([path, value]) => [path, mayDiffer.some((pattern) => pattern.test(path)) || value]);
}

/** @returns for each step, what the application has seen */
async function observe(kind: 'sockets' | 'memory', steps: readonly Step[]): Promise<object[]> {
  const clock = createManualClock();
  // Without jitter, both transports dial at the same times.
  const random = Object.assign(createSeededRandom(1), { below: () => 0 });
  const network = createMemoryNetwork({ clock, random: createSeededRandom(1) });
  const context = kind === 'memory' ? hubContext({ clock, random }) : networkContext(clock, random, network);
  const nodes = new Map<number, Transport>();
  const running = new Set<number>();
  let seen: Record<string, unknown[]> = {};
  const note = (what: string, value: unknown): void => {
    seen[what] = [...(seen[what] ?? []), value];
  };

  async function start(nodeId: number): Promise<void> {
    const own = nodeId === 1 ? channels : channels.slice(0, -1);
    const listen = { host: '127.0.0.1', port: 9000 + nodeId };
    const options = { clusterId: 'test', features: 4 + nodeId, maxMessageBytes: 100, breakerOpensAfterMs: 1500 };
    const transport = context.createTransport({ ...options, nodeId, listen, peers, channels: own });
    for (const channel of own.slice(0, 3))
      transport.receive(channel, (_, text) => note(`${nodeId} ${channel.name}`, text));
    const record =
      (event: string) =>
      (...values: unknown[]) =>
        note(`${nodeId} ${event}`, values);
    transport.subscribe({
      onPeerUp: record('up'),
      onPeerDown: (id, reason) => record('down')(id, reason.replace('ended', 'reset')),
      onPeerGone: record('gone'),
      onPeerRemoved: record('removed'),
      onConnectFailed: (id, { failure }) => record('failed')(id, failure),
      onUnreachable: record('unreachable'),
      onRoom: record('room'),
      onStop: record('stop'),
    } satisfies Required<Omit<TransportListener, 'onPeerAddress' | 'onGuestUp' | 'onGuestDown'>>);
    nodes.set(nodeId, transport);
    running.add(nodeId);
    await transport.start();
  }

  async function perform({ action, node, channel, sizes }: Step): Promise<void> {
    const transport = nodes.get(node) as Transport;
    const [other, isRunning] = [3 - node, running.has(node)];
    if (action === 'start' && !isRunning) await start(node);
    if (action === 'stop' && running.delete(node)) await transport.stop();
    if (action === 'add' && isRunning) transport.setPeers(peers);
    if (action === 'remove' && isRunning) transport.setPeers([]);
    if (action === 'disconnect') context.disconnect?.(node, other);
    if (node === 2 && channel === channels.at(-1)) return;
    const isDeliverable = transport.connectedPeers().length > 0 && channel !== channels.at(-1);
    for (const text of sizes.map((size, at) => String(at).repeat(size))) {
      // Of several causes, the memory transport reports `too-large` first, and the other one last.
      if (text.length > 100 && !isDeliverable) continue;
      if (action === 'send') note('results', transport.send(other, channel, text));
      if (action === 'trySend') note('results', transport.trySend?.(other, channel, [codec.encode(text)]));
    }
  }

  const observations: object[] = [];
  for (const action of [() => start(1), () => start(2), ...steps.map((each) => () => perform(each))]) {
    await Promise.all([action(), clock.advance(1013)]);
    const fields = [...nodes].flatMap(([id, node]) => comparableState(node, running.has(id)));
    observations.push({ ...seen, ...Object.fromEntries(fields) });
    seen = {};
  }
  return observations;
}

it('the transports over sockets and in memory give the same results, messages, events and metrics', async () => {
  const refused = { action: 'send', node: 1, channel: channels.at(-1), sizes: [1] } as Step;
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
      expect(await observe('memory', steps)).toStrictEqual(await observe('sockets', steps));
    }),
    { numRuns: sized(15, 200) + 1, examples: [[[refused, refused]]] },
  );
});
