import { expect, it } from 'vitest';
import type { StateMachine } from '../api/state-machine.ts';
import { SessionedStateMachine } from './sessioned-state-machine.ts';

function* copyFirst(bytes: Uint8Array): Iterable<Uint8Array> {
  const copy = bytes.slice();
  yield copy.subarray(0, 1);
  yield copy.subarray(1);
}

function* viewsOf(bytes: Uint8Array): Iterable<Uint8Array> {
  yield bytes.subarray(0, 1);
  yield bytes.subarray(1);
}

it.each<[string, (bytes: Uint8Array) => StateMachine['snapshot']]>([
  ['a method that returns a generator, which copies first', (bytes) => () => copyFirst(bytes)],
  ['a generator method that yields the live state', (bytes) => viewsOf.bind(undefined, bytes)],
])('the snapshot of %s has no later change', (_, snapshotOf) => {
  const bytes = Uint8Array.of(1, 2);
  const machine = new SessionedStateMachine({ apply: ({ data }) => data, snapshot: snapshotOf(bytes), restore() {} });
  const { state } = machine.snapshot();
  bytes.fill(9);
  expect([...state]).toEqual([Uint8Array.of(1), Uint8Array.of(2)]);
});
