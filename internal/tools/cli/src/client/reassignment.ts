import { checkReassignments } from '@streambus/broker-api';
import { apis, errorCodes } from '@streambus/kafka';
import { type PartitionReplicas, planReassignment } from '@streambus/metadata';
import { CliError } from '../base/errors.ts';
import { describeBrokers } from './describe-brokers.ts';
import type { CallBroker } from './protocol-call.ts';
import { describeUnknownPartition } from './unknown-topic.ts';

/** A partition with a reassignment in progress. */
export interface MovingPartition {
  readonly topic: string;
  readonly partition: number;
  /** The replicas after the reassignment, the preferred leader first. */
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/** A planned reassignment: other replicas, or another preferred leader. */
export interface PlannedMove {
  readonly topic: string;
  readonly partition: number;
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** Another number of replicas. */
export interface ReplicaCount {
  readonly count: number;
  /** Default: all topics, also those of the brokers. */
  readonly topics: readonly string[] | undefined;
}

/**
 * The goal of a reassignment: empty some brokers, spread evenly, change the number of replicas, or apply an explicit
 * plan.
 */
export type Wish =
  | { readonly kind: 'leave'; readonly brokerIds: readonly number[] }
  | { readonly kind: 'spread'; readonly replicas?: ReplicaCount }
  | { readonly kind: 'replicas'; readonly replicas: ReplicaCount }
  | { readonly kind: 'explicit'; readonly partitions: readonly PartitionReplicas[] };

/** Lists the reassignments in progress. */
export async function listMoving(call: CallBroker): Promise<readonly MovingPartition[]> {
  const { topics } = await call(apis.listPartitionReassignments, { topics: null });
  return topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, replicas, addingReplicas, removingReplicas }) => ({
      topic,
      partition,
      adding: addingReplicas,
      removing: removingReplicas,
      replicas: replicas.filter((brokerId) => !removingReplicas.includes(brokerId)),
    })),
  );
}

/** Plans the moves from the current state to the goal. Moves in progress count as done. */
export async function planMoves(call: CallBroker, wish: Wish): Promise<readonly PlannedMove[]> {
  const present = await presentReplicas(call);
  const wanted = wish.kind === 'explicit' ? wish.partitions : await plannedFor(call, wish, present);
  const known = new Map(present.map((each) => [`${each.name}-${each.partition}`, each.replicas]));
  return wanted.flatMap(({ name: topic, partition, replicas: to }) => {
    const from = known.get(`${topic}-${partition}`);
    if (from === undefined) {
      const partitions = present.filter(({ name }) => name === topic).length;
      const names = [...new Set(present.map(({ name }) => name))];
      throw new CliError('CLI_FAILED', describeUnknownPartition(topic, partition, partitions, names));
    }
    return from.length === to.length && from.every((brokerId, index) => to[index] === brokerId)
      ? []
      : [{ topic, partition, from, to }];
  });
}

async function presentReplicas(call: CallBroker): Promise<readonly PartitionReplicas[]> {
  const moving = new Map((await listMoving(call)).map((each) => [`${each.topic}-${each.partition}`, each.replicas]));
  const { topics } = await call(apis.metadata, { topics: null, allowAutoTopicCreation: false });
  return topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex: partition, replicaNodes }) => ({
      name: name ?? '',
      partition,
      replicas: moving.get(`${name}-${partition}`) ?? replicaNodes,
    })),
  );
}

async function plannedFor(
  call: CallBroker,
  wish: Exclude<Wish, { kind: 'explicit' }>,
  partitions: readonly PartitionReplicas[],
): Promise<readonly PartitionReplicas[]> {
  const registered = await describeBrokers(call);
  const leaving = wish.kind === 'leave' ? wish.brokerIds : [];
  const ids = registered.map(({ brokerId }) => brokerId);
  const unknown = leaving.find((id) => !ids.includes(id));
  if (unknown !== undefined) {
    throw new CliError('CLI_FAILED', `unknown broker ${unknown}; allowed: ${ids.join(', ')}`);
  }
  const idle = registered.find(({ status, replicaCount }) => status !== 'active' && replicaCount > 0);
  if (wish.kind === 'spread' && idle !== undefined) {
    const { brokerId, status } = idle;
    const message = `broker ${brokerId} is ${status}, and has replicas: bring it back, or move them with --off ${brokerId}`;
    throw new CliError('CLI_FAILED', message);
  }
  const brokers = registered
    .filter(({ brokerId }) => !leaving.includes(brokerId))
    .map(({ brokerId, rack, machine, status }) => ({
      brokerId,
      rack: rack ?? undefined,
      machine,
      isClosed: status !== 'active',
    }));
  const { count, topics } = ('replicas' in wish && wish.replicas) || {};
  const unknownTopic = topics?.find((topic) => !partitions.some(({ name }) => name === topic));
  if (unknownTopic !== undefined) throw new CliError('CLI_FAILED', `there is no topic ${unknownTopic}`);
  return planReassignment({
    brokers,
    partitions,
    isSpread: wish.kind === 'spread',
    replicasOf: ({ name }) => (topics?.includes(name) === false ? undefined : count),
  });
}

/** A reassignment to start; `null` cancels the one in progress. */
interface Alteration {
  readonly topic: string;
  readonly partition: number;
  readonly to: readonly number[] | null;
}

/** Partitions in one request. */
const maxPartitionsPerRequest = 10_000;

/** Starts or cancels reassignments. @throws CliError with the first refused one; the others have started */
export async function alterReassignments(call: CallBroker, partitions: readonly Alteration[]): Promise<void> {
  const refused: string[] = [];
  for (let at = 0; at < partitions.length; at += maxPartitionsPerRequest) {
    refused.push(...(await alterSome(call, partitions.slice(at, at + maxPartitionsPerRequest))));
  }
  throwRefused(refused, partitions.length);
}

function throwRefused(refused: readonly string[], partitions: number): void {
  if (refused.length === 0) return;
  const others = refused.length > 1 ? ` (and ${refused.length - 1} others)` : '';
  throw new CliError(
    'CLI_FAILED',
    `${refused.length} of ${partitions} partitions were refused: ${refused[0]}${others}`,
  );
}

/**
 * Checks whether {@link alterReassignments} would refuse any of these moves. Brokers of older versions cannot check it.
 *
 * @throws CliError like {@link alterReassignments}
 */
export async function checkMoves(call: CallBroker, moves: readonly PlannedMove[]): Promise<void> {
  const refused: string[] = [];
  for (let at = 0; at < moves.length; at += maxPartitionsPerRequest) {
    refused.push(...(await checkSome(call, moves.slice(at, at + maxPartitionsPerRequest))));
  }
  throwRefused(refused, moves.length);
}

async function checkSome(call: CallBroker, some: readonly PlannedMove[]): Promise<readonly string[]> {
  const moves = some.map(({ topic, partition, to: replicas }) => ({ topic, partition, replicas }));
  try {
    const { refusals } = await call(checkReassignments, { moves });
    return refusals.map(({ topic, partition, reason }) => `${topic}-${partition}: ${reason}`);
  } catch (thrown) {
    if (thrown instanceof CliError) return [];
    throw thrown;
  }
}

/** Brokers of older versions have it too, and it may always change the number of replicas. */
const alterVersion = 0;

/** @returns the refused partitions with their errors */
async function alterSome(call: CallBroker, partitions: readonly Alteration[]): Promise<readonly string[]> {
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  const topics = Array.from(byTopic, ([name, ofTopic]) => ({
    name,
    partitions: ofTopic.map(({ partition, to }) => ({ partitionIndex: partition, replicas: to })),
  }));
  const { responses } = await call(apis.alterPartitionReassignments, { topics }, alterVersion);
  return responses.flatMap(({ name, partitions: answers }) =>
    answers
      // A reassignment that completed before it could be cancelled is no error.
      .filter(({ errorCode }) => errorCode !== 0 && errorCode !== errorCodes.NO_REASSIGNMENT_IN_PROGRESS)
      .map(({ partitionIndex, errorCode, errorMessage }) => `${name}-${partitionIndex}: ${errorMessage ?? errorCode}`),
  );
}

const throttleKey = 'follower.replication.throttled.rate';

/** Limits the bytes per second that each broker copies for reassignments; undefined removes the limit. */
export async function throttleMoves(call: CallBroker, bytesPerSecond: number | undefined): Promise<void> {
  const change =
    bytesPerSecond === undefined
      ? { name: throttleKey, configOperation: 1, value: null }
      : { name: throttleKey, configOperation: 0, value: String(bytesPerSecond) };
  // The empty name means all brokers.
  const resources = [{ resourceType: 4, resourceName: '', configs: [change] }];
  const { responses } = await call(apis.incrementalAlterConfigs, { resources, validateOnly: false });
  const refused = responses.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) throw new CliError('CLI_FAILED', `cannot throttle: ${refused.errorMessage}`);
}
