import { describe, expect, it } from 'vitest';
import type { BrokerHealth } from '../schemas/overview.ts';
import { assess } from './assess.ts';
import type { ClusterFacts, Facts } from './read-facts.ts';

const backup = { isConfigured: true, location: 'file:/backup', lagMs: 4000, problem: null };
const disk = { totalBytes: 100, freeBytes: 50 };
const broker = { id: 0, status: 'active', disk, isInMemory: false, backup };
const mirror = { name: 'old', state: 'active', lagMs: 0, problem: null };
const partitions = { offline: 0, underMinIsr: 0, underReplicated: 0 };
const topic = {
  name: 'mails',
  id: 'a',
  isQueue: true,
  startOffsets: [0],
  endOffsets: [7],
  isOffline: false,
  isUnderReplicated: false,
  hasSingleReplica: false,
};
const counts = { waiting: 2, active: 0, delayed: 0, failed: 0 };
const queue = { counts, oldestWaitingMs: 0, bytes: 0, isPaused: false, rateLimit: undefined };
const cluster: ClusterFacts = {
  brokerId: 0,
  failedChecks: [],
  hasController: true,
  waitsFor: '',
  partitions,
  brokers: [broker, { ...broker, id: 1 }],
  machines: 2,
  mirrors: [mirror],
  budgets: [],
};
const healthy: Facts = {
  user: 'User:ann',
  cluster,
  topics: [topic],
  groups: { listed: [], lags: [], unavailable: [] },
  uncommitted: { assigned: [], unreadable: [] },
  queues: [{ name: 'mails', status: queue }],
  mayHideTopics: false,
  mayHideGroups: false,
};

const withCluster = (changes: Partial<ClusterFacts>) => ({ cluster: { ...cluster, ...changes } });
const withBroker = (changes: Partial<BrokerHealth>) =>
  withCluster({ brokers: [broker, { ...broker, id: 1, ...changes }] });
const withLag = (lag: number | null) => ({
  groups: { listed: [], lags: [{ group: 'audit', topic: 'mails', lag }], unavailable: [] },
});
const withQueue = (changes: object) => ({ queues: [{ name: 'mails', status: { ...queue, ...changes } }] });

describe('the overview', () => {
  it('is ok when everything was read and nothing is wrong', () => {
    expect(assess(healthy)).toMatchObject({
      status: 'ok',
      backup: { state: 'working', lagMs: 4000 },
      jobs: { queues: 1, failed: 0, waiting: 2, isComplete: true },
    });
    expect(assess({ ...healthy, ...withQueue({ isPaused: true, oldestWaitingMs: 1e7 }) }).status).toBe('ok');
  });

  it('names topics with one replica as a risk if there are several machines, and stays ok', () => {
    const single = { ...healthy, topics: [{ ...topic, hasSingleReplica: true }] };
    expect(assess(single)).toMatchObject({
      status: 'ok',
      problems: [],
      risks: [{ summary: 'Only one replica of topic mails', command: 'streambus cluster reassign --replicas 2' }],
    });
    expect(assess({ ...single, ...withCluster({ machines: 1 }) }).risks).toEqual([]);
    expect(assess(healthy).risks).toEqual([]);
  });

  it.each<[string, Partial<Facts>]>([
    ['User:ann has no Describe permission on the cluster', { cluster: 'denied' }],
    ['Brokers, disks, backup and mirrors: The request failed', { cluster: undefined }],
    ['Topics and queues: The request failed', { topics: undefined }],
    ['Consumer lag: The request failed', { groups: undefined }],
    ['The groups of broker 1', { groups: { listed: [], lags: [], unavailable: [1] } }],
    ['without a committed offset: The request failed', { uncommitted: undefined }],
    ['The members of group audit', { uncommitted: { assigned: [], unreadable: ['audit'] } }],
    ['read by group audit', withLag(null)],
    ['A leader of topic mails', { topics: [{ ...topic, endOffsets: [undefined] }] }],
    ['A leader of queue mails', { queues: [{ name: 'mails', status: undefined }] }],
    ['Other topics', { mayHideTopics: true }],
    ['Other groups', { mayHideGroups: true }],
    ['Disk use: No figures from broker 1', withBroker({ disk: null })],
    ['Backup: No status from broker 1', withBroker({ backup: null })],
    ['Mirrors: Their status', withCluster({ mirrors: undefined })],
    ['Mirror old', withCluster({ mirrors: [{ ...mirror, lagMs: null }] })],
  ])('is unknown, not ok: %s', (text, changes) => {
    const { status, unknown } = assess({ ...healthy, ...changes });
    expect(status).toBe('unknown');
    expect(unknown.map(({ subject, reason }) => `${subject}: ${reason}`)).toEqual([expect.stringContaining(text)]);
  });

  it.each<[string, string, Partial<Facts>]>([
    ['critical', 'no controller', withCluster({ hasController: false, failedChecks: ['metadata quorum'] })],
    ['critical', 'Broker 0 fails the health check "partitions"', withCluster({ failedChecks: ['partitions'] })],
    ['critical', '2 partitions without a leader', withCluster({ partitions: { ...partitions, offline: 2 } })],
    ['critical', 'min.insync.replicas', withCluster({ partitions: { ...partitions, underMinIsr: 1 } })],
    ['critical', 'without a leader in topic mails', { cluster: 'denied', topics: [{ ...topic, isOffline: true }] }],
    ['critical', 'broker 1 is 99% full', withBroker({ disk: { ...disk, freeBytes: 1 } })],
    ['warning', 'broker 1 is 91% full', withBroker({ disk: { ...disk, freeBytes: 9 } })],
    ['warning', 'No response from broker 1', withBroker({ status: 'unreachable', disk: null, backup: null })],
    ['warning', 'drained from broker 1', withBroker({ status: 'draining' })],
    ['warning', 'fails on broker 1', withBroker({ backup: { ...backup, problem: 'cannot write' } })],
    ['warning', 'backup is 11 minutes behind', withBroker({ backup: { ...backup, lagMs: 660_000 } })],
    ['warning', 'partitions led by broker 1', withBroker({ backup: { ...backup, isConfigured: false } })],
    ['warning', 'Mirror old fails: refused', withCluster({ mirrors: [{ ...mirror, problem: 'refused' }] })],
    ['warning', 'Mirror old is paused', withCluster({ mirrors: [{ ...mirror, state: 'paused' }] })],
    ['warning', 'Mirror old is 11 minutes behind', withCluster({ mirrors: [{ ...mirror, lagMs: 660_000 }] })],
    ['warning', '100,000 records in group audit', withLag(100_001)],
    ['warning', '3 failed jobs in queue mails', withQueue({ counts: { ...counts, failed: 3 } })],
    ['warning', 'more than 15 minutes in queue mails', withQueue({ oldestWaitingMs: 1e6 })],
  ])('is %s: %s', (status, text, changes) => {
    expect(assess({ ...healthy, ...changes })).toMatchObject({
      status,
      problems: [{ summary: expect.stringContaining(text) }],
    });
  });

  it('does not call the backup working while brokers upload to different locations', () => {
    expect(assess({ ...healthy, ...withBroker({ backup: { ...backup, location: 'file:/copy' } }) })).toMatchObject({
      problems: [{ summary: 'Brokers upload the backup to different locations' }],
      backup: { state: 'failing', lagMs: null },
    });
  });

  it('points to the other brokers when only the metadata quorum fails', () => {
    const { problems } = assess({ ...healthy, ...withCluster({ failedChecks: ['metadata quorum'] }) });
    expect(problems).toMatchObject([{ remedy: expect.stringContaining('the other brokers') }]);
  });

  it('does not know the age of the backup while a partition has no leader', () => {
    const { backup: saved } = assess({ ...healthy, ...withCluster({ partitions: { ...partitions, offline: 1 } }) });
    expect(saved).toEqual({ state: 'unknown', lagMs: null });
  });
});

it('shows a budget that is nearly full, full, or not measured', () => {
  const budget = { broker: 1, name: 'jobs', limit: 100, largestUser: 'mails', remedy: 'add workers' };
  const overviewAt = (used: number) => assess({ ...healthy, ...withCluster({ budgets: [{ ...budget, used }] }) });
  expect([80, 99, -1].map((used) => overviewAt(used).status)).toEqual(['warning', 'critical', 'unknown']);
  expect(overviewAt(80).problems).toMatchObject([
    { summary: 'The budget jobs of broker 1 is 80% full', remedy: 'The largest user is mails. Add workers.' },
  ]);
});

it.each([
  ['demoted', 'warning'],
  ['slow', 'critical'],
])('the overview names a %s broker, as %s', (kind, status) => {
  const texts = { summary: `broker 1 is ${kind}`, remedy: 'Check its disk.' };
  const problem = { kind, broker: 1, symptom: 'disk', peer: null, sinceMs: null, partitions: [], ...texts };
  expect(assess({ ...healthy, ...withCluster({ brokerProblems: [problem] }) })).toMatchObject({
    status,
    problems: [{ summary: `Broker 1 is ${kind}`, remedy: texts.remedy }],
    brokers: [{ id: 0 }, { id: 1, problem: kind }],
  });
});

describe('a sick broker', () => {
  const link = {
    kind: 'demoted',
    broker: 0,
    symptom: 'link',
    peer: 1,
    sinceMs: 0,
    partitions: [],
    summary: 'Link',
    remedy: '',
  };
  const problemsOf = (changes: Partial<ClusterFacts>) => assess({ ...healthy, ...withCluster(changes) }).problems;

  it('does not call the other end of its cut link down', () => {
    const brokers = [broker, { ...broker, id: 1, status: 'unreachable' }];
    expect(problemsOf({ brokers, brokerProblems: [link] })).toMatchObject([{ summary: 'Link' }]);
    expect(problemsOf({ brokers, brokerProblems: [{ ...link, peer: 2 }] })[1]?.summary).toBe(
      'No response from broker 1',
    );
  });

  it('says that a demotion may not relieve every partition', () => {
    const problems = problemsOf({ brokerProblems: [link], partitions: { ...partitions, underReplicated: 1 } });
    expect(problems[1]?.remedy).toContain('Writes still wait');
  });

  it('does not claim that the others lack a controller while it is isolated', () => {
    const [first] = problemsOf({ hasController: false, brokerProblems: [{ ...link, kind: 'isolated', peer: null }] });
    expect(first?.summary).toContain('or broker 0 is cut off');
  });
});

it('a group beyond the end of a partition is critical, although it has no lag', () => {
  const lags = [{ group: 'audit', topic: 'mails', lag: 0, isBeyondEnd: true } as const];
  expect(assess({ ...healthy, groups: { listed: [], lags, unavailable: [] } }).problems).toMatchObject([
    { severity: 'critical', summary: 'Offsets beyond the end of a partition in group audit' },
  ]);
});
