import type { MembershipChange } from '@streambus/raft-node';
import type { Namespaces } from '@streambus-testing/namespaces';
import { eventually } from '@streambus-testing/processes';
import type { StoreProcesses } from './store-processes.ts';

/** A healthy cluster of three, in a network with room for a fourth node. */
interface Target {
  readonly cluster: StoreProcesses;
  readonly network: Namespaces;
  readonly leader: number;
  readonly follower: number;
}

/** Calls that complete around each step of a fault. */
const calls = 200;

async function kill({ cluster }: Target, id: number): Promise<void> {
  await cluster.underLoad(calls, () => cluster.node(id).kill());
  await cluster.start([id], 'refuse');
}

async function cut(
  { cluster, network }: Target,
  links: readonly (readonly [from: number, to: number])[],
): Promise<void> {
  await cluster.underLoad(calls, () => {
    for (const [from, to] of links) network.cut(from, to);
  });
  await cluster.underLoad(calls, () => network.heal());
}

const linksFrom = ({ cluster }: Target, id: number): [number, number][] =>
  cluster.members.filter((other) => other !== id).map((other) => [id, other]);
const linksTo = (target: Target, id: number): [number, number][] =>
  linksFrom(target, id).map(([from, to]) => [to, from]);

/** Adds the spare node and removes a member, which becomes the spare one. */
async function replace({ cluster, network }: Target, id: number): Promise<void> {
  const spare = network.peers.find((peer) => !cluster.members.includes(peer.id))?.id ?? 0;
  const others = cluster.members.filter((other) => other !== id);
  const via = cluster.node(others[0] ?? 0);
  const change = (wanted: MembershipChange): Promise<void> =>
    cluster.underLoad(calls / 2, () => eventually(() => via.call('changeMembership', wanted), Boolean));
  await change({ type: 'addLearner', id: spare, address: cluster.addressOf(spare) });
  await cluster.start([spare], 'join');
  await cluster.node(spare).call('leader');
  await change({ type: 'promote', id: spare });
  await change({ type: 'remove', id });
  await cluster.discard(id);
  cluster.members = [...others, spare];
}

/** Restarts a node on an empty directory. The load lasts until it votes again. */
async function wipe({ cluster }: Target, id: number): Promise<void> {
  await cluster.underLoad(calls, () => cluster.discard(id));
  await cluster.start([id], 'enroll');
  let hasEnded = false;
  const promoted = eventually(() => cluster.node(id).call('isVoter'), Boolean).finally(() => {
    hasEnded = true;
  });
  const load = async (): Promise<void> => {
    while (!hasEnded) await cluster.underLoad(calls / 20);
  };
  await Promise.all([promoted, load()]);
}

/** Each injects a fault under load, and repairs it. */
type Faults = Readonly<Record<string, (target: Target) => Promise<void>>>;

export const outages: Faults = {
  'kill the leader': (target) => kill(target, target.leader),
  'kill a follower': (target) => kill(target, target.follower),
  'kill all nodes': ({ cluster }) =>
    cluster.underLoad(calls, async () => {
      await Promise.all(cluster.members.map((id) => cluster.node(id).kill()));
      await cluster.start(cluster.members, 'refuse');
    }),
  async 'freeze the leader'({ cluster, leader }) {
    await cluster.underLoad(calls, () => cluster.node(leader).signal('SIGSTOP'));
    await cluster.underLoad(calls, () => cluster.node(leader).signal('SIGCONT'));
  },
  'isolate the leader': (target) =>
    cut(target, [...linksFrom(target, target.leader), ...linksTo(target, target.leader)]),
  'isolate a follower': (target) =>
    cut(target, [...linksFrom(target, target.follower), ...linksTo(target, target.follower)]),
  'drop packets to the leader': (target) => cut(target, linksTo(target, target.leader)),
  'drop packets from the leader to a follower': (target) => cut(target, [[target.leader, target.follower]]),
};

export const replacements: Faults = {
  'replace the leader': (target) => replace(target, target.leader),
  'replace a follower': (target) => replace(target, target.follower),
};

/** For a cluster whose nodes enroll. */
export const wipes: Faults = {
  'wipe the leader': (target) => wipe(target, target.leader),
  'wipe a follower': (target) => wipe(target, target.follower),
};
