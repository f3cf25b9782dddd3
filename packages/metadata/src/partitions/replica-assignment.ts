import { MetadataError } from '../errors/errors.ts';
import { metadataLevel } from '../features/metadata-level.ts';
import type { Draft } from '../state/draft.ts';
import { machineCount, onOneMachine } from '../state/machines.ts';
import type { Broker } from '../state/state.ts';
import { type Brokers, isActive } from './partition-transitions.ts';
import { placePartitions } from './placement.ts';

// A command is applied within one turn of the event loop, even a batch.
const maxPartitionsPerCommand = 10_000;

/** Refuses a number of partitions that is not positive, or too large for one command. */
export function reservePartitions(draft: Draft, name: string, count: number): void {
  const left = maxPartitionsPerCommand - draft.createdPartitionCount;
  if (Number.isInteger(count) && count >= 1 && count <= left) return;
  throw new MetadataError(
    'INVALID_PARTITIONS',
    `topic ${name} is to get ${count} new partitions; one command may create 1 to ${left}`,
  );
}

/** Places the replicas of new partitions, in addition to those that the topic has. */
export function placedAssignment(
  draft: Draft,
  partitionCount: number,
  replicationFactor: number,
  present: readonly (readonly number[])[],
): readonly (readonly number[])[] {
  const active = activeBrokers(draft.brokers);
  const mayBeAway = metadataLevel(draft) >= 1;
  // Replicas can be on brokers that are down, so that creating a topic does not have to wait for a restart.
  const usable = mayBeAway && active.length < draft.brokers.size ? [...draft.brokers.values()] : active;
  const machines = machineCount(usable);
  if (!Number.isInteger(replicationFactor) || replicationFactor < 1 || replicationFactor > machines) {
    const registered = mayBeAway ? 'registered' : 'active';
    const count =
      machines === usable.length
        ? `${registered} brokers, which is ${machines}`
        : `machines with ${registered} brokers, which is ${machines}`;
    throw new MetadataError(
      'INVALID_REPLICATION_FACTOR',
      `replication factor is ${replicationFactor}; it must be an integer from 1 to the number of ${count}`,
    );
  }
  if (active.length === 0) {
    throw new MetadataError(
      'INVALID_REPLICATION_FACTOR',
      `none of ${usable.length} brokers is active; one has to lead`,
    );
  }
  // With fewer than three replicas, a demoted broker would stay in the ISR and delay every write.
  const avoidsDemoted = replicationFactor < 3 && active.some(({ demotion }) => demotion === undefined);
  const brokers = usable.map(({ brokerId, rack, machine, status, demotion }) => {
    const { replicaCount, preferredLeaderCount } = draft.loadOf(brokerId);
    const isLive = status === 'active' && !(avoidsDemoted && demotion !== undefined);
    return { brokerId, rack, machine, replicaCount, preferredLeaderCount, isLive };
  });
  return placePartitions({ brokers, present, partitionCount, replicationFactor });
}

// Caches the active brokers, because there may be thousands, and they change far less often than topics are created.
const activeAmong = new WeakMap<Brokers, readonly Broker[]>();

/** Sorted by id. */
function activeBrokers(brokers: Brokers): readonly Broker[] {
  const known = activeAmong.get(brokers);
  if (known !== undefined) return known;
  const active = [...brokers.values()].filter((broker) => broker.status === 'active');
  activeAmong.set(brokers, active);
  return active;
}

/** Validates an explicit assignment. */
export function explicitAssignment(
  draft: Draft,
  assignment: readonly (readonly number[])[],
  replicationFactor: number,
): readonly (readonly number[])[] {
  for (const [index, replicas] of assignment.entries()) {
    requireReplicas(draft, replicas);
    if (replicas.length !== replicationFactor) {
      throw new MetadataError(
        'INVALID_REPLICA_ASSIGNMENT',
        `partition ${index} of the assignment has ${replicas.length} replicas; all must have ${replicationFactor}`,
      );
    }
    if (!replicas.some((brokerId) => isActive(draft.brokers, brokerId))) {
      throw new MetadataError(
        'INVALID_REPLICA_ASSIGNMENT',
        `no broker of ${replicas.join(', ')} is active; one has to lead`,
      );
    }
  }
  return assignment.map((replicas) => [...replicas]);
}

/**
 * Refuses a list of replicas that is empty, repeats a broker or a machine, or names a broker that is not registered.
 */
export function requireReplicas(draft: Draft, replicas: readonly number[]): void {
  if (replicas.length === 0 || new Set(replicas).size !== replicas.length) {
    throw new MetadataError(
      'INVALID_REPLICA_ASSIGNMENT',
      `replicas are ${JSON.stringify(replicas)}; they must be distinct brokers, at least one`,
    );
  }
  for (const brokerId of replicas) draft.requireBroker(brokerId);
  const [one, other] = onOneMachine(draft.brokers, replicas) ?? [];
  if (one === undefined) return;
  throw new MetadataError(
    'INVALID_REPLICA_ASSIGNMENT',
    `replicas are ${JSON.stringify(replicas)}; brokers ${one} and ${other} run on one machine, and replicas must be on different ones`,
  );
}
