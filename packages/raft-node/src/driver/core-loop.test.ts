import { describe, expect, it, vi } from 'vitest';
import { startFollower } from '../../test/fixtures/scripted-node.ts';
import { entries, position, watch } from '../../test/fixtures/values.ts';
import { encode } from '../../test/journal.ts';

describe('forwarding', () => {
  it('rejects a proposal that the transport does not queue', async () => {
    const script = await startFollower();
    script.isQueueFull = true;
    const call = watch(script.node.propose(encode('a')));
    await script.clock.settle();
    expect([call.state, script.node.status().queuedProposals]).toEqual(['NOT_LEADER rejected retriable', 0]);
  });

  it("rejects a refused proposal with the leader's reason", async () => {
    const script = await startFollower();
    const call = watch(script.node.propose(encode('a')));
    await script.clock.settle();
    const [batch = 0] = script.takeForwards().flatMap((sent) => ('batch' in sent ? sent.batch : []));
    await script.deliver('forward', 2, { type: 'refused', batch, code: 'RAFT_NODE_QUEUE_FULL', message: 'full' });
    expect([call.state, call.error?.message]).toEqual(['QUEUE_FULL rejected retriable', 'full']);
  });
});

/** A follower that has stored the entries 2 to 9, each of which takes `entryMs` to apply. */
async function startSlowFollower(entryMs: number) {
  const script = await startFollower();
  const { clock, journal } = script;
  await script.replicate(entries(2, 9, 2), 1);
  const startMs = clock.monotonicMs();
  const apply = vi.spyOn(journal, 'apply');
  vi.spyOn(clock, 'monotonicMs').mockImplementation(() => startMs + entryMs * apply.mock.calls.length);
  /** Holds back the turn that the loop requests after this entry. @returns a function that runs it */
  const pauseAfter = (index: number) => {
    const nextTurn = clock.nextTurn.bind(clock);
    let held: (() => void) | undefined;
    vi.spyOn(clock, 'nextTurn').mockImplementation((callback) => {
      if (held === undefined && script.node.status().applied === index) held = callback;
      else nextTurn(callback);
    });
    return () => {
      held?.();
      return clock.settle();
    };
  };
  return { script, pauseAfter, commit: (commit: number) => script.receive(2, 'heartbeat', { commit }) };
}

describe('applying', () => {
  it('takes one turn for entries that fit into its budget', async () => {
    const { script, commit } = await startSlowFollower(1);
    await commit(3);
    expect(script.applyTurns).toEqual(['2 in 2 ms']);
  });

  it('yields within a batch, and takes no snapshot there', async () => {
    const { script, commit, pauseAfter } = await startSlowFollower(3);
    const resume = pauseAfter(3);
    await commit(4);
    const snapshot = watch(script.node.takeSnapshot());
    expect(script.applyTurns).toEqual(['2 in 6 ms']);
    await resume();
    expect([script.applyTurns, snapshot.value]).toEqual([['2 in 6 ms', '1 in 3 ms'], 4]);
  });

  it('keeps the order of batches that arrive meanwhile, and gives them one budget', async () => {
    const { script, commit, pauseAfter } = await startSlowFollower(2.5);
    const resume = pauseAfter(3);
    for (const index of [4, 5, 6, 7]) await commit(index);
    expect(script.journal.entries).toEqual(['2:2', '3:2']);
    await resume();
    expect(script.journal.entries).toEqual(['2:2', '3:2', '4:2', '5:2', '6:2', '7:2']);
    expect(script.applyTurns).toEqual(['2 in 5 ms', '2 in 5 ms', '2 in 5 ms']);
  });

  it('restores a snapshot at its place in the queue', async () => {
    const { script, commit, pauseAfter } = await startSlowFollower(6);
    const resume = pauseAfter(2);
    await commit(3);
    await script.install(position(20, 2));
    await script.replicate(entries(21, 22, 2));
    expect(script.journal.entries).toEqual(['2:2']);
    await resume();
    expect(script.journal.entries).toEqual(['snapshot', '21:2', '22:2']);
  });
});
