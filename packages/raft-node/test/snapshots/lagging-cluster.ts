import type { RaftNode, RaftNodeEvent, SnapshotTransfer } from '@streambus/raft-node';
import { startTestCluster, type TestCluster, type TestClusterOptions } from '@streambus/raft-node/testing';
import { expect } from 'vitest';
import { type BulkyJournal, createBulkyJournal } from '../bulky-journal.ts';
import { encode } from '../journal.ts';

export const mebibyte = 1024 * 1024;
export const bulkBytes = 12 * mebibyte;
export const silenceMs = 2500;

type Cluster = TestCluster<BulkyJournal>;
type TransferEvent = Extract<RaftNodeEvent, { readonly type: 'snapshotTransfer' }>;

export function startCluster(bytes: number, options: TestClusterOptions = {}): Promise<Cluster> {
  return startTestCluster(() => createBulkyJournal(bytes), { snapshotAfterEntries: 1000, ...options });
}

/** Proposes so many entries on a node, and waits for their responses. */
export async function propose(cluster: Cluster, id: number, name: string, count: number): Promise<void> {
  const { node } = cluster.member(id);
  await cluster.clock.until(
    Promise.all(Array.from({ length: count }, (_, at) => node.propose(encode(`${name} ${at}`)))),
  );
}

/** Two that live, the leader first, and one that is killed, and lacks what the others have compacted. */
export async function withLaggard(cluster: Cluster): Promise<{ leader: number; other: number; laggard: number }> {
  const leader = await cluster.leader();
  const [other, laggard] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
  await cluster.kill(laggard);
  // For one that was heard a moment ago the leader would keep its log.
  await cluster.clock.advance(silenceMs);
  for (let round = 0; round < 4; round++) await propose(cluster, leader, `missed ${round}`, 100);
  // Whatever is taken by itself is taken by now, and nobody lacks anything who lives; then there is one that has it all.
  await cluster.clock.advance(100);
  await cluster.clock.until(cluster.member(leader).node.takeSnapshot());
  return { leader, other, laggard };
}

/** Lets time pass until it is so. */
export async function until(cluster: Cluster, isSo: () => boolean): Promise<void> {
  for (let left = 20_000; !isSo(); left--) {
    if (left === 0) throw new Error(`after 20 s it is not so: ${isSo}`);
    await cluster.clock.advance(1);
  }
}

export function transfer(node: RaftNode, direction: SnapshotTransfer['direction']): SnapshotTransfer | undefined {
  return node.status().transfers.find((one) => one.direction === direction);
}

/** Lets time pass until so many bytes are there. */
export async function untilReceived(cluster: Cluster, id: number, bytes: number): Promise<SnapshotTransfer> {
  let found: SnapshotTransfer | undefined;
  await until(cluster, () => {
    found = transfer(cluster.member(id).node, 'receiving');
    return (found?.doneBytes ?? 0) >= bytes;
  });
  return found as SnapshotTransfer;
}

export function transferEvents(node: RaftNode): TransferEvent[] {
  const events: TransferEvent[] = [];
  node.subscribe((event) => {
    if (event.type === 'snapshotTransfer') events.push(event);
  });
  return events;
}

/** Lets time pass until every node has what the leader has, and compares. */
export async function untilEqual(cluster: Cluster): Promise<void> {
  const leader = cluster.member(await cluster.leader());
  for (const { node } of cluster.living) await cluster.clock.until(node.readBarrier());
  for (const { node, machine } of cluster.living) {
    await until(cluster, () => node.status().applied === leader.node.status().applied);
    expect(machine.entries).toEqual(leader.machine.entries);
    expect(node.status().members).toEqual(leader.node.status().members);
  }
}
