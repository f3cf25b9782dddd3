import { answersToEach, checkEach, type SingleCommand, submitEach } from '@streambus/metadata';
import { expect, it, vi } from 'vitest';
import { configure, createTopic, identity } from './cluster.ts';
import { smallState } from './full-state.ts';
import { bench } from './store-bench.ts';

const allocate: SingleCommand = { kind: 'allocateProducerIds', ...identity(1), count: 1 };
const remove = (name: string): SingleCommand => ({ kind: 'deleteTopic', name });

function setUp() {
  const parts = bench();
  parts.machine.restore(smallState());
  return parts;
}

it.each([
  [0, 0],
  [200, 1],
  [201, 2],
])('%i commands get a result each, in order, from %i log entries', async (count, entries) => {
  const parts = setUp();
  const results = await answersToEach(parts, new Array(count).fill(allocate));
  expect(results.map((each) => each.status === 'applied' && each.result)).toEqual(
    Array.from({ length: count }, (_, firstProducerId) => ({ kind: allocate.kind, firstProducerId, count: 1 })),
  );
  expect([parts.store.state.nextProducerId, parts.proposer.submittedAtMs.length]).toEqual([count, entries]);
});

it('refused commands cost one more log entry together, and the others are applied once', async () => {
  const parts = setUp();
  // Each command is checked in a turn of its own.
  let nowMs = 0;
  const clock = { ...parts.clock, nextTurn: parts.clock.nextTurn.bind(parts.clock), monotonicMs: () => 1000 * nowMs++ };
  const commands = [allocate, remove('t'), remove('t'), remove('a'), allocate, remove('b')];
  const unknown = (name: string) => ({ code: 'UNKNOWN_TOPIC', message: `there is no topic "${name}"` });
  const refusals = await parts.clock.until(submitEach({ ...parts, clock }, commands));
  expect(refusals).toEqual([undefined, undefined, unknown('t'), unknown('a'), undefined, unknown('b')]);
  expect([parts.store.state.nextProducerId, parts.store.state.topics.size]).toEqual([2, 0]);
  expect(parts.proposer.submittedAtMs).toHaveLength(2);
});

it.each(Object.entries({ checkEach, submitEach }))('%s refuses nothing because of a stale state', async (_, each) => {
  const parts = setUp();
  parts.proposer.readBarrier = async () => {
    await Promise.resolve();
    parts.machine.apply(createTopic('new', 2, [[1]]));
  };
  const refusals = await each(parts, [remove('absent'), remove('new')]);
  expect(refusals.map((refusal) => refusal?.code)).toEqual(['UNKNOWN_TOPIC', undefined]);
  expect(parts.store.state.topics.has('new')).toBe(each === checkEach);
});

it.each(Object.entries({ checkEach, submitEach }))(
  '%s refuses invalid settings, within the deadline of its caller',
  async (_, each) => {
    const parts = setUp();
    const spies = [vi.spyOn(parts.store, 'read'), vi.spyOn(parts.store, 'submit')];
    const commands = ['1', 'x'].map((value) => configure('t', 'retention.ms', value));
    expect(await each(parts, commands, { timeoutMs: 7 })).toMatchObject([undefined, { code: 'INVALID_CONFIG' }]);
    for (const { mock } of spies) for (const call of mock.calls) expect(call.at(-1)).toMatchObject({ timeoutMs: 7 });
  },
);

it('an unknown outcome is an error, and is not submitted again', async () => {
  const parts = setUp();
  parts.proposer.script.push('forgotten');
  await expect(submitEach(parts, [allocate])).rejects.toMatchObject({ code: 'METADATA_OUTCOME_UNKNOWN' });
  expect(parts.proposer.submittedAtMs).toHaveLength(1);
});

it('returns the refusal of a single command without asking the controller again', async () => {
  const parts = setUp();
  vi.spyOn(parts.store, 'read').mockRejectedValue(new Error('no controller'));
  expect(await submitEach(parts, [remove('a')])).toMatchObject([{ code: 'UNKNOWN_TOPIC' }]);
});
