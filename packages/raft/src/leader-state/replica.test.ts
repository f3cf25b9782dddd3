import { describe, expect, it } from 'vitest';
import { EntryType } from '../types/entry.ts';
import { logIndex as at, nodeId, noLimit, term } from '../types/identifiers.ts';
import { Replica } from './replica.ts';

const first = at(1);

/** A peer of a leader whose log ended at 10 when it was elected. */
function probing(probeTimeoutTicks = 0): Replica {
  return Replica.inherited(nodeId(2), at(10), { maxInflightMessages: 2, maxInflightBytes: noLimit, probeTimeoutTicks });
}

function streaming(): Replica {
  const replica = probing();
  replica.acknowledged(at(10), first, at(0));
  return replica;
}

function awaitingSnapshot(): Replica {
  const replica = probing(5);
  send(replica, 1);
  replica.sentSnapshot(at(20));
  return replica;
}

function send(replica: Replica, count: number, { commit = 0, now = 0 } = {}): void {
  const entries = Array.from({ length: count }, (_, offset) => {
    return { term: term(1), index: at(replica.next + offset), type: EntryType.normal, data: new Uint8Array(5) };
  });
  replica.sentAppend(entries, at(commit), now);
}

describe('a replica that is probed', () => {
  it('gets one append with entries at a time, and any number without', () => {
    const replica = probing();
    send(replica, 0);
    expect(replica.allowance).toBe('entries');
    send(replica, 3);
    expect(replica.status(false)).toMatchObject({ state: 'probe', next: 11, paused: true, inflightMessages: 0 });
    replica.answeredHeartbeat(0, at(10));
    expect(replica.allowance).toBe('entries');
  });

  it('is retried only after probeTimeoutTicks, or after it was unreachable', () => {
    const replica = probing(5);
    send(replica, 1, { now: 100 });
    replica.answeredHeartbeat(104, at(10));
    expect(replica.allowance).toBe('nothing');
    replica.answeredHeartbeat(105, at(10));
    expect(replica.allowance).toBe('entries');

    send(replica, 1, { now: 105 });
    replica.becameUnreachable(106);
    expect(replica.allowance).toBe('nothing');
    replica.answeredHeartbeat(106, at(10));
    expect(replica.allowance).toBe('entries');
  });

  it('streams from index 0 only if that was the guess, and is not paused by being unreachable', () => {
    const replica = probing();
    replica.becameUnreachable(0);
    expect([replica.acknowledged(at(0), first, at(0)), replica.allowance]).toEqual(['nothingNew', 'entries']);
    replica.rejected(at(10), at(0));
    expect(replica.acknowledged(at(0), first, at(0))).toBe('stored');
  });

  it('follows a hint, goes back at least one entry, and ignores an outdated rejection', () => {
    const replica = probing();
    send(replica, 1);
    expect([replica.rejected(at(9), at(2)), replica.allowance]).toEqual(['nothingNew', 'nothing']);
    expect([replica.rejected(at(10), at(6)), replica.next, replica.allowance]).toEqual(['needsAppend', 7, 'entries']);
    expect([replica.rejected(at(6), at(50)), replica.next]).toEqual(['needsAppend', 6]);
  });

  it('never goes back behind match, and streams again when match is confirmed', () => {
    const replica = streaming();
    replica.becameUnreachable(0);
    expect([replica.rejected(at(10), at(2)), replica.next]).toEqual(['needsAppend', 11]);
    expect([replica.acknowledged(at(9), first, at(0)), replica.status(false).state]).toEqual(['nothingNew', 'probe']);
    expect([replica.acknowledged(at(10), first, at(0)), replica.status(false).state]).toEqual(['stored', 'replicate']);
  });
});

describe('a replica that is streamed to', () => {
  it('gets appends until its window is full, then one empty append per heartbeat response', () => {
    const replica = streaming();
    send(replica, 2);
    send(replica, 1);
    expect(replica.status(false)).toMatchObject({ next: 14, paused: true, inflightBytes: 15, inflightFull: true });
    replica.answeredHeartbeat(0, at(10));
    expect(replica.allowance).toBe('emptyAppend');
    send(replica, 0);
    expect([replica.acknowledged(at(10), first, at(0)), replica.allowance]).toEqual(['nothingNew', 'nothing']);
    replica.acknowledged(at(12), first, at(0));
    expect(replica.status(false)).toMatchObject({ match: 12, next: 14, paused: false, inflightMessages: 1 });
  });

  it('has a full window at exactly the byte limit, until whole appends are acknowledged', () => {
    const replica = Replica.inherited(nodeId(2), at(10), {
      maxInflightMessages: 9,
      maxInflightBytes: 15,
      probeTimeoutTicks: 0,
    });
    const allowanceAfter = (index: number) => {
      replica.acknowledged(at(index), first, at(0));
      return replica.allowance;
    };
    allowanceAfter(10);
    send(replica, 2);
    send(replica, 1);
    expect([10, 11, 12].map(allowanceAfter)).toEqual(['nothing', 'emptyAppend', 'entries']);
    send(replica, 1);
    allowanceAfter(14);
    expect(replica.status(false)).toMatchObject({ inflightMessages: 0, inflightBytes: 0 });
  });

  it('is probed from match after a rejection that is not outdated', () => {
    const replica = streaming();
    send(replica, 3);
    expect(replica.rejected(at(10), at(4))).toBe('nothingNew');
    expect(replica.rejected(at(13), at(12))).toBe('needsAppend');
    expect(replica.status(false)).toMatchObject({ state: 'probe', next: 11, paused: false, inflightMessages: 0 });
  });

  it('is worth an append for the commit index only if it can use it', () => {
    const replica = streaming();
    send(replica, 2, { commit: 10 });
    expect(replica.acknowledged(at(11), first, at(10))).toBe('stored');
    expect(replica.acknowledged(at(12), first, at(11))).toBe('storedWithOldCommit');
    send(replica, 1, { commit: 13 });
    expect(replica.acknowledged(at(13), first, at(15))).toBe('stored');
    send(replica, 2, { commit: 15 });
    replica.becameUnreachable(0);
    expect(replica.acknowledged(at(15), first, at(15))).toBe('storedWithOldCommit');
  });

  it('needs an append after a heartbeat response unless it is known to have the whole log', () => {
    expect(streaming().answeredHeartbeat(0, at(11))).toBe('needsAppend');
    const replica = streaming();
    expect(replica.answeredHeartbeat(0, at(10))).toBe('nothingNew');
    replica.becameUnreachable(0);
    expect(replica.answeredHeartbeat(0, at(10))).toBe('needsAppend');
  });
});

describe('a replica that awaits a snapshot', () => {
  it('gets nothing until the log can serve it again', () => {
    const replica = awaitingSnapshot();
    replica.answeredHeartbeat(100, at(10));
    replica.acknowledged(at(14), at(16), at(0));
    expect(replica.status(false)).toMatchObject({ state: 'snapshot', pendingSnapshot: 20, next: 21, paused: true });
    replica.acknowledged(at(15), at(16), at(0));
    expect(replica.status(false)).toMatchObject({ state: 'replicate', pendingSnapshot: 0, next: 16, paused: false });
  });

  it.each([
    ['finished', 21],
    ['failed', 1],
  ] as const)('is probed when it has %s, without waiting for an earlier probe', (result, next) => {
    const replica = awaitingSnapshot();
    replica.snapshotEnded(result, 1);
    expect(replica.status(false)).toMatchObject({ state: 'probe', next, paused: true, pendingSnapshot: 0 });
    replica.answeredHeartbeat(1, at(10));
    expect(replica.allowance).toBe('entries');
  });

  it('keeps waiting after a repeated acknowledgement, and continues after one that passes the snapshot', () => {
    const replica = awaitingSnapshot();
    const acknowledge = () => replica.acknowledged(at(22), at(30), at(20));
    expect([acknowledge(), acknowledge()]).toEqual(['stored', 'nothingNew']);
    replica.snapshotEnded('finished', 0);
    expect(replica.status(false)).toMatchObject({ state: 'probe', match: 22, next: 23 });
  });

  it('cannot be sent one that is behind its log', () => {
    expect(() => streaming().sentSnapshot(at(9))).toThrow('match must be below next');
  });
});
