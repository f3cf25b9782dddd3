import { expect, it } from 'vitest';
import { layOut } from './frame.ts';
import { reportOn } from './report.ts';
import type { Sample, SampledPartition } from './sample.ts';

const broker = {
  address: 'a:1',
  rack: null,
  machine: null,
  leaders: 0,
  replicas: 0,
  metadata: 'voter',
  lag: 0,
} as const;

function sample(atMs: number, ends: readonly number[], lag: number, changes: Partial<SampledPartition> = {}): Sample {
  const partitions = ends.map((endOffset, partition) => ({
    topic: partition < 2 ? 'orders' : '__state',
    partition,
    leader: (partition % 2) + 1,
    replicas: 2,
    inSync: 2,
    endOffset,
    ...(partition === 1 ? changes : {}),
  }));
  const brokers = [1, 2].map((id) => ({
    ...broker,
    id,
    status: id === 2 && changes.inSync === 1 ? 'fenced' : 'active',
  }));
  const counts = {
    partitions: 3,
    underReplicated: 0,
    offline: 0,
    singleReplicaTopics: [],
    lostReplicas: [],
    waitsFor: null,
  };
  return {
    timeMs: atMs,
    monotonicMs: atMs,
    cluster: { clusterId: 'x', controller: 1, brokers, ...counts },
    partitions,
    groups: [{ group: 'billing', state: 'Stable', lag }],
    balance: undefined,
    brokerProblems: [],
  };
}

it('has no rates at first', () => {
  const { recordsPerSecond, groups, problems } = reportOn(sample(0, [0, 0, 0], 5), undefined);
  expect([recordsPerSecond, groups[0]?.lagPerSecond, problems]).toEqual([null, null, []]);
});

it('compares offsets with those before, also after a topic was created again', () => {
  const report = reportOn(sample(2000, [100, 3, 8], 25), sample(0, [40, 90, 0], 5));
  expect(report.recordsPerSecond).toBe(34);
  expect(report.topics).toEqual([{ topic: 'orders', recordsPerSecond: 30 }]);
  expect(report.brokers.map(({ recordsPerSecond }) => recordsPerSecond)).toEqual([34, 0]);
  expect(report.groups).toEqual([{ group: 'billing', state: 'Stable', lag: 25, lagPerSecond: 10 }]);
});

it('names the worst problem first', () => {
  const { problems } = reportOn(sample(0, [0, 0, 0], 0, { leader: -1, inSync: 1 }), undefined);
  expect(problems).toEqual(['1 partition without a leader: orders-1', 'broker 2 is fenced']);
});

it('names a demoted broker before the partitions that lack it', () => {
  const summary = 'broker 2 is demoted: its disk is slow';
  const problem = { kind: 'demoted', broker: 2, symptom: 'disk', peer: null, sinceMs: 0, partitions: [], remedy: '' };
  const now = { ...sample(0, [0, 0, 0], 0, { replicas: 3 }), brokerProblems: [{ ...problem, summary }] };
  expect(reportOn(now, undefined).problems).toEqual([
    summary,
    '1 partition with a replica that is not in sync: orders-1',
  ]);
});

it('marks a group whose offset is beyond the end', () => {
  const groups = [{ group: 'billing', state: 'Empty', lag: 0, isBeyondEnd: true }] as const;
  const report = reportOn({ ...sample(0, [0], 0), groups }, undefined);
  expect(layOut(report, undefined, { columns: 80, rows: 24 })).toContain('0    BEYOND END  Empty  billing');
});
