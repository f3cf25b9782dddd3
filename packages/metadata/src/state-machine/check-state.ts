import { assert } from '@streambus/runtime';
import { MetadataError } from '../errors/errors.ts';
import {
  demotionsFromLevel,
  metadataLevel,
  mirrorsFromLevel,
  remoteStorageFromLevel,
  supportsLevel,
} from '../features/metadata-level.ts';
import { minInsyncReplicas } from '../partitions/election-rules.ts';
import { isFenced } from '../partitions/partition-transitions.ts';
import { targetReplicas } from '../partitions/reassignment.ts';
import {
  accessRuleProblem,
  credentialsProblem,
  isCount,
  quotaProblem,
  tokenProblem,
} from '../security/security-entries.ts';
import { securityFromLevel } from '../security/security-limits.ts';
import { requireStorable } from '../settings/config-changes.ts';
import { contentOf, countLoads } from '../state/content.ts';
import { machineCount, onOneMachine } from '../state/machines.ts';
import { sameList } from '../state/partition-fields.ts';
import { accessRuleKey, quotaEntityKey, type SecurityEntries } from '../state/security.ts';
import type { Broker, ConfigValues, MetadataState, Partition, Topic } from '../state/state.ts';
import { isTopicId, topicNameProblem } from '../topics/topic-name.ts';

/**
 * Verifies the numbered invariants of {@link MetadataState}. The time grows with the state, unless this state was
 * verified before.
 *
 * @throws InvariantError that names the invariant and its operands
 */
export function checkState(state: MetadataState): void {
  const violation = findViolation(state);
  assert(violation === undefined, () => `metadata invariant ${violation}`);
}

// States are immutable, so a valid one remains valid: a snapshot that was verified when it was read is not verified
// again.
const sound = new WeakSet<MetadataState>();

/** The first violated invariant, as `number: description`, or undefined. Use it for untrusted states. */
export function findViolation(state: MetadataState): string | undefined {
  if (sound.has(state)) return undefined;
  const violation = violationIn(state);
  if (violation === undefined) sound.add(state);
  return violation;
}

/** Marks a state as valid whose invariants were verified while it was built. */
export function noteSound(state: MetadataState): void {
  sound.add(state);
}

function violationIn(state: MetadataState): string | undefined {
  return (
    headViolation(state) ??
    securityStateViolation(state) ??
    brokersViolation(state) ??
    topicsViolation(state) ??
    loadsViolation(state)
  );
}

/** The first violation in the parts that belong to no broker and no topic. */
export function headViolation({
  clusterConfigs,
  resourceConfigs,
  featureLevels,
  nextProducerId,
}: Pick<MetadataState, 'clusterConfigs' | 'resourceConfigs' | 'featureLevels' | 'nextProducerId'>): string | undefined {
  const violation = configsViolation(metadataLevel({ featureLevels }), 'broker', clusterConfigs);
  if (violation !== undefined) return violation;
  const level = metadataLevel({ featureLevels });
  const configured = resourceConfigs.group.size + resourceConfigs.clientMetrics.size;
  if (configured > 0 && level < 2) return `16: ${configured} resources have settings`;
  const mirrors = resourceConfigs.mirror.size;
  if (mirrors > 0 && level < mirrorsFromLevel) return `16: there are ${mirrors} mirrors`;
  if (!isSorted([...featureLevels.keys()])) return '11: feature levels are not in the order of their names';
  return isCount(nextProducerId) ? undefined : `14: next producer id is ${nextProducerId}`;
}

function securityStateViolation(state: MetadataState): string | undefined {
  const { accessRules, scramCredentials, clientQuotas, delegationTokens } = state;
  const misfiled =
    firstOf(accessRules, ([key, rule]) => (key === accessRuleKey(rule) ? undefined : key)) ??
    firstOf(clientQuotas, ([key, { entity }]) => (key === quotaEntityKey(entity) ? undefined : key)) ??
    firstOf(delegationTokens, ([key, { tokenId }]) => (key === tokenId ? undefined : key));
  if (misfiled !== undefined) return `18: ${misfiled} is the key of another entry`;
  return securityViolation(state, {
    accessRules: [...accessRules.values()],
    scramCredentials: [...scramCredentials],
    clientQuotas: [...clientQuotas.values()],
    delegationTokens: [...delegationTokens.values()],
  });
}

/** The first invariant that these security entries violate. */
export function securityViolation(
  state: Pick<MetadataState, 'featureLevels'>,
  { accessRules, scramCredentials, clientQuotas, delegationTokens }: SecurityEntries,
): string | undefined {
  const count = accessRules.length + scramCredentials.length + clientQuotas.length + delegationTokens.length;
  if (count > 0 && metadataLevel(state) < securityFromLevel)
    return `18: there are ${count} ACLs, users, quotas and tokens`;
  const problem =
    firstOf(accessRules, accessRuleProblem) ??
    firstOf(scramCredentials, ([user, credentials]) => credentialsProblem(user, credentials)) ??
    firstOf(clientQuotas, quotaProblem) ??
    firstOf(delegationTokens, tokenProblem);
  return problem === undefined ? undefined : `18: ${problem}`;
}

function brokersViolation(state: MetadataState): string | undefined {
  const demoted = [...state.brokers.values()].filter(({ demotion }) => demotion !== undefined);
  if (machineCount(demoted) > (metadataLevel(state) < demotionsFromLevel ? 0 : 1))
    return `20: brokers ${demoted.map(({ brokerId }) => brokerId)} are demoted`;
  return firstOf(state.brokers, ([brokerId, broker]) => brokerViolation(state, brokerId, broker));
}

/** The first invariant that a broker, stored under this key, violates. */
export function brokerViolation(
  state: Pick<MetadataState, 'version' | 'featureLevels'>,
  brokerId: number,
  broker: Broker,
): string | undefined {
  if (broker.brokerId !== brokerId) return `1: broker ${broker.brokerId} is filed under ${brokerId}`;
  if (broker.epoch > state.version)
    return `1: broker ${brokerId} has epoch ${broker.epoch} at version ${state.version}`;
  const listeners = broker.endpoints.map((endpoint) => endpoint.listener);
  if (listeners.length === 0 || !isSorted(listeners)) return `1: broker ${brokerId} has the listeners ${listeners}`;
  for (const [name, level] of state.featureLevels) {
    if (!supportsLevel(broker.supportedFeatures, name, level)) return `13: broker ${brokerId} lacks ${name} ${level}`;
  }
  if (broker.machine !== undefined && metadataLevel(state) < 3) return `17: broker ${brokerId} has a machine`;
  return configsViolation(metadataLevel(state), 'broker', broker.configs);
}

function topicsViolation(state: MetadataState): string | undefined {
  if (state.topicNamesById.size !== state.topics.size) return '2: topics and topic ids differ in number';
  return firstOf(state.topics, ([name, topic]) => topicViolation(state, name, topic));
}

function topicViolation(state: MetadataState, name: string, topic: Topic): string | undefined {
  if (topic.name !== name) return `2: topic ${topic.name} is filed under ${name}`;
  if (state.topicNamesById.get(topic.topicId) !== name) return `2: the id of topic ${name} is not filed`;
  if (topic.partitions.length === 0) return `3: topic ${name} has no partition`;
  return topicHeadViolation(state, topic) ?? partitionsViolation(state, topic, topic.partitions, 0);
}

/** The first invariant that a topic violates, ignoring its partitions. */
export function topicHeadViolation(
  state: Pick<MetadataState, 'featureLevels'>,
  { name, topicId, configs }: Omit<Topic, 'partitions'>,
): string | undefined {
  const problem = topicNameProblem(name);
  if (problem !== undefined) return `2: topic name ${name}: ${problem}`;
  if (!isTopicId(topicId)) return `2: topic ${name} has the id ${topicId}`;
  return configsViolation(metadataLevel(state), 'topic', configs);
}

/** The parts of a state that affect the validity of partitions. */
type PartitionSurroundings = Pick<MetadataState, 'brokers' | 'clusterConfigs' | 'featureLevels'>;

/** The first violation in consecutive partitions of a topic, beginning with this number. */
export function partitionsViolation(
  state: PartitionSurroundings,
  topic: Omit<Topic, 'partitions'>,
  partitions: readonly Partition[],
  firstNumber: number,
): string | undefined {
  return firstOf(partitions.entries(), ([index, partition]) => {
    const violation = partitionViolation(state, topic, partition);
    return violation === undefined ? undefined : `${violation} (partition ${topic.name}-${firstNumber + index})`;
  });
}

function partitionViolation(
  state: PartitionSurroundings,
  topic: Omit<Topic, 'partitions'>,
  partition: Partition,
): string | undefined {
  const { replicas, leaderEpoch, partitionEpoch } = partition;
  if (replicas.length === 0 || new Set(replicas).size !== replicas.length) return `4: replicas are [${replicas}]`;
  const stranger = replicas.find((brokerId) => !state.brokers.has(brokerId));
  if (stranger !== undefined) return `4: replica ${stranger} is not registered`;
  const together = onOneMachine(state.brokers, targetReplicas(partition));
  if (together !== undefined) return `17: replicas ${together.join(' and ')} are on one machine`;
  const leadership = leadershipViolation(state, topic, partition);
  if (leadership !== undefined) return leadership;
  if (!isCount(leaderEpoch) || !isCount(partitionEpoch) || leaderEpoch > partitionEpoch) {
    return `10: leader epoch is ${leaderEpoch}, partition epoch is ${partitionEpoch}`;
  }
  const level = metadataLevel(state);
  const { startOffset } = partition;
  if (startOffset !== undefined && (!isCount(startOffset) || level < remoteStorageFromLevel)) {
    return `19: start offset is ${startOffset} at metadata level ${level}`;
  }
  return lossesViolation(level, partition) ?? reassignmentViolation(partition);
}

function lossesViolation(level: number, partition: Partition): string | undefined {
  const { replicas, isr, eligibleReplicas, lostReplicas = [], uncleanEpoch = 0, leaderEpoch } = partition;
  const lost = lostReplicas.map(({ brokerId }) => brokerId);
  if (!isOrderedPart(replicas, lost) || [...isr, ...eligibleReplicas].some((brokerId) => lost.includes(brokerId))) {
    return `15: lost are [${lost}], ISR is [${isr}], eligible are [${eligibleReplicas}], replicas are [${replicas}]`;
  }
  const future = lostReplicas.find(
    (one) => !isCount(one.partitionEpoch) || one.partitionEpoch > partition.partitionEpoch,
  );
  if (future !== undefined) return `15: lost since partition epoch ${future.partitionEpoch} is ${future.brokerId}`;
  if (!isCount(uncleanEpoch) || uncleanEpoch > leaderEpoch) {
    return `15: unclean epoch is ${uncleanEpoch}, leader epoch is ${leaderEpoch}`;
  }
  const isNoted = lost.length > 0 || partition.uncleanEpoch !== undefined;
  return level < 1 && isNoted ? `15: losses are noted at metadata level ${level}` : undefined;
}

function leadershipViolation(
  state: PartitionSurroundings,
  topic: Omit<Topic, 'partitions'>,
  partition: Partition,
): string | undefined {
  const { replicas, isr, eligibleReplicas: eligible, leader } = partition;
  const fenced = isr.filter((brokerId) => isFenced(state.brokers, brokerId));
  if (!isOrderedPart(replicas, isr)) return `5: ISR is [${isr}], replicas are [${replicas}]`;
  if (fenced.length > 0) return `5: ISR [${isr}] has the fenced ${fenced}`;
  if (leader === undefined ? isr.length > 0 : !isr.includes(leader)) return `6: leader is ${leader}, ISR is [${isr}]`;
  if (!isOrderedPart(replicas, eligible) || eligible.some((brokerId) => isr.includes(brokerId))) {
    return `7: eligible are [${eligible}], ISR is [${isr}], replicas are [${replicas}]`;
  }
  const required = minInsyncReplicas(state, topic, partition);
  if (metadataLevel(state) < 1 && eligible.length > 0 && isr.length >= required)
    return `7: eligible are [${eligible}], ISR [${isr}] has ${required}`;
  const live = eligible.filter((brokerId) => !isFenced(state.brokers, brokerId));
  return isr.length === 0 && live.length > 0 ? `8: the ISR is empty, the eligible ${live} live` : undefined;
}

function isOrderedPart(replicas: readonly number[], part: readonly number[]): boolean {
  return sameList(
    replicas.filter((brokerId) => part.includes(brokerId)),
    part,
  );
}

function reassignmentViolation(partition: Partition): string | undefined {
  const { replicas, addingReplicas, removingReplicas, originalReplicas: original } = partition;
  const moving = [...addingReplicas, ...removingReplicas];
  const areReplicas = moving.every((brokerId) => replicas.includes(brokerId));
  const before = moving.length === 0 ? [] : replicas.filter((brokerId) => !addingReplicas.includes(brokerId));
  if (original.length !== before.length || before.some((brokerId) => !original.includes(brokerId))) {
    return `9: original replicas are [${original}], adding [${addingReplicas}], replicas are [${replicas}]`;
  }
  if (areReplicas && new Set(moving).size === moving.length && removingReplicas.length < replicas.length)
    return undefined;
  return `9: adding [${addingReplicas}], removing [${removingReplicas}], replicas are [${replicas}]`;
}

function loadsViolation(state: MetadataState): string | undefined {
  const counted = countLoads(contentOf(state));
  if (counted.size !== state.brokerLoads.size) return '12: broker loads and brokers differ in number';
  return firstOf(counted, ([brokerId, load]) => {
    const kept = state.brokerLoads.get(brokerId);
    return JSON.stringify(kept) === JSON.stringify(load)
      ? undefined
      : `12: load of broker ${brokerId} is ${JSON.stringify(kept)}, counted is ${JSON.stringify(load)}`;
  });
}

function configsViolation(level: number, scope: 'topic' | 'broker', configs: ConfigValues): string | undefined {
  if (!isSorted([...configs.keys()])) return `11: settings ${[...configs.keys()]} are not in order`;
  try {
    requireStorable(level, scope, configs);
    return undefined;
  } catch (error) {
    if (error instanceof MetadataError) return `11: ${error.message}`;
    throw error;
  }
}

function firstOf<Member>(
  members: Iterable<Member>,
  violationOf: (member: Member) => string | undefined,
): string | undefined {
  for (const member of members) {
    const violation = violationOf(member);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/** Whether strings are distinct and sorted. */
function isSorted(texts: readonly string[]): boolean {
  return texts.every((text, index) => index === 0 || (texts[index - 1] ?? '') < text);
}
