import type {
  DrainBrokerCommand,
  FenceBrokerCommand,
  RegisterBrokerCommand,
  UnfenceBrokerCommand,
  UnregisterBrokerCommand,
  UpdateBrokerCommand,
} from '../commands/commands.ts';
import type { BrokerStatusResult, PlainResult, RegisterBrokerResult } from '../commands/results.ts';
import { MetadataError, quoted } from '../errors/errors.ts';
import { isLevel, metadataFeature, metadataLevel, supportsLevel } from '../features/metadata-level.ts';
import { type ElectionRules, electionRules } from '../partitions/election-rules.ts';
import { bestActive, electLeader, type Lack, ledBy, type WantedPartition } from '../partitions/elections.ts';
import { type Brokers, only } from '../partitions/partition-transitions.ts';
import type { Draft } from '../state/draft.ts';
import { machineOf } from '../state/machines.ts';
import { withoutLeader, withReplicaOn } from '../state/partition-filters.ts';
import type { Broker, BrokerEndpoint, BrokerStatus, Partition, SupportedFeature } from '../state/state.ts';
import { endDemotionsBeside, setDemotion } from './demotions.ts';

export function registerBroker(draft: Draft, command: RegisterBrokerCommand): RegisterBrokerResult {
  const { brokerId, incarnation } = command;
  if (!Number.isInteger(brokerId) || brokerId < 0 || brokerId > 0x7fffffff) {
    throw invalid(`broker id is ${brokerId}; it must be an integer from 0 to 2147483647`);
  }
  requireText('incarnation', incarnation, 64);
  if (typeof command.previousIncarnation === 'string') {
    requireText('previous incarnation', command.previousIncarnation, 64);
  }
  const known = draft.brokers.get(brokerId);
  requireMachine(draft, command, known);
  if (known !== undefined && known.incarnation !== incarnation) {
    changeStatus(draft, known, 'fenced', lackOf(command, known));
  }
  const isSameProcess = known?.incarnation === incarnation;
  const broker: Broker = {
    brokerId,
    incarnation,
    epoch: isSameProcess ? known.epoch : draft.version,
    status: isSameProcess ? known.status : 'fenced',
    endpoints: checkedEndpoints(command.endpoints),
    rack: checkedRack(command.rack),
    ...(command.machine !== undefined && { machine: command.machine }),
    supportedFeatures: checkedFeatures(draft, command.supportedFeatures ?? []),
    configs: known?.configs ?? new Map(),
    ...(isSameProcess && known.machine === command.machine && known.demotion && { demotion: known.demotion }),
  };
  draft.putBroker(broker);
  return { kind: 'registerBroker', epoch: broker.epoch, status: broker.status };
}

export function updateBroker(draft: Draft, command: UpdateBrokerCommand): PlainResult {
  const broker = draft.requireIncarnation(command.brokerId, command.incarnation);
  const { endpoints, rack, supportedFeatures } = command;
  draft.putBroker({
    ...broker,
    endpoints: endpoints === undefined ? broker.endpoints : checkedEndpoints(endpoints),
    rack: rack === undefined ? broker.rack : checkedRack(rack ?? undefined),
    supportedFeatures:
      supportedFeatures === undefined ? broker.supportedFeatures : checkedFeatures(draft, supportedFeatures),
  });
  if (command.demotion !== undefined) setDemotion(draft, draft.requireBroker(broker.brokerId), command.demotion);
  return { kind: 'updateBroker' };
}

export function fenceBroker(draft: Draft, command: FenceBrokerCommand): BrokerStatusResult {
  const broker = draft.requireIncarnation(command.brokerId, command.incarnation);
  return { kind: 'fenceBroker', ...changeStatus(draft, broker, 'fenced') };
}

export function unfenceBroker(draft: Draft, command: UnfenceBrokerCommand): BrokerStatusResult {
  const broker = draft.requireIncarnation(command.brokerId, command.incarnation);
  return { kind: 'unfenceBroker', ...changeStatus(draft, broker, 'active') };
}

export function drainBroker(draft: Draft, command: DrainBrokerCommand): BrokerStatusResult {
  const broker = draft.requireIncarnation(command.brokerId, command.incarnation);
  if (broker.status === 'fenced') {
    throw new MetadataError(
      'BROKER_STATUS_CONFLICT',
      `broker ${broker.brokerId} is fenced; only an active broker can be drained`,
    );
  }
  return { kind: 'drainBroker', ...changeStatus(draft, broker, 'draining') };
}

export function unregisterBroker(draft: Draft, { brokerId }: UnregisterBrokerCommand): PlainResult {
  draft.requireBroker(brokerId);
  const { replicaCount } = draft.loadOf(brokerId);
  if (replicaCount > 0) {
    throw new MetadataError(
      'BROKER_IN_USE',
      `broker ${brokerId} holds ${replicaCount} replicas; it must hold none to be unregistered`,
    );
  }
  draft.removeBroker(brokerId);
  return { kind: 'unregisterBroker' };
}

/** Determines which acknowledged records a restarted broker may have lost. */
function lackOf({ previousIncarnation, mayHaveLostTail }: RegisterBrokerCommand, known: Broker): Lack {
  if (previousIncarnation !== undefined && previousIncarnation !== known.incarnation) return 'everything';
  return mayHaveLostTail === true ? 'tail' : 'nothing';
}

/** Sets the status of a broker, and elects leaders for the partitions that this affects. */
function changeStatus(
  draft: Draft,
  broker: Broker,
  status: BrokerStatus,
  lacks: Lack = 'nothing',
): Omit<BrokerStatusResult, 'kind'> {
  let movedLeaderCount = 0;
  let leaderlessCount = 0;
  draft.putBroker({ ...broker, status });
  // A broker without replicas affects no partition. Thousands of brokers may register before the first topic is
  // created.
  if (draft.loadOf(broker.brokerId).replicaCount === 0) return { movedLeaderCount, leaderlessCount };
  const change: StatusChange = { brokers: draft.brokers, deficient: { brokerId: broker.brokerId, lacks }, status };
  const concerned = status === 'active' ? withoutLeader : withReplicaOn(broker.brokerId);
  const usualRules = electionRules(new Map(), draft);
  for (const topic of draft.topics.values()) {
    const rules = topic.configs.size === 0 ? usualRules : electionRules(topic.configs, draft);
    const changed = (before: Partition): Partition => {
      const after = withBrokerStatus(rules, before, change);
      if (after.leader !== before.leader) {
        if (after.leader === undefined) leaderlessCount += 1;
        else movedLeaderCount += 1;
      }
      return after;
    };
    draft.changePartitions(topic, changed, concerned);
  }
  if (status === 'fenced') endDemotionsBeside(draft, broker);
  return { movedLeaderCount, leaderlessCount };
}

interface StatusChange {
  readonly brokers: Brokers;
  readonly deficient: NonNullable<WantedPartition['deficient']>;
  readonly status: BrokerStatus;
}

function withBrokerStatus(rules: ElectionRules, partition: Partition, change: StatusChange): Partition {
  const { isr, eligibleReplicas, leader } = partition;
  const { brokers, deficient, status } = change;
  const { brokerId, lacks } = deficient;
  switch (status) {
    case 'fenced': {
      const isEmpty = lacks === 'everything' && rules.level >= 1 && partition.replicas.includes(brokerId);
      const concerned =
        isEmpty || isr.includes(brokerId) || (lacks !== 'nothing' && eligibleReplicas.includes(brokerId));
      if (!concerned) return partition;
      const lost = isEmpty ? { brokerId, lacks: 'everything' as const } : undefined;
      return electLeader(brokers, rules, partition, {
        isr: only(isr, (member) => member !== brokerId),
        deficient,
        lost,
      });
    }
    case 'active':
      return leader === undefined ? electLeader(brokers, rules, partition, {}) : partition;
    case 'draining': {
      const next = leader === brokerId ? bestActive(brokers, isr) : undefined;
      return next === undefined ? partition : ledBy(partition, next);
    }
  }
}

function checkedEndpoints(endpoints: readonly BrokerEndpoint[]): readonly BrokerEndpoint[] {
  if (endpoints.length < 1 || endpoints.length > 100) {
    throw invalid(`a broker has ${endpoints.length} endpoints; it must have 1 to 100`);
  }
  for (const { listener, host, port } of endpoints) {
    requireText('listener', listener, 249);
    requireText('host', host, 255);
    if (!Number.isInteger(port) || port < 1 || port > 65535) {
      throw invalid(`port of listener ${quoted(listener)} is ${port}; it must be an integer from 1 to 65535`);
    }
  }
  const sorted = sortedByText(endpoints, (endpoint) => endpoint.listener);
  const repeated = sorted.find((endpoint, index) => endpoint.listener === sorted[index - 1]?.listener);
  if (repeated !== undefined) throw invalid(`listener ${quoted(repeated.listener)} is given twice; names must differ`);
  return sorted;
}

function checkedRack(rack: string | undefined): string | undefined {
  if (rack !== undefined) requireText('rack', rack, 249);
  return rack;
}

/**
 * Refuses a `machine` value that older brokers cannot read, or that could put two replicas of a partition on one
 * machine.
 */
function requireMachine(
  draft: Draft,
  { brokerId, machine }: Pick<RegisterBrokerCommand, 'brokerId' | 'machine'>,
  known: Broker | undefined,
): void {
  if (machine !== undefined && metadataLevel(draft) < 3) {
    throw new MetadataError(
      'INVALID_FEATURE',
      `broker ${brokerId} shares the machine of broker ${machine}, which needs ${metadataFeature} at level 3; first upgrade every broker of the cluster`,
    );
  }
  if (machine !== undefined && (!Number.isInteger(machine) || machine < 0 || machine > 0x7fffffff)) {
    throw invalid(`machine is ${machine}; it must be the id of a broker, an integer from 0 to 2147483647`);
  }
  if (known === undefined || machineOf(known) === (machine ?? brokerId)) return;
  const { replicaCount } = draft.loadOf(brokerId);
  if (replicaCount === 0) return;
  throw new MetadataError(
    'BROKER_IN_USE',
    `broker ${brokerId} holds ${replicaCount} replicas on the machine of broker ${machineOf(known)}; it must hold none to be registered on that of broker ${machine ?? brokerId}`,
  );
}

function checkedFeatures(draft: Draft, features: readonly SupportedFeature[]): readonly SupportedFeature[] {
  for (const { name, minLevel, maxLevel } of features) {
    requireText('feature name', name, 249);
    if (!isLevel(minLevel) || !isLevel(maxLevel) || minLevel > maxLevel) {
      throw invalid(`feature ${quoted(name)} is supported from ${minLevel} to ${maxLevel}; allowed is 0 to 32767`);
    }
  }
  const sorted = sortedByText(features, (feature) => feature.name);
  const repeated = sorted.find((feature, index) => feature.name === sorted[index - 1]?.name);
  if (repeated !== undefined) throw invalid(`feature ${quoted(repeated.name)} is given twice; names must differ`);
  for (const [name, level] of draft.featureLevels) {
    if (supportsLevel(sorted, name, level)) continue;
    throw new MetadataError('INVALID_FEATURE', `feature ${name} is in force at level ${level}, which the broker lacks`);
  }
  return sorted;
}

function sortedByText<Member>(members: readonly Member[], textOf: (member: Member) => string): readonly Member[] {
  return [...members].sort((one, other) => (textOf(one) < textOf(other) ? -1 : textOf(one) > textOf(other) ? 1 : 0));
}

function requireText(what: string, text: string, maxLength: number): void {
  if (text.length >= 1 && text.length <= maxLength) return;
  throw invalid(`${what} is ${quoted(text)}; it must have 1 to ${maxLength} characters`);
}

function invalid(message: string): MetadataError {
  return new MetadataError('INVALID_REQUEST', message);
}
