import { createMetadataStateMachine } from '@streambus/metadata';
import type { RaftNodeEvent, RaftNodeListener, RaftNodeStatus } from '@streambus/raft-node';
import { silentLogger } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type LeadershipTransferDependencies, transferMetadataLeadership } from './leadership-transfer.ts';

/** Hands over from broker 1, and tells to whom. */
async function heirOf(
  role: 'leader' | 'follower',
  members: readonly { readonly id: number; readonly match: number; readonly learner?: boolean }[],
  fenced: readonly number[] = [],
): Promise<readonly number[]> {
  const machine = createMetadataStateMachine();
  for (const { id: brokerId } of members) {
    const incarnation = `process-${brokerId}`;
    const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
    machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
    if (!fenced.includes(brokerId)) machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  const progress = new Map(members.map(({ id, match, learner = false }) => [id, { match, learner }]));
  const heirs: number[] = [];
  const node = {
    status: () => ({ nodeId: 1, role, progress }) as unknown as RaftNodeStatus,
    transferLeadership: async (to: number) => void heirs.push(to),
    subscribe: () => () => {},
  };
  await transferMetadataLeadership({ node, store: { state: machine.state }, logger: silentLogger });
  return heirs;
}

it.each([
  { what: 'the most up-to-date voter', fenced: [], heirs: [3] },
  { what: 'no fenced broker', fenced: [3], heirs: [2] },
  { what: 'no broker while all others are fenced', fenced: [2, 3], heirs: [] },
])('the leadership is transferred to $what, and never to a learner', async ({ fenced, heirs }) => {
  const members = [
    { id: 1, match: 9 },
    { id: 2, match: 7 },
    { id: 3, match: 8 },
    { id: 4, match: 9, learner: true },
  ];
  expect(await heirOf('leader', members, fenced)).toEqual(heirs);
  expect(await heirOf('follower', members, fenced)).toEqual([]);
});

it('a transfer ends when another voter wins the election', async () => {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2]) {
    const identity = { brokerId, incarnation: `process-${brokerId}` };
    machine.apply({ kind: 'registerBroker', ...identity, endpoints: [{ listener: 'kafka', host: 'h', port: 1 }] });
    machine.apply({ kind: 'unfenceBroker', ...identity });
  }
  const listeners = new Set<RaftNodeListener>();
  const node: LeadershipTransferDependencies['node'] = {
    status: () =>
      ({
        nodeId: 1,
        role: 'leader',
        progress: new Map([[2, { match: 1, learner: false }]]),
      }) as unknown as RaftNodeStatus,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    transferLeadership: (_to, { signal } = {}) =>
      new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason))),
  };
  const logger = createRecordingLogger();
  const over = transferMetadataLeadership({ node, store: { state: machine.state }, logger });
  const leads = (leader: number): void => {
    for (const listener of listeners) listener({ type: 'leader', leader, term: 2 } as RaftNodeEvent);
  };
  leads(0);
  expect(listeners.size).toBe(1);
  leads(3);
  await over;
  expect([listeners.size, logger.lines]).toEqual([0, []]);
});
