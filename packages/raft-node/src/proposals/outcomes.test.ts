import { getEventListeners } from 'node:events';
import { logIndex, term } from '@streambus/raft';
import { firstSeed } from '@streambus/runtime/seeds';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { changeEntry, type ScriptedNode, startFollower, startLeader } from '../../test/fixtures/scripted-node.ts';
import { entries, entry, showError, watch } from '../../test/fixtures/values.ts';
import { encode } from '../../test/journal.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { PendingProposals } from './pending-proposals.ts';

const data = encode('a');
const request = { type: 'propose', batch: 7, data: [encode('\0a'), encode('\0b')] } as const;

describe('a forwarded proposal', () => {
  it.each([true, false])(
    'gets the result of its own entry (placed before it is applied: %s)',
    async (isPlacedFirst) => {
      const script = await startFollower();
      const calls = [1, 2].map(() => watch(script.node.propose(data)));
      await (isPlacedFirst ? script.place(3) : script.clock.settle());
      await script.replicate(entries(2, 5, 2));
      if (!isPlacedFirst) await script.place(3);
      expect(calls.map(({ value }) => value)).toEqual([encode('2'), encode('3')]);
    },
  );

  it('takes no response from another node, or for an earlier run', async () => {
    const forward = async (script: ScriptedNode) => {
      const call = watch(script.node.propose(data));
      await script.tick();
      const [{ batch }] = script.takeForwards() as unknown as [{ batch: number }];
      return { call, refusal: { type: 'refused', batch, code: 'RAFT_NODE_QUEUE_FULL', message: '' } as const };
    };
    const script = await startFollower();
    const earlier = await forward(script);
    const again = await script.restart();
    const { call, refusal } = await forward(again);
    await again.deliver('forward', 2, earlier.refusal);
    await again.deliver('forward', 3, refusal);
    await again.notify('onPeerDown', 3);
    expect(call.state).toBe('pending');
    await again.deliver('forward', 2, refusal);
    expect(call.state).toBe('QUEUE_FULL rejected retriable');
  });

  it.each<[string, (script: ScriptedNode) => Promise<void>, (script: ScriptedNode) => Promise<void>]>([
    ['no response comes', (script) => script.tick(10), (script) => script.tick()],
    [
      'the connection is lost',
      (script) => script.notify('onPeerGone', 2).then(() => script.clock.advance(200)),
      (script) => script.notify('onPeerDown', 2),
    ],
    ['the leader changes', (script) => script.receive(3, 'heartbeat', { term: 3 }), ({ clock }) => clock.advance(100)],
    [
      'its entry is replaced',
      (script) => script.place(2).then(() => script.receive(2, 'heartbeat', { term: 3 })),
      (script) => script.replicate(entries(2, 2, 3), 1),
    ],
    [
      'no leader is left',
      async (script) => {
        await script.place(2);
        await script.notify('onPeerGone', 2);
        await script.clock.advance(200);
        await script.tick(5);
        await script.notify('onPeerDown', 2);
        await script.clock.advance(400);
      },
      ({ clock }) => clock.advance(100),
    ],
  ])('has an unknown outcome, and is not sent again, if %s', async (_, approach, lose) => {
    const script = await startFollower({ maxLeaderWaitMs: 300 });
    const call = watch(script.node.propose(data));
    await script.clock.settle();
    await approach(script);
    expect(call.state).toBe('pending');
    script.takeForwards();
    await lose(script);
    expect([call.state, script.takeForwards()]).toEqual(['LOST unknown retriable', []]);
    expect(script.node.status()).toMatchObject({ queuedProposals: 0, queuedProposalBytes: 0 });
  });

  it('waits for the connection for its own maxLeaderWaitMs, and is never sent after its rejection', async () => {
    const script = await startFollower({ maxLeaderWaitMs: 300 });
    await script.notify('onPeerDown', 2);
    const first = watch(script.node.propose(data, { signal: new AbortController().signal }));
    await script.clock.advance(200);
    const second = watch(script.node.propose(encode('b')));
    await script.clock.advance(100);
    expect([first.state, second.state]).toEqual(['NOT_LEADER rejected retriable', 'pending']);
    expect(first.error?.message).toMatch(/node 2, cannot be reached.*not connected to 2$/);
    await script.connect(2);
    expect(script.takeForwards()).toMatchObject([{ to: 2, data: [encode('\0b')] }]);
  });

  it('keeps its place around a membership change', async () => {
    const script = await startFollower();

    await script.notify('onPeerDown', 2);
    watch(script.node.propose(data));
    // Other changes enter the queue only after a read barrier.
    watch(script.node.changeMembership([{ type: 'remove', id: 3 }]));
    await script.clock.settle();
    for (const _ of [1, 2]) watch(script.node.propose(data));
    await script.connect(2);
    expect(script.takeForwards().map((sent) => (sent.type === 'propose' ? sent.data.length : sent.type))).toEqual([
      1,
      'change',
      2,
    ]);
  });
});

describe('forwarded proposals are appended', () => {
  it('by a leader, which reports their first index and its term', async () => {
    const script = await startLeader();
    await script.connect(4);
    for (const from of [2, 4]) await script.deliver('forward', from, request);
    expect(script.takeForwards()).toEqual([
      { to: 2, type: 'appended', batch: 7, firstIndex: 3, term: 3 },
      { to: 4, type: 'appended', batch: 7, firstIndex: 5, term: 3 },
    ]);
  });

  it('not for a removed node, which is told so only by a leader that has applied its own term', async () => {
    const script = await startFollower();
    for (const [step, code] of [
      [async () => {}, 'RAFT_NODE_NOT_LEADER'],
      [() => script.replicate([changeEntry(2, 2, { type: 'remove', id: 3 })]), 'RAFT_NODE_NOT_LEADER'],
      [() => script.lead(), 'RAFT_NODE_NOT_LEADER'],
      [() => script.acknowledge(2), 'RAFT_NODE_REMOVED'],
    ] as const) {
      await step();
      await script.deliver('forward', 3, request);
      expect(script.takeForwards()).toMatchObject([{ to: 3, type: 'refused', batch: 7, code }]);
    }
    expect(script.node.status().lastIndex).toBe(3);
    watch(script.node.changeMembership([{ type: 'addLearner', id: 3 }]));
    await script.clock.settle();
    await script.acknowledge(2);
    await script.deliver('forward', 3, request);
    expect(script.takeForwards().at(-1)?.type).toBe('appended');
  });

  it.each([
    ['QUEUE_FULL', ({ node }: ScriptedNode): Promise<unknown> => node.propose(new Uint8Array(1000))],
    ['NOT_LEADER', ({ node }: ScriptedNode) => node.transferLeadership(2)],
  ])('not by a leader that refuses its own with %s', async (code, block) => {
    const script = await startLeader({ snapshotAfterBytes: 1000, maxLogBytes: 1000 });
    watch(block(script));
    await script.clock.settle();
    const { lastIndex } = script.node.status();
    const calls = [script.node.propose(data), script.node.changeMembership([{ type: 'addLearner', id: 4 }])].map(
      watch<unknown>,
    );
    await script.deliver('forward', 3, request);
    expect(calls.map(({ state }) => state)).toEqual(Array(2).fill(`${code} rejected retriable`));
    expect([script.takeForwards(), script.node.status()]).toMatchObject([
      [{ code: `RAFT_NODE_${code}` }],
      { lastIndex },
    ]);
  });
});

describe('pending proposals', () => {
  const limits = { maxProposalBytes: 1000, maxQueuedProposalBytes: 1000 };

  it.each([
    [2, 3],
    [3, 2],
  ])('that the leaders of terms %i and %i place at one index leave it to the later term', async (...terms) => {
    const clock = createManualClock();
    const proposals = new PendingProposals(limits, clock);
    const calls = terms.map(() => watch(proposals.add(data, 1, undefined)));
    for (const [at, proposal] of proposals.take().entries()) {
      proposals.place(proposal, logIndex(6), term(terms[at] ?? 0));
      if (terms[at] === 3) proposals.onAppended([entry(5, 3)]);
    }
    proposals.onApplied(entry(6, 3), data);
    await clock.settle();
    expect(calls.map(({ state }) => state)).toEqual(
      terms.map((each) => (each === 3 ? 'resolved' : 'LOST unknown retriable')),
    );
    expect(proposals.bytes).toBe(0);
  });

  it('all end, and free their bytes and listeners once, in any order of events', async () => {
    const seed = firstSeed;
    const random = createSeededRandom(seed);
    const clock = createManualClock();
    const proposals = new PendingProposals(limits, clock);
    const error = () => new RaftNodeError('RAFT_NODE_LOST', 'lost');
    const calls: { readonly abort: AbortController; readonly call: { state: string } }[] = [];
    const taken = [...proposals.take()];
    let applied = 0;
    const nearby = () => entry(applied + random.below(3), 1 + random.below(3));
    const add = () => {
      const abort = new AbortController();
      calls.push({ abort, call: watch(proposals.add(data, 1, abort.signal)) });
    };
    const place = () => {
      const { index, term } = nearby();
      for (const proposal of taken.splice(-1)) proposals.place(proposal, index, term);
    };
    const common = [add, place, () => taken.push(...proposals.take())];
    const rare = [
      () => proposals.onAppended([nearby()]),
      () => proposals.onApplied(entry(++applied, 1 + random.below(3)), data),
      () => proposals.onRestored(logIndex(++applied)),
      () => proposals.refuse(taken.slice(-1), error),
      () => proposals.refuseWaiting(0, error),
      () => proposals.withdraw(() => random.below(2) === 0),
      () => proposals.abandonPlaced(error),
      () => proposals.endAll('RAFT_NODE_REMOVED', 'removed'),
      () => calls.at(-1)?.abort.abort(),
    ];
    for (let step = 0; step < 1500; step++) {
      const steps = random.below(4) === 0 ? rare : common;
      steps[random.below(steps.length)]?.();
      if (proposals.bytes !== proposals.count) expect.fail(`TEST_SEED=${seed}: the bytes are wrong after step ${step}`);
    }
    proposals.endAll('RAFT_NODE_STOPPED', 'stopped');
    await clock.settle();
    expect(
      calls.filter(
        ({ call, abort }) => call.state === 'pending' || getEventListeners(abort.signal, 'abort').length > 0,
      ),
    ).toEqual([]);
  });

  it('are accepted and batched up to exactly their limits', async () => {
    const proposals = new PendingProposals(
      { ...limits, maxQueuedProposalBytes: 151, maxMessageBytes: 356 },
      createManualClock(),
    );
    const add = async (size: number, signal?: AbortSignal) =>
      void proposals.add(new Uint8Array(size), size - 1, signal);
    expect(await add(101).catch(showError)).toBe('TOO_LARGE rejected');
    expect(await add(1, AbortSignal.abort()).catch(showError)).toBe('ABORTED rejected');
    for (const size of [100, 25, 25, 1]) await add(size);
    expect(await add(1).catch(showError)).toBe('QUEUE_FULL rejected retriable');
    expect([1, 2, 3].map(() => proposals.take().length)).toEqual([1, 2, 1]);
  });
});
