import { applyCommand, emptyState, type SingleCommand, supportedFeatures } from '@streambus/metadata';
import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { it } from 'vitest';
import { endpoints, expectSame, identity, raiseTo, topicId } from './cluster.ts';
import { plainState, SequentialModel } from './model/sequential-model.ts';

// Replicas of all versions must break ties in the same way.
it.each([1, 2, 3])(`replicas on %i racks are placed exactly as in the model (TEST_SEED=${seed})`, (rackCount) => {
  const random = createSeededRandom(seed + rackCount);
  const commands: SingleCommand[] = [raiseTo(16)];
  for (let id = 1; id <= 7; id += 1) {
    const place = { rack: `${id % rackCount}`, ...(id === 7 && { machine: 1 }) };
    commands.push({ kind: 'registerBroker', ...identity(id), endpoints, supportedFeatures, ...place });
    commands.push({ kind: 'unfenceBroker', ...identity(id) });
  }
  for (let id = 1; id <= 10; id += 1) {
    const placement = {
      kind: 'automatic',
      partitionCount: 1 + random.below(9),
      replicationFactor: 1 + random.below(4),
    } as const;
    commands.push({ kind: 'createTopic', name: `t${id}`, topicId: topicId(id), placement });
    if (id === 7) commands.push({ kind: 'fenceBroker', ...identity(2) }, { kind: 'drainBroker', ...identity(3) });
    commands.push({ kind: 'addPartitions', name: `t${id}`, totalCount: placement.partitionCount + 2 });
  }
  const [model, batch] = [new SequentialModel(), { kind: 'batch', commands } as const];
  expectSame(model.apply(batch)['status'], 'applied', batch);
  expectSame(plainState(applyCommand(emptyState(), batch).state), model.plain(), batch);
});
