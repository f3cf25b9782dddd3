import { startRaftNode } from '@streambus/raft-node';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { type AnyChannel, defineRequest } from '@streambus/transport';
import { expect, it, onTestFinished } from 'vitest';
import { createJournal } from './journal.ts';

const role = defineRequest<void, string>({ name: 'role' });

function createStarter() {
  const clock = createManualClock();
  const ports = {
    clock,
    disk: createMemoryDisk(),
    network: createMemoryNetwork({ clock }),
    random: createSeededRandom(1),
  };
  const peers = { 1: '127.0.0.1:7001', 2: '127.0.0.1:7002', 3: '127.0.0.1:7003' };
  const start = async (nodeId: number, channels: readonly AnyChannel[]) => {
    const options = { clusterId: 'test', nodeId, peers, directory: `/${nodeId}`, stateMachine: createJournal() };
    const node = await clock.until(startRaftNode({ ...options, channels }, ports));
    onTestFinished(() => clock.until(node.stop()));
    return node;
  };
  return { clock, start };
}

it('every node calls the leader on its Raft port, and its calls end when it stops', async () => {
  const { clock, start } = createStarter();
  const nodes = [await start(1, [role]), await start(2, [role]), await start(3, [role])] as const;
  for (const node of nodes) node.messenger.handle(role, () => node.status().role);
  for (const node of nodes) {
    await clock.until(node.readBarrier());
    expect(await clock.until(node.messenger.request(node.status().leader, role, undefined))).toBe('leader');
  }
  await clock.until(nodes[1].stop());
  await clock.advance(100);
  const waiting = nodes[0].messenger.request(2, role, undefined).catch((error: unknown) => error);
  await clock.until(nodes[0].stop());
  expect(await waiting).toMatchObject({ code: 'MESSENGER_STOPPED', outcome: 'rejected' });
});

it('refuses a channel with a reserved name', async () => {
  await expect(createStarter().start(1, [defineRequest({ name: 'raft.mine' })])).rejects.toMatchObject({
    code: 'RAFT_NODE_OPTIONS_INVALID',
    message: expect.stringContaining('"raft."'),
  });
});
