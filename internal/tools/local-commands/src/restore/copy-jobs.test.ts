import { apis, jobHeaders, type StoredJobState, storedJobStates } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { ClusterAccess } from './cluster-access.ts';
import { findObstacle } from './copy-jobs.ts';
import { readSavedJobs } from './saved-jobs.ts';

const partitions = [
  { errorCode: 0, partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
];
const queue = { errorCode: 0, name: 'mails', partitions, isQueue: true, hasJobFeatures: true, hasJobControl: true };
const { signal } = new AbortController();

function clusterWith(jobs: Partial<Record<StoredJobState, readonly object[]>>): ClusterAccess {
  const call = async (_target: unknown, api: object, { state }: { readonly state: 0 }) =>
    api === apis.metadata
      ? { errorCode: 0, brokers: [], topics: [queue] }
      : { errorCode: 0, counts: [], bytes: 0, nextOffset: -1, jobs: jobs[storedJobStates[state]] ?? [] };
  const retry = (_what: string, attempt: () => unknown) => attempt();
  return { link: { call, retry, view: { brokers: new Map() } } } as never;
}

it.each([
  [jobHeaders.keepId, 'true', false, true],
  [jobHeaders.serial, 'true', false, true],
  [jobHeaders.keepId, 'true', true, false],
  [jobHeaders.keepId, 'false', false, false],
  [jobHeaders.addId, 'true', false, false],
])('a job with %s=%s, for a target at level 19: %s, is refused: %s', async (key, text, hasJobControl, isRefused) => {
  const source = clusterWith({ waiting: [{ headers: [{ key, value: Buffer.from(text) }] }] });
  const jobs = await readSavedJobs('mails', source, signal);
  const [target, saved] = [
    { ...queue, hasJobControl },
    { topicId: 'saved', partitions },
  ];
  expect(await findObstacle(target as never, saved as never, jobs, clusterWith({}))).toEqual(
    isRefused ? expect.stringContaining('needs metadata level 19') : undefined,
  );
});

it('counts the ids that finished jobs keep', async () => {
  const jobs = [{ isIdKept: true }, { isIdKept: false }];
  expect(await readSavedJobs('mails', clusterWith({ completed: jobs, failed: jobs }), signal)).toMatchObject({
    keptIds: 2,
  });
});

it.each(['waiting', 'delayed'])('takes a replacement that is %s in place of its active job', async (state) => {
  const headers = [{ key: jobHeaders.id, value: Buffer.from('a') }];
  const source = clusterWith({
    active: [
      { origin: 0, headers },
      { origin: 1, headers: [] },
    ],
    [state]: [
      { origin: 2, headers },
      { origin: 3, headers: [] },
    ],
  });
  const [jobs] = (await readSavedJobs('mails', source, signal)).partitions;
  expect(jobs?.map(({ offset }) => offset)).toEqual([1, 2, 3]);
});
