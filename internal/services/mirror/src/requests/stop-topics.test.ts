import { emptyState } from '@streambus/metadata';
import { delay } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { difference } from '../comparison/find-missing.ts';
import { readDefinition } from '../definition/mirror-definition.ts';
import { Comparison } from './comparison.ts';
import type { AppendedRanges } from './partition-reports.ts';
import { finishStop, stopTopics } from './stop-topics.ts';

it('moves no group past records that were copied because a concurrent stop was refused', async () => {
  const partition = { topic: 'orders', partition: 0, endOffset: 2 };
  let advanced: AppendedRanges | undefined;
  const store = {
    state: emptyState(),
    async submit({ commands }: { readonly commands: readonly unknown[] }) {
      // The copy has resumed after the drain, and runs until the topic is marked again.
      partition.endOffset = Math.max(partition.endOffset, 4);
      return { status: 'applied', result: { results: commands } };
    },
  };
  const reports = {
    async ask(action: string, _mirror: string, _topics: unknown, { appended }: { readonly appended?: AppendedRanges }) {
      if (action === 'finish') partition.endOffset++;
      if (action === 'advance') advanced = appended;
      return { problem: '', partitions: [{ ...partition }] };
    },
  };
  const dependencies = { clock: createManualClock(), store, reports };
  const topic = { name: 'orders', configs: new Map(), partitions: [{}] };
  const drained = new Map([['orders-0', { ...partition }]]);
  const stopped = await finishStop(dependencies as never, 'old', [topic] as never, drained as never, false);
  expect(stopped).toEqual(new Set(['orders']));
  expect(advanced).toEqual(new Map([['orders-0', [4, 5]]]));
});

it.each([
  { missing: 'from before the stop', lagMs: 60_000, isCatchingUp: true },
  { missing: 'that the source got during the stop', lagMs: 0, isCatchingUp: false },
])('is catching up: $isCatchingUp, with a shrinking number of records $missing', async ({ lagMs, isCatchingUp }) => {
  const clock = createManualClock();
  let offsets = 10;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Comparison.prototype, 'refresh').mockResolvedValue();
  vi.spyOn(Comparison.prototype, 'final').mockImplementation(async () => {
    const completeUntilMs = clock.wallTimeMs() - lagMs;
    await delay(clock, 6000);
    const missing = [difference('records', 'not copied', { offsets: offsets--, isTemporary: true })];
    return { problem: '', partitions: [], missing, completeUntilMs };
  });
  const store = { state: { resourceConfigs: { mirror: new Map() } } };
  const dependencies = { clock, store, topicsOf: () => [] };
  const stop = stopTopics(dependencies as never, { name: 'old' } as never, { topics: [], acceptLoss: false });
  expect(await clock.until(stop)).toMatchObject({ isStopped: false, isCatchingUp });
});

it.each([
  { kind: 'partition', isTemporary: true, halts: 1, isStopped: true },
  { kind: 'groups', isTemporary: true, halts: 1, isStopped: true },
  { kind: 'source', isTemporary: true, halts: 1, isStopped: true },
  { kind: 'partition', isTemporary: true, halts: 5, isStopped: false },
  { kind: 'partition', isTemporary: false, halts: 1, isStopped: false },
  { kind: 'records', isTemporary: true, halts: 1, isStopped: false },
])('halts again only after a transient difference: %o', async ({ kind, isTemporary, halts, isStopped }) => {
  const afterHalts = Array.from({ length: halts }, () => difference(kind, 'unknown', { isTemporary }));
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Comparison.prototype, 'refresh').mockResolvedValue();
  vi.spyOn(Comparison.prototype, 'leftOut').mockResolvedValue([]);
  vi.spyOn(Comparison.prototype, 'final').mockImplementation(async (drained) => {
    return { problem: '', partitions: [], missing: drained ? afterHalts.splice(0, 1) : [], completeUntilMs: -1 };
  });
  const store = { state: emptyState(), submit: async () => ({ status: 'applied', result: { results: [{}] } }) };
  const dependencies = { clock: createManualClock(), store, topicsOf: () => [] };
  const stop = stopTopics(dependencies as never, readDefinition('old', new Map()), { topics: [], acceptLoss: false });
  expect(await stop).toMatchObject({ isStopped });
});
