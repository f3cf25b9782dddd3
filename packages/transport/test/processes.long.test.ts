import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { eventually } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import { Cluster, type TransportProcess } from './processes/cluster.ts';
import { socketsOf } from './processes/system-sockets.ts';

/*
 * Only what needs real processes and the kernel's TCP. Protocol rules and all timing are tested on a manual clock, in
 * simulated-*.test.ts and the compliance suite.
 */

/** The node whose peer fails. The lower id dials. */
const roles = [
  ['dialer', 1],
  ['acceptor', 2],
] as const;

const shortIdleTimeout = { pingIntervalMs: 500, idleTimeoutMs: 5000 };

function pairsOf(nodes: readonly TransportProcess[]) {
  return nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
}

function untilReceived(to: TransportProcess, from: TransportProcess, count: number) {
  return eventually(
    () => to.call('received', from.id),
    ({ messages }) => messages >= count,
  );
}

/** Sends from each node to each other at once, and expects every message intact, once and in order. */
async function exchange(nodes: readonly TransportProcess[], count = 100): Promise<void> {
  const exchanges = pairsOf(nodes).map(async ({ from, to }) => {
    const messages = (await to.call('received', from.id)).messages + count;
    await from.call('send', to.id, count, 3000);
    expect(await untilReceived(to, from, messages)).toMatchObject({ messages, wrong: 0 });
  });
  await Promise.all(exchanges);
}

/** Waits until each node is connected to each other by exactly one socket. @returns the sockets */
async function untilMeshed(nodes: readonly TransportProcess[]) {
  for (const node of nodes) {
    await eventually(
      () => node.call('metrics'),
      ({ peers }) => peers.every(({ connected }) => connected),
    );
  }
  return eventually(
    () => nodes.map(({ pid }) => socketsOf(pid)),
    (sockets) => sockets.every(({ length }) => length === nodes.length - 1),
  );
}

async function expectCleanStop(node: TransportProcess): Promise<void> {
  expect(await node.call('stop')).toEqual([]);
  await node.call('detach');
  expect(await node.ended).toBe(0);
}

describe('three processes', () => {
  it('keep the same three connections under load, as the kernel counts them', async () => {
    await using cluster = new Cluster(3);
    const nodes = await Promise.all(cluster.peers.map(({ id }) => cluster.start(id)));
    const sockets = await untilMeshed(nodes);
    await exchange(nodes, 5000);
    expect(await untilMeshed(nodes)).toEqual(sockets);
  });

  it('that are killed and restarted in turn under load deliver nothing twice, out of order or corrupt', async () => {
    await using cluster = new Cluster(3);
    let isSending = true;
    const senders: Promise<unknown>[] = [];
    const start = async (id: number): Promise<TransportProcess> => {
      const node = await cluster.start(id);
      const send = async (to: number): Promise<void> => {
        while (isSending) await node.call('send', to, 200, 3000);
      };
      // The call to a process that is killed rejects.
      senders.push(Promise.allSettled([1, 2, 3].filter((to) => to !== id).map(send)));
      return node;
    };
    const nodes = await Promise.all([1, 2, 3].map(start));
    for (const id of [3, 1, 2, 1]) {
      await nodes[id - 1]?.kill();
      nodes[id - 1] = await start(id);
      await untilMeshed(nodes);
      for (const { from, to } of pairsOf(nodes)) {
        const { messages } = await to.call('received', from.id);
        expect(await untilReceived(to, from, messages + 1)).toMatchObject({ wrong: 0 });
      }
    }
    isSending = false;
    await Promise.all(senders);
  });
});

describe.each(roles)('the %s', (_, id) => {
  it('reports a killed peer as down, then gone, then up with a later incarnation, once each', async () => {
    await using cluster = new Cluster(2);
    const [node, peer] = await cluster.startPair(id);
    await exchange([node, peer]);
    const first = await node.about(peer.id, 'up');
    const { mark } = node;
    await peer.kill();
    expect(['ended', 'reset']).toContain((await node.about(peer.id, 'down')).reason);
    await node.about(peer.id, 'gone');

    const restarted = await cluster.start(peer.id);
    expect((await node.about(peer.id, 'up', mark)).incarnation).toBeGreaterThan(first.incarnation);
    await exchange([node, restarted]);
    const types = node.events.slice(mark).map(({ type }) => type);
    expect(types.filter((type) => type !== 'connectFailed')).toEqual(['down', 'gone', 'up']);
  });

  it('reports a frozen peer as silent but not gone, and reconnects when it resumes', async () => {
    await using cluster = new Cluster(2);
    const [node, peer] = await cluster.startPair(id, shortIdleTimeout);
    peer.signal('SIGSTOP');
    expect((await node.about(peer.id, 'down')).reason).toBe('silent');
    peer.signal('SIGCONT');
    await peer.about(id, 'down');
    await untilMeshed([node, peer]);
    await exchange([node, peer]);
    expect([...node.eventsOf('gone'), ...peer.eventsOf('gone')]).toEqual([]);
  });
});

it('a process whose event loop stalls for longer than the idle timeout keeps its connection', async () => {
  await using cluster = new Cluster(2);
  const [node, peer] = await cluster.startPair(1, shortIdleTimeout);
  await node.call('stall', shortIdleTimeout.idleTimeoutMs + 1000);
  const roundTrips = async (): Promise<number> => (await node.call('metrics')).peers[0]?.roundTripMs.count ?? 0;
  const before = await roundTrips();
  await eventually(roundTrips, (count) => count >= before + 3);
  expect([...node.eventsOf('down'), ...peer.eventsOf('down')]).toEqual([]);
});

describe('stop leaves no handle behind, and the process exits', () => {
  it('during traffic in both directions', async () => {
    await using cluster = new Cluster(2);
    const [one, two] = await cluster.startPair();
    // These wait for queue space until the processes exit.
    void Promise.allSettled([one.call('send', 2, 100_000, 150_000), two.call('send', 1, 100_000, 5000)]);
    await Promise.all([untilReceived(one, two, 200), untilReceived(two, one, 200)]);
    await expectCleanStop(one);
    expect(['stopped', 'ended', 'reset']).toContain((await two.about(1, 'down')).reason);
    await expectCleanStop(two);
  });

  it('when the peer is frozen and the queue is full', async () => {
    await using cluster = new Cluster(2);
    const [one, two] = await cluster.startPair();
    two.signal('SIGSTOP');
    await one.call('fillQueue', 2);
    await expectCleanStop(one);
  });

  it('during a backoff', async () => {
    await using cluster = new Cluster(2);
    const node = await cluster.start(1, { minBackoffMs: 600_000, maxBackoffMs: 600_000 });
    expect((await node.about(2, 'connectFailed')).failure).toBe('refused');
    await expectCleanStop(node);
  });

  it('before start has finished', async () => {
    await using cluster = new Cluster(2);
    const node = cluster.spawn(2);
    await node.call('startAndStop', cluster.optionsOf(2));
    await expectCleanStop(node);
  });

  it('after start has failed because the port is in use', async () => {
    await using cluster = new Cluster(1);
    await cluster.start(1);
    const node = cluster.spawn(1);
    await expect(node.call('start', cluster.optionsOf(1))).rejects.toThrow('EADDRINUSE');
    await expectCleanStop(node);
  });
});

const skipped = noNamespaces === undefined ? '' : ` (skipped: ${noNamespaces})`;

describe.skipIf(noNamespaces !== undefined)(`in network namespaces${skipped}`, () => {
  it.each(roles)('the %s reports a partitioned peer as silent but not gone, and reconnects', async (_, id) => {
    using network = new Namespaces(2);
    await using cluster = new Cluster(network);
    const [node, peer] = await cluster.startPair(id, shortIdleTimeout);
    network.cut(1, 2);
    network.cut(2, 1);
    expect((await node.about(peer.id, 'down')).reason).toBe('silent');
    network.heal();
    await peer.about(id, 'down');
    await untilMeshed([node, peer]);
    await exchange([node, peer]);
    expect([...node.eventsOf('gone'), ...peer.eventsOf('gone')]).toEqual([]);
  });

  it('a peer without a route is reported as unreachable', async () => {
    using network = new Namespaces(1);
    await using cluster = new Cluster(network);
    const node = await cluster.start(1, { peers: [{ id: 2, address: { host: '198.19.0.2', port: 7000 } }] });
    expect((await node.about(2, 'connectFailed')).failure).toBe('unreachable');
  });

  it('stop cancels a connection attempt that gets no response', async () => {
    using network = new Namespaces(2);
    await using cluster = new Cluster(network);
    network.cut(1, 2);
    const node = await cluster.start(1);
    await expect.poll(() => socketsOf(node.pid, 'connecting')).toHaveLength(1);
    await expectCleanStop(node);
  });
});
