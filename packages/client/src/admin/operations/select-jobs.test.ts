import { manageQueue } from '@streambus/kafka';
import { expect, it, vi } from 'vitest';
import { cancelJob, cancelNamedJob } from './jobs.ts';
import { countJobs, pageJobs, removeJobs } from './select-jobs.ts';
import type { AdminTransport } from './transport.ts';

const partitions = [
  { partitionIndex: 0, errorCode: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
];

it('sends no filter or abort to a broker that would not know it', async () => {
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
    cancelNamedJob(transport, 'mails', { id: 'ann', addId: 'first' }),
    cancelJob(transport, 'mails', 'ann', { abort: true }),
  ]);
  expect(results).toMatchObject(results.map(() => ({ reason: { code: 'CLIENT_UNSUPPORTED' } })));
  expect(manage).not.toHaveBeenCalled();
});

it('removes all waiting jobs before a delayed one, which may hold them', async () => {
  const topics = [
    { name: 'mails', errorCode: 0, hasJobFeatures: true, hasJobControl: true, isQueue: true, partitions },
  ];
  const masks: number[] = [];
  const call = async (_target: unknown, api: unknown, { states }: { readonly states: number }) =>
    api === manageQueue
      ? { errorCode: 0, changed: 1, nextOffset: masks.push(states) === 1 ? 2000 : -1 }
      : { errorCode: 0, brokers: [], topics };
  expect(await removeJobs({ call } as never, 'mails', { state: ['delayed', 'waiting'] })).toBe(3);
  expect(masks).toEqual([0b001, 0b001, 0b101]);
});
