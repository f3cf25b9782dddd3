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
