import { errorCodes, jobHeaders, manageQueue } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { cancelJob, cancelJobs, deleteFailedJob, getJob, promoteJob, retryJob } from './jobs.ts';
import { upsertSchedule } from './schedules.ts';
import { searchFailedJobs } from './search-jobs.ts';
import type { AdminTransport } from './transport.ts';

/** Cancels a job in a queue whose partitions respond like this. */
function cancelWith(...responses: readonly { errorCode?: number; changed?: number }[]): Promise<string> {
  const partitions = responses.map((_, partitionIndex) => ({
    partitionIndex,
    errorCode: 0,
    leaderId: 1,
    replicaNodes: [1],
    isrNodes: [1],
    offlineReplicas: [],
  }));
  const metadata = { errorCode: 0, brokers: [], topics: [{ name: 'mails', errorCode: 0, isQueue: true, partitions }] };
  const call = async (_target: unknown, api: unknown, { partition }: { partition: number }) =>
    api === manageQueue ? { errorCode: 0, changed: 0, skipped: 0, ...responses[partition] } : metadata;
  return cancelJob({ call } as AdminTransport, 'mails', 'ann');
}

it('reports an unknown outcome if one partition fails while another one may have cancelled the job', async () => {
  const moved = { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER };
  for (const other of [{ changed: 1 }, { errorCode: errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND }])
    await expect(cancelWith(moved, other)).rejects.toMatchObject({ outcome: 'unknown', retriable: true });
  await expect(cancelWith(moved, {})).rejects.toMatchObject({ outcome: 'rejected', retriable: true });
  expect(await cancelWith({}, { changed: 1 })).toBe('cancelled');
});

it('tells the transport not to repeat the change of one job', async () => {
  const partitions = [
    { partitionIndex: 0, errorCode: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
  ];
  const metadata = { errorCode: 0, brokers: [], topics: [{ name: 'mails', errorCode: 0, isQueue: true, partitions }] };
  const repeatable: boolean[] = [];
  const call = async (_target: unknown, api: unknown, _request: unknown, options?: { isRepeatable?: boolean }) => {
    if (api !== manageQueue) return metadata;
    repeatable.push(options?.isRepeatable !== false);
    return { errorCode: 0, changed: 1, skipped: 0, jobs: [], nextOffset: -1 };
  };
  const transport = { call } as AdminTransport;
  for (const operation of [cancelJob, promoteJob, retryJob, deleteFailedJob, getJob])
    await operation(transport, 'mails', 'ann');
  await cancelJobs(transport, 'mails', 'waiting');
  expect(repeatable).toEqual([false, false, false, false, true, true]);
});

it('sends version 1 to no leader that would close the connection on it', async () => {
  const partitions = [
    { partitionIndex: 0, errorCode: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
  ];
  const metadata = { errorCode: 0, brokers: [], topics: [{ name: 'mails', errorCode: 0, isQueue: true, partitions }] };
  const versions = new Set<number | undefined>();
  const call = async (_target: unknown, api: unknown, _request: unknown, options?: { version?: number }) => {
    if (api !== manageQueue) return metadata;
    versions.add(options?.version);
    return { errorCode: 0, counts: [0, 0, 0, 1], jobs: [], nextOffset: 5 };
  };
  const transport = { call } as unknown as AdminTransport;
  expect(await searchFailedJobs(transport, 'mails')).toEqual({ jobs: [], cursor: '@0-5' });
  await expect(searchFailedJobs(transport, 'mails', { text: 'a' })).rejects.toThrow('until its brokers are upgraded');
  expect([...versions]).toEqual([0]);
});

it('lets a cron schedule with a job id send only the latest missed run', async () => {
  const call = async (_target: unknown, _api: unknown, request: object) => ({
    errorCode: 0,
    schedules: [{ ...request, nextTimes: [] }],
  });
  const sendsMissed = async (key: string) => {
    const schedule = {
      name: 'n',
      topic: 'mails',
      cron: '0 3 * * *',
      value: null,
      headers: [{ key, value: Buffer.from('a') }],
    };
    return (await upsertSchedule({ call } as unknown as AdminTransport, schedule)).sendsMissed;
  };
  expect([await sendsMissed(jobHeaders.id), await sendsMissed(jobHeaders.key)]).toEqual([false, true]);
});
