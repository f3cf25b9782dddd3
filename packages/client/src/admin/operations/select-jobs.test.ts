import { manageQueue } from '@streambus/kafka';
import { expect, it, vi } from 'vitest';
import { cancelJob } from './jobs.ts';
import { countJobs, pageJobs, removeJobs } from './select-jobs.ts';
import type { AdminTransport } from './transport.ts';

it('sends no filter or abort to a broker that would not know it', async () => {
  const partitions = [
    { partitionIndex: 0, errorCode: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
  ];
  const topics = [{ name: 'mails', errorCode: 0, isQueue: true, hasJobFeatures: true, partitions }];
  const manage = vi.fn();
  const call = async (_target: unknown, api: unknown) =>
    api === manageQueue ? manage() : { errorCode: 0, brokers: [], topics };
  const transport = { call } as AdminTransport;
  const results = await Promise.allSettled([
    pageJobs(transport, 'mails', { key: 'acme' }),
    countJobs(transport, 'mails', { key: 'acme' }),
    removeJobs(transport, 'mails', { state: 'waiting', key: 'acme' }),
    removeJobs(transport, 'mails', { state: 'completed', id: 'ann' }),
    cancelJob(transport, 'mails', 'ann', { abort: true }),
  ]);
  expect(results).toMatchObject(results.map(() => ({ reason: { code: 'CLIENT_UNSUPPORTED' } })));
  expect(manage).not.toHaveBeenCalled();
});
