import { type Log, LogError } from '@streambus/log';
import type { Deferred } from '@streambus/runtime';
import { createManualClock, createRecordingLogger } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { PartitionState } from '../state/partition-state.ts';
import { WriteGate } from './write-gate.ts';

const full = new LogError('LOG_FULL', 'full');

function setUp() {
  const [clock, logger] = [createManualClock(), createRecordingLogger()];
  const steps: string[] = [];
  let running: Deferred<void> | undefined;
  const run = (step: string): Promise<void> => {
    steps.push(step);
    running = Promise.withResolvers();
    return running.promise;
  };
  const partitionState = {
    invalidate: (): void => void steps.push('invalidate'),
    restore: () => run('restore'),
  } as PartitionState;
  const gate = new WriteGate({ name: 'orders-0', log: {} as Log, partitionState, clock, logger });
  /** Finishes the running step. @returns the steps that have begun since the last call, and the state */
  const next = async (error?: Error): Promise<string> => {
    if (error === undefined) running?.resolve();
    else running?.reject(error);
    await clock.settle();
    return [...steps.splice(0), gate.state.kind].join(' ');
  };
  return { gate, logger, run, next };
}

it('runs one rebuild at a time, and invalidates the state before the log changes', async () => {
  const { gate, logger, run, next } = setUp();
  gate.rejected(full);
  gate.rejected(full);
  const rewritten = gate.rewrite(() => run('change'));
  expect([await next(), await next(), await next(), await next()]).toEqual([
    'invalidate invalidate invalidate restore rebuilding',
    'invalidate change rebuilding',
    'restore rebuilding',
    'open',
  ]);
  await rewritten;
  expect(logger.lines).toHaveLength(1);
});

it.each([undefined, full])('a closed gate stays closed, whatever a rebuild ends with (%#)', async (error) => {
  const { gate, run, next } = setUp();
  void gate.close();
  gate.fail(full);
  gate.rejected(full);
  void gate.rewrite(() => run('change'));
  expect([await next(), await next(error)]).toEqual(['invalidate invalidate change restore closed', 'closed']);
});
