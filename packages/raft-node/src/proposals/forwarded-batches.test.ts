import { nodeId } from '@streambus/raft';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { ForwardedBatches } from './forwarded-batches.ts';
import { PendingProposals } from './pending-proposals.ts';

const leader = nodeId(1);
const timeoutTicks = 10;

/** A forwarder with one proposal under way to node 1. */
function rig() {
  const proposals = new PendingProposals({ maxProposalBytes: 10, maxQueuedProposalBytes: 100 }, createManualClock());
  const forwarder = new ForwardedBatches(proposals, timeoutTicks, 1);
  const end = proposals.add(Uint8Array.of(1), 1, undefined).catch((error: unknown) => error);
  const forward = (): void => forwarder.add(forwarder.takeNumber(), leader, proposals.take());
  const tick = (times: number): void => {
    for (let count = 0; count < times; count++) forwarder.onTick();
  };
  return { proposals, forwarder, end, forward, tick };
}

describe('what is forwarded', () => {
  it('without a response in time may have been accepted', async () => {
    const { forward, end, tick, proposals } = rig();
    forward();
    tick(timeoutTicks);
    expect(proposals.count).toBe(1);
    tick(1);
    expect(await end).toMatchObject({ code: 'RAFT_NODE_LOST', outcome: 'unknown', retriable: true });
  });

  it('to a leader that was lost may have been taken', async () => {
    const { forward, forwarder, end, proposals } = rig();
    forward();
    forwarder.onPeerLost(nodeId(2));
    expect(proposals.count).toBe(1);
    forwarder.onPeerLost(leader);
    expect(await end).toMatchObject({ code: 'RAFT_NODE_LOST', outcome: 'unknown', retriable: true });
  });

  it('to one that leads no more is waited for until the next tick, and to one that still leads as before', async () => {
    const { forward, forwarder, end, tick, proposals } = rig();
    forward();
    forwarder.onLeader(leader);
    tick(1);
    expect(proposals.count).toBe(1);
    forwarder.onLeader(nodeId(2));
    expect(proposals.count).toBe(1);
    tick(1);
    expect(await end).toMatchObject({ code: 'RAFT_NODE_LOST', outcome: 'unknown', retriable: true });
  });
});
