import { MetadataError } from '../errors/errors.ts';
import { demotionsFromLevel, metadataLevel } from '../features/metadata-level.ts';
import { ledBy } from '../partitions/elections.ts';
import { isFitToLead } from '../partitions/partition-transitions.ts';
import type { Draft } from '../state/draft.ts';
import { machineOf } from '../state/machines.ts';
import { withReplicaOn } from '../state/partition-filters.ts';
import type { Broker, Demotion, MetadataState, Partition } from '../state/state.ts';

/** @throws MetadataError `INVALID_FEATURE` */
export function requireDemotions(state: Pick<MetadataState, 'featureLevels'>): void {
  if (metadataLevel(state) >= demotionsFromLevel) return;
  throw new MetadataError(
    'INVALID_FEATURE',
    `a demotion needs metadata level ${demotionsFromLevel}, which is in force when every broker runs this version and the upgrade is finalized`,
  );
}

/** Demotes a broker and moves its leaderships, or ends its demotion. The leaders change the ISR afterwards. */
export function setDemotion(draft: Draft, broker: Broker, demotion: Demotion | null): void {
  requireDemotions(draft);
  if (demotion === null) {
    endDemotion(draft, broker);
    return;
  }
  requireOthersWell(draft, broker);
  draft.putBroker({ ...broker, demotion: { ...demotion } });
  const { brokerId } = broker;
  const handOver = (partition: Partition): Partition => {
    const next = partition.leader === brokerId ? partition.isr.find((id) => isFitToLead(draft.brokers, id)) : undefined;
    return next === undefined ? partition : ledBy(partition, next);
  };
  for (const topic of draft.topics.values()) draft.changePartitions(topic, handOver, withReplicaOn(brokerId));
}

/** A cluster that loses a broker needs the copies on the slow one. */
export function endDemotionsBeside(draft: Draft, failed: Broker): void {
  for (const other of draft.brokers.values())
    if (other.demotion !== undefined && machineOf(other) !== machineOf(failed)) endDemotion(draft, other);
}

function endDemotion(draft: Draft, { demotion: _ended, ...broker }: Broker): void {
  draft.putBroker(broker);
}

function requireOthersWell(draft: Draft, broker: Broker): void {
  for (const other of draft.brokers.values()) {
    if (machineOf(other) === machineOf(broker)) continue;
    const isDown = other.status === 'fenced' && draft.loadOf(other.brokerId).replicaCount > 0;
    if (!isDown && other.demotion === undefined) continue;
    throw new MetadataError(
      'BROKER_STATUS_CONFLICT',
      `broker ${broker.brokerId} cannot be demoted while broker ${other.brokerId} is ${isDown ? 'down' : 'demoted'}`,
    );
  }
}
