import { type MetadataState, machineOf, type Partition } from '@streambus/metadata';
import type { CreateInvariant } from './invariant.ts';

const source = 'a demotion costs the cluster at most one machine, and no partition its second copy';

export const oneDemotedMachine: CreateInvariant = (violated) => ({
  name: 'One Demoted Machine',
  source,
  onDelta(_node, _delta, { brokers }) {
    const demoted = [...brokers.values()].filter(({ demotion }) => demotion !== undefined);
    if (new Set(demoted.map(machineOf)).size > 1)
      violated(`brokers ${demoted.map(({ brokerId }) => brokerId)} are demoted`);
  },
});

/** The metadata does not say why a replica leaves the ISR, so this holds only where none can leave because it lags. */
export const demotionsKeepCopies: CreateInvariant = (violated) => ({
  name: 'Demotions Keep Copies',
  source,
  onDelta(_node, { partitions }, state) {
    for (const { topicId, partition, before, after } of partitions) {
      // A delta that spans several changes may include the failure of another replica.
      if (before === undefined || after?.partitionEpoch !== before.partitionEpoch + 1) continue;
      const removed = removedForDemotion(state, before, after);
      if (removed === undefined) continue;
      const topic = [...state.topics.values()].find((each) => each.topicId === topicId);
      const needed = Math.max(2, Number(topic?.configs.get('min.insync.replicas') ?? 1));
      if (after.isr.length >= needed) continue;
      violated(
        `without the demoted broker ${removed}, ${topic?.name}-${partition} has the ISR [${after.isr}], and needs ${needed} replicas`,
      );
    }
  },
});

function removedForDemotion({ brokers }: MetadataState, before: Partition, after: Partition): number | undefined {
  return before.isr.find((id) => {
    const broker = brokers.get(id);
    const isDemoted = broker?.status === 'active' && broker.demotion !== undefined;
    return isDemoted && after.replicas.includes(id) && !after.isr.includes(id);
  });
}
