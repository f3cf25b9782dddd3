import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { every } from './tasks.ts';

it('repeats a task after a failure, never overlaps runs, and ends during a run', async () => {
  const clock = createManualClock();
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (_fields: object, message: string) => void warnings.push(message) };
  const runs: PromiseWithResolvers<void>[] = [];
  const stop = every({ clock, logger }, 100, 'count', () => {
    const run = Promise.withResolvers<void>();
    runs.push(run);
    return run.promise;
  });
  await clock.advance(1000);
  expect(runs).toHaveLength(1);
  runs[0]?.reject(new Error('no'));
  await clock.settle();
  await clock.advance(100);
  expect(warnings).toEqual(['cannot count; retrying']);
  expect(runs).toHaveLength(2);
  stop();
  runs[1]?.resolve();
  await clock.advance(1000);
  expect(runs).toHaveLength(2);
});
