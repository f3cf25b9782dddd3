import type { ContinueWithoutCommand, LostPartition, ReportLostReplicasCommand } from '../commands/commands.ts';
import type { BrokerStatusResult, PlainResult } from '../commands/results.ts';
import { MetadataError } from '../errors/errors.ts';
import { metadataLevel } from '../features/metadata-level.ts';
import type { Draft } from '../state/draft.ts';
import { withReplicaOn } from '../state/partition-filters.ts';
import type { Partition } from '../state/state.ts';
import { electionRules } from './election-rules.ts';
import { electLeader } from './elections.ts';

const maxLostPartitions = 10_000;

export function reportLostReplicas(draft: Draft, command: ReportLostReplicasCommand): BrokerStatusResult {
  requireLevel(draft, command.kind);
  const { brokerId, incarnation, partitions } = command;
  draft.requireIncarnation(brokerId, incarnation);
  if (partitions.length < 1 || partitions.length > maxLostPartitions) {
    const allowed = `1 to ${maxLostPartitions}`;
    throw new MetadataError(
      'INVALID_REQUEST',
      `${partitions.length} lost replicas are reported; allowed are ${allowed}`,
    );
  }
  let movedLeaderCount = 0;
  let leaderlessCount = 0;
  for (const lost of partitions) {
    const before = partitionWith(draft, lost, brokerId);
    if (before === undefined) continue;
    const after = withLostReplica(draft, lost, before, brokerId);
    draft.putPartition(lost.name, lost.partition, after);
    if (after.leader === before.leader) continue;
    if (after.leader === undefined) leaderlessCount += 1;
    else movedLeaderCount += 1;
  }
  return { kind: 'reportLostReplicas', movedLeaderCount, leaderlessCount };
}

export function continueWithout(draft: Draft, command: ContinueWithoutCommand): PlainResult {
  requireLevel(draft, command.kind);
  const { brokerId, incarnation, absentBrokerIds: released } = command;
  draft.requireIncarnation(brokerId, incarnation);
  // This is a hot path: when a broker fails, every leader sends this command, and every broker applies them all.
  const [absent] = released;
  const concerned =
    withReplicaOn(brokerId) | (released.length === 1 && absent !== undefined ? withReplicaOn(absent) : 0);
  for (const topic of draft.topics.values()) {
    const changed = (partition: Partition): Partition =>
      partition.leader === brokerId && partition.eligibleReplicas.length > 0
        ? electLeader(draft.brokers, electionRules(topic.configs, draft), partition, { released })
        : partition;
    draft.changePartitions(topic, changed, concerned);
  }
  return { kind: 'continueWithout' };
}

/** The partition, if the broker still has a replica of it. */
function partitionWith(
  draft: Draft,
  { name, topicId, partition }: LostPartition,
  brokerId: number,
): Partition | undefined {
  const topic = draft.topic(name);
  if (topic === undefined || (topicId !== undefined && topicId !== topic.topicId)) return undefined;
  const found = topic.partitions[partition];
  return found?.replicas.includes(brokerId) === true ? found : undefined;
}

function withLostReplica(draft: Draft, { name, lacks }: LostPartition, before: Partition, brokerId: number): Partition {
  const rules = electionRules(draft.requireTopic(name).configs, draft);
  const isr = before.isr.filter((member) => member !== brokerId);
  return electLeader(draft.brokers, rules, before, { isr, lost: { brokerId, lacks } });
}

function requireLevel(draft: Draft, kind: string): void {
  if (metadataLevel(draft) >= 1) return;
  throw new MetadataError(
    'INVALID_FEATURE',
    `${kind} needs metadata level 1; level 0 is in force until every broker of the cluster runs a version that supports it`,
  );
}
