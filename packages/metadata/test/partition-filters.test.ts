import {
  applyCommand,
  contentOf,
  emptyState,
  isBeingReassigned,
  latestMetadataLevel,
  leaderlessPartitions,
  type MetadataCommand,
  type MetadataState,
  metadataFeature,
  type Partition,
  partitionsInReassignment,
  partitionsLedBy,
  stateFromContent,
  supportedFeatures,
} from '@streambus/metadata';
import { randomCommand } from '@streambus/metadata/testing';
import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { expectSame } from './cluster.ts';

const runs = seedCount(1, 30);

function cluster(brokerIds: readonly number[], topics: number, partitionCount: number): MetadataState {
  const endpoints = [{ listener: 'kafka', host: 'h', port: 1 }];
  const commands: MetadataCommand[] = [
    ...brokerIds.flatMap((brokerId) => [
      { kind: 'registerBroker', brokerId, incarnation: 'first', endpoints, supportedFeatures } as const,
      { kind: 'unfenceBroker', brokerId, incarnation: 'first' } as const,
    ]),
    { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel },
    ...Array.from({ length: topics }, (_, index) => ({
      kind: 'createTopic' as const,
      name: `large-${index}`,
      topicId: `00000000-0000-4000-8000-${String(index).padStart(12, '0')}`,
      placement: { kind: 'automatic' as const, partitionCount, replicationFactor: 1 + ((index + 2) % 3) },
    })),
  ];
  return commands.reduce((state, command) => applyCommand(state, command).state, emptyState());
}

/** Copies of the lists have no filters. */
function withoutFilters(state: MetadataState): MetadataState {
  const copies = Array.from(
    state.topics,
    ([name, topic]) => [name, { ...topic, partitions: [...topic.partitions] }] as const,
  );
  return { ...state, topics: state.topics.setAll(copies) };
}

function where({ topics }: MetadataState, isMeant: (partition: Partition) => boolean) {
  return [...topics.values()].flatMap(({ name, topicId, partitions }) =>
    partitions.flatMap((partition, index) => (isMeant(partition) ? [{ name, topicId, index, partition }] : [])),
  );
}

describe('the filters of partitions', () => {
  it(`change no result of a command or of a search (TEST_SEED=${firstSeed})`, () => {
    const seen = { leaderless: 0, reassigned: 0, continued: 0 };
    for (let seed = firstSeed; seed < firstSeed + 30; seed += 1) {
      if (seed >= firstSeed + runs && Math.min(...Object.values(seen)) > 5) break;
      const random = createSeededRandom(seed);
      let state = cluster([1, 2, 3, 4, 211, 2 ** 31 - 1], 4, 12);
      for (let step = 0; step < 150; step += 1) {
        const command = randomCommand(random, state);
        const wanted = applyCommand(withoutFilters(state), command);
        const found = applyCommand(step % 50 === 49 ? stateFromContent(contentOf(state)) : state, command);
        state = found.state;
        expectSame([found.answer, found.delta], [wanted.answer, wanted.delta], command);
        const leaderless = where(state, ({ leader }) => leader === undefined);
        const reassigned = where(state, isBeingReassigned);
        const led = where(state, ({ leader }) => leader === 1);
        const searched = [leaderlessPartitions(state), partitionsInReassignment(state), partitionsLedBy(state, 1)];
        expectSame(searched, [leaderless, reassigned, led], command);
        const isLarge = ({ name }: { name: string }): boolean => name.startsWith('large');
        if (leaderless.some(isLarge)) seen.leaderless += 1;
        if (reassigned.some(isLarge)) seen.reassigned += 1;
        if (command.kind === 'continueWithout' && found.delta?.partitions.some(isLarge)) seen.continued += 1;
      }
    }
    for (const count of Object.values(seen)) expect(count, JSON.stringify(seen)).toBeGreaterThan(5);
  });

  it('spare the failure of one broker in a hundred a look at most partitions', () => {
    const brokerIds = Array.from({ length: 100 }, (_, index) => index + 1);
    const content = contentOf(cluster(brokerIds, 1, 2000));
    const read = new Set<Partition>();
    const watched = (partition: Partition): Partition =>
      new Proxy(partition, { get: (target, key) => read.add(target) && Reflect.get(target, key) });
    const topics = Array.from(content.topics, (topic) => ({ ...topic, partitions: topic.partitions.map(watched) }));
    let state = stateFromContent({ ...content, topics });
    for (const command of [
      { kind: 'fenceBroker', brokerId: 7, incarnation: 'first' },
      { kind: 'continueWithout', brokerId: 8, incarnation: 'first', absentBrokerIds: [7] },
      { kind: 'unfenceBroker', brokerId: 7, incarnation: 'first' },
    ] as const) {
      read.clear();
      const { state: next, answer } = applyCommand(state, command);
      expect(answer.status).toBe('applied');
      expect(read.size, command.kind).toBeLessThan(200);
      state = next;
    }
    expect(where(state, ({ isr }) => isr.length === 2)).toHaveLength(60);
  });
});
