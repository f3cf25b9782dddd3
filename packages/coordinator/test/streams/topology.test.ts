import { describe, expect, it } from 'vitest';
import { configureTopology } from '../../src/managed/streams/topology/configure-topology.ts';
import { TestTopics } from '../managed-fixture.ts';
import { internalTopic, subtopology } from './fixture.ts';

type Subtopology = ReturnType<typeof subtopology>;

/** Configures a topology with the topics `orders` (4 partitions), `payments` (2) and `users` (2), and these. */
function configure(subtopologies: readonly Subtopology[], existing: Readonly<Record<string, number>> = {}) {
  const topics = new TestTopics();
  for (const [name, count] of Object.entries({ orders: 4, payments: 2, users: 2, ...existing }))
    topics.set(name, count);
  const { problem, missingTopics, subtopologies: ready } = configureTopology({ epoch: 0, subtopologies }, topics);
  return {
    problem: problem && [problem.statusCode, problem.statusDetail],
    missing: Object.fromEntries(missingTopics.map(({ name, partitions }) => [name, partitions])),
    taskCounts: Object.fromEntries(Array.from(ready, ([id, { taskCount }]) => [id, taskCount])),
  };
}

const joined = (sourceTopics: number[], repartitionSourceTopics: number[]) => ({
  copartitionGroups: [{ sourceTopics, sourceTopicRegex: [], repartitionSourceTopics }],
});

describe('a topology', () => {
  it('has a task for each partition of its largest source', () => {
    const { problem, taskCounts } = configure([subtopology('0', ['orders', 'users']), subtopology('1', ['payments'])]);
    expect([problem, taskCounts]).toEqual([undefined, { 0: 4, 1: 2 }]);
  });

  it('sizes repartition topics after the topics from which they are filled, through any number of others', () => {
    const chain = Array.from({ length: 2000 }, (_, index) =>
      subtopology(String(index), [], {
        repartitionSourceTopics: [internalTopic(`t${index}`)],
        repartitionSinkTopics: index === 0 ? [] : [`t${index - 1}`],
      }),
    );
    const { missing } = configure([...chain, subtopology('x', ['orders'], { repartitionSinkTopics: ['t1999'] })]);
    expect(new Set(Object.values(missing))).toEqual(new Set([4]));
  });

  it('gives a repartition topic as many partitions as the topic with which it is joined', () => {
    const join = { repartitionSourceTopics: [internalTopic('by-user')], ...joined([0], [0]) };
    const { missing } = configure([
      subtopology('0', ['orders'], { repartitionSinkTopics: ['by-user'] }),
      subtopology('1', ['users'], { ...join, stateChangelogTopics: [internalTopic('sums')] }),
    ]);
    expect(missing).toEqual({ 'by-user': 2, sums: 2 });
  });

  it.each([
    [
      'source topics that do not exist',
      [subtopology('0', ['nothing', 'orders'])],
      {},
      [1, 'missing source topics: nothing'],
    ],
    [
      'topics that cannot be joined',
      [subtopology('0', ['orders', 'users'], joined([0, 1], []))],
      {},
      [2, 'topics that are joined need the same number of partitions: orders (4), users (2)'],
    ],
    [
      'an internal topic with other partitions',
      [subtopology('0', ['orders'], { stateChangelogTopics: [internalTopic('sums')] })],
      { sums: 3 },
      [2, 'topic sums has 3 partitions, not 4'],
    ],
  ])('is not ready with %s', (_, subtopologies, existing, problem) => {
    expect(configure(subtopologies, existing).problem).toEqual(problem);
  });
});
