import { expect, it } from 'vitest';
import { workQueue } from './work-queue.ts';

it('reports a skipped record only once its redelivery is overdue', () => {
  const invariant = workQueue((message) => {
    throw new Error(message);
  });
  for (const offset of [0, 2]) {
    const range = { group: 'mailers', partition: 'mails-0', firstOffset: offset, lastOffset: offset };
    invariant.onDelivered?.({ ...range, deliveryCount: 1, atMs: 1000 });
    invariant.onAccepted?.({ ...range, isSure: true });
  }
  expect(() => invariant.onSettled?.('mailers', [], 5000)).not.toThrow();
  expect(() => invariant.onSettled?.('mailers', [], 5001)).toThrow('no record was given offset 1');
});

it.for([
  { isProcessed: true, isFinished: true, failure: undefined },
  { isProcessed: true, isFinished: false, failure: 'offset 0 is neither finished nor delivered again' },
  { isProcessed: false, isFinished: true, failure: 'offset 0 was delivered 1 times, and never again' },
])(
  'expects a record again after a failed attempt, unless it is processed ($isProcessed) and finished ($isFinished)',
  (run) => {
    let failure: string | undefined;
    const invariant = workQueue((message) => {
      failure = message;
    });
    const range = { group: 'mailers', partition: 'mails-0', firstOffset: 0, lastOffset: 0 };
    const delivery = { ...range, deliveryCount: 1, reportsAttempts: true, atMs: 1000 };
    invariant.onDelivered?.(delivery);
    if (run.isProcessed) invariant.onAccepted?.({ ...range, isSure: false });
    invariant.onDelivered?.(delivery);
    invariant.onSettled?.('mailers', [], 20_000);
    invariant.onShareState?.('mailers', 'mails-0', () => run.isFinished);
    invariant.atEnd?.([]);
    expect(failure).toBe(run.failure && `mailers mails-0: ${run.failure}`);
  },
);
