import { expect, it, vi } from 'vitest';
import type { SentRecord } from '../records/outgoing-record.ts';
import { JobSender } from './job-sender.ts';

it('creates a deleted queue again only while the producer has jobs for it', async () => {
  const sent = Promise.withResolvers<SentRecord>();
  const forceLookup = vi.fn();
  const ensure = vi.fn(() => undefined);
  const sender = new JobSender({
    name: 'mails',
    send: () => sent.promise,
    isReplaced: () => false,
    ensure,
    forceLookup,
    failIfMissing: async () => {},
  });
  const added = sender.add('ann', { value: '1' });
  sender.recreateQueue();
  expect([forceLookup.mock.calls.length, ensure.mock.calls.length]).toEqual([1, 2]);
  sent.resolve({ partition: 0, offset: 0 } as SentRecord);
  expect(await added).toEqual({ id: 'ann', added: true });
  sender.recreateQueue();
  expect(forceLookup).toHaveBeenCalledOnce();
});
