import type { StateMachine } from '@streambus/raft-node';
import { startTestCluster, startTestNode } from '@streambus/raft-node/testing';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings, recordWarnings } from './warnings.ts';

/** Reads its input as late as `Iterator.prototype.map` does. */
function* encodeLazily(counts: Iterable<number>, pieceBytes: number): Iterable<Uint8Array> {
  for (const count of counts) yield new Uint8Array(pieceBytes).fill(count);
}

describe('a snapshot that iterates over the live state', () => {
  /** Counts in the last of its pieces. */
  async function countAcrossRestart(pieceBytes: number, declared: Partial<StateMachine>) {
    const create = () => {
      const counts = new Map([0, 1, 2].map((key) => [key, 0]));
      const machine: StateMachine = {
        ...declared,
        apply: () => Uint8Array.of(counts.set(2, (counts.get(2) ?? 0) + 1).size),
        snapshot: () => encodeLazily(counts.values(), pieceBytes),
        restore: (bytes) => void counts.set(2, bytes.at(-1) ?? 0),
      };
      return { machine, count: () => counts.get(2) };
    };
    const clock = createManualClock();
    // The snapshot file is slow, so that entries are applied while it is written.
    const slow = (resolve: () => void) => void clock.setTimer(50, resolve);
    const disk = createMemoryDisk({
      beforeOperation: ({ path }) => (path.endsWith('snapshot.tmp') ? new Promise(slow) : undefined),
    });
    const options = { clock, disk, storage: { directory: '/raft' } };
    {
      await using test = await startTestNode(create().machine, options);
      await test.propose(encode('before'));
      await clock.until(Promise.all([test.node.takeSnapshot(), test.node.propose(encode('during'))]));
    }
    const after = create();
    await using _restarted = await startTestNode(after.machine, options);
    return after.count();
  }

  it('is copied at once if it is small', async () => {
    using warnings = recordWarnings();
    expect([await countAcrossRestart(100, {}), warnings.all]).toEqual([2, []]);
  });

  it('causes a warning if it is large, and is copied with the option that this names', async () => {
    using warnings = recordWarnings();
    expect([await countAcrossRestart(600_000, { hasImmutableSnapshots: false }), warnings.all]).toEqual([2, []]);
    await countAcrossRestart(600_000, {});
    expect(warnings.all).toEqual([expect.stringContaining('set hasImmutableSnapshots')]);
  });
});

describe('a snapshot that throws', () => {
  const unserializable = (): Uint8Array => encode(JSON.stringify(1n));

  it('stops no node, is reported, and is taken once it works', async () => {
    using warnings = recordWarnings();
    let isBroken = true;
    const create = (): StateMachine => {
      const journal = createJournal();
      return { ...journal, snapshot: () => (isBroken ? unserializable() : journal.snapshot()) };
    };
    await using cluster = await startTestCluster(create, { snapshotAfterEntries: 3 });
    const { node } = cluster.member(await cluster.leader());
    for (const text of 'abcdefgh') await cluster.clock.until(node.propose(encode(text)));
    await expect(cluster.clock.until(node.takeSnapshot())).rejects.toThrow('BigInt');
    expect(cluster.living.map((each) => each.node.status().phase)).toEqual(['running', 'running', 'running']);
    expect(warnings.all).toEqual([1, 2, 3].map(() => expect.stringMatching(/cannot write a snapshot.*BigInt/)));
    isBroken = false;
    await cluster.clock.until(
      node.waitFor(({ snapshotIndex }) => snapshotIndex > 8),
      { limitMs: 10_000 },
    );
  });

  it('is named when the log is full', async () => {
    const limits = { snapshotAfterBytes: 100, maxLogBytes: 300 };
    await using test = await startTestNode({ ...createJournal(), snapshot: unserializable }, limits);
    await test.propose(new Uint8Array(400));
    await expect(test.propose(encode('a'))).rejects.toThrow(/maxLogBytes is 300; the last snapshot failed.*BigInt/);
  });

  it('fails a strict node', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using test = await startTestNode({ ...createJournal(), snapshot: unserializable }, { strict: true });
    await expect(test.clock.until(test.node.takeSnapshot())).rejects.toThrow('BigInt');
    expect(test.node.status().phase).toBe('failed');
  });
});
