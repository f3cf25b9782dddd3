import { nodeId } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import { bytes, carrying, change, leader, members, newLeader, type ScriptedNode } from './scripted-node.ts';

const confirm = (node: ScriptedNode, round: number, from = 2): string[] =>
  node.receive('heartbeatResponse', { from, context: bytes(`${round}`) }).filter((line) => line.startsWith('read'));
const readsAtOnce = (node: ScriptedNode): boolean => node.read('now').includes('read now at 5');

describe('a read', () => {
  it('gets the commit index of its arrival, once voters confirm a round that began after it', () => {
    const node = leader({ confState: members([1, 2, 3], [4]) });
    node.propose('x');
    expect(node.read('a')).toEqual([2, 3, 4].map((to) => `heartbeat>${to} commit=5 context=1`));
    node.acknowledge(2);
    node.receive('readIndex', { from: 3, term: 0, entries: carrying('b') });
    node.receive('readIndex', { from: 1, term: 0, entries: carrying('c') });
    expect(node.tick()[0]).toBe('heartbeat>2 commit=6 context=3');
    expect(confirm(node, 3, 4)).toEqual([]);
    expect(confirm(node, 2)).toEqual(['read a at 5', 'readIndexResponse>3 index=6 entries=b']);
    expect([confirm(node, 2, 3), confirm(node, 3), confirm(node, 3, 3)]).toEqual([[], ['read c at 6'], []]);
    expect(node.read('d')[0]).toBe('heartbeat>2 commit=6 context=4');
  });

  it('is dropped without a context', () => {
    expect(leader().receive('readIndex')).toEqual([]);
  });

  it('waits for the first commit of the term, still needs a round then, and is served once', () => {
    const node = newLeader({ maxPendingReads: 2 });
    expect([...'abc'].flatMap((context) => node.read(context))).toEqual([]);
    expect(node.acknowledge(2).join()).not.toContain('read');
    expect(node.read('d')).toEqual([]);
    expect(confirm(node, 2)).toEqual(['read a at 5', 'read b at 5']);
    node.propose('x');
    expect(node.acknowledge(2).join()).not.toContain('heartbeat');
  });

  it('is deferred only up to maxPendingReads, even by a leader with a lease', () => {
    const node = newLeader({ maxPendingReads: 2, readOnlyMode: 'leaseBased' });
    node.tick();
    confirm(node, 1);
    expect([...'abc'].flatMap((context) => node.read(context))).toEqual([]);
    expect(node.acknowledge(2).filter((line) => line.startsWith('read'))).toEqual(['read a at 5', 'read b at 5']);
  });

  it('does not outlast its leadership, whose rounds confirm no later read', () => {
    const node = leader();
    node.read('a');
    node.raft.resign();
    node.receive('timeoutNow');
    node.receive('voteResponse');
    node.acknowledge(2);
    node.read('b');
    expect([confirm(node, 1), confirm(node, 2)]).toEqual([[], ['read b at 6']]);
  });

  it.each([
    [members([1], [2]), true],
    [members([1, 2]), false],
    [{ ...members([1]), votersOutgoing: [1, 2].map(nodeId) }, false],
  ])('needs no round only on the sole voter (%#)', (confState, atOnce) => {
    expect(readsAtOnce(leader({ confState }))).toBe(atOnce);
  });

  it('needs both halves of a joint membership', () => {
    const node = leader({ confState: { ...members([1, 2]), votersOutgoing: [1, 3].map(nodeId) } });
    node.read('a');
    expect([confirm(node, 1, 2), confirm(node, 1, 3)]).toEqual([[], ['read a at 5']]);
  });
});

it.each<[string, boolean, (node: ScriptedNode) => void]>([
  ['tick 9', true, (node) => node.tick(4)],
  ['tick 10', false, (node) => node.tick(5)],
  ['a proposal', true, (node) => node.propose('x')],
  ['a change', false, (node) => node.apply(change('addLearnerNode', 4))],
  ['a cancelled transfer', false, (node) => [node.transferTo(2), node.transferTo(1), confirm(node, 5)]],
  [
    'a transfer and a change',
    false,
    (node) => [node.transferTo(2), confirm(node, 2), node.apply(change('removeNode', 3)), confirm(node, 5)],
  ],
])('a lease from the heartbeat of tick 1, confirmed at tick 5, holds after %s: %s', (_, holds, event) => {
  const node = leader({ readOnlyMode: 'leaseBased' });
  node.tick(5);
  confirm(node, 1);
  event(node);
  expect(readsAtOnce(node)).toBe(holds);
});
