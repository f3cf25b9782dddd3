import { apis, errorCodes, offsetsTopicName } from '@streambus/kafka';
import type { Target } from '../../cluster/cluster-link.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { readMetadata } from './metadata.ts';
import { type Errors, inBatches, kafkaErrorOf, ResultCollector, requireSuccess } from './results.ts';
import type { AdminTransport } from './transport.ts';

export interface GroupRef {
  readonly group: string;
  /** `classic`, `consumer`, `share` or `streams`. Share groups have their own APIs for offsets. */
  readonly type?: string | undefined;
  /** The broker id. Default: the transport looks it up. */
  readonly coordinator?: number | undefined;
}

export interface ListedGroup extends GroupRef {
  /** `classic` for all groups of brokers before Kafka 3.8. */
  readonly type: string;
  /** Such as `Stable` or `Empty`. */
  readonly state: string;
  readonly coordinator: number;
}

export interface GroupList {
  /** In name order. */
  readonly groups: readonly ListedGroup[];
  /** By group, such as `consumer` or `connect`. */
  readonly protocolTypes: ReadonlyMap<string, string>;
  readonly brokerIds: readonly number[];
  /** The brokers whose groups are missing from the list. */
  readonly errors: Errors<number>;
}

/** Lists the groups that the user may describe. @param brokers - default: all */
export async function listGroups(transport: AdminTransport, brokers?: readonly number[]): Promise<GroupList> {
  const results = new ResultCollector<number, readonly ListedGroup[]>();
  const idle = new Map<number, { readonly isDemoted: boolean }>();
  const brokerIds = brokers ?? (await findCoordinators(transport, results.errors, idle));
  const protocolTypes = new Map<string, string>();
  const listAt = async (broker: number): Promise<void> => {
    const response = await transport.call({ broker }, apis.listGroups, { statesFilter: [], typesFilter: [] });
    requireSuccess(response, `cannot list the groups of broker ${broker}`);
    for (const { groupId, protocolType } of response.groups) protocolTypes.set(groupId, protocolType);
    const groups = response.groups.map(({ groupId, groupType, groupState }) => ({
      group: groupId,
      type: groupType.toLowerCase() || 'classic',
      state: groupState,
      coordinator: broker,
    }));
    results.values.set(broker, groups);
  };
  // A demoted broker is not worth waiting for.
  const asked = brokerIds.filter((broker) => !idle.get(broker)?.isDemoted);
  await Promise.all(asked.map((broker) => results.attempt([broker], () => listAt(broker))));
  // A drained broker may be unreachable. One that responds with an error may have just become a coordinator.
  for (const broker of idle.keys())
    if (kafkaErrorOf(results.errors.get(broker)) === undefined) results.errors.delete(broker);
  const groups = [...results.values.values()].flat().sort((one, other) => (one.group < other.group ? -1 : 1));
  return { groups, protocolTypes, brokerIds, errors: results.errors };
}

/**
 * Returns all brokers. No broker lists the groups in a partition of the offsets topic that has no leader, so the
 * replicas of such a partition get an error. Only a user that may describe that topic can know this.
 *
 * @param idle - gets the brokers that coordinate no group
 */
export async function findCoordinators(
  transport: AdminTransport,
  errors: Map<number, Error>,
  idle?: Map<number, { readonly isDemoted: boolean }>,
): Promise<readonly number[]> {
  // A request that names the topic would be refused for other users, and appear in the audit log.
  const { brokers, topics, demoted = [] } = await readMetadata(transport);
  const partitions = topics.get(offsetsTopicName)?.partitions ?? [];
  const unavailable = (what: string, why: string) => protocolError(what, errorCodes.COORDINATOR_NOT_AVAILABLE, why);
  // A starting or stopping broker may return an empty broker list, which must not be mistaken for "no groups".
  if (brokers.size === 0) throw unavailable('cannot list the groups', 'the metadata has no brokers');
  for (const { partition, leader, replicas } of partitions) {
    const [broker = leader] = replicas;
    if (brokers.has(leader) || errors.has(broker)) continue;
    const why = `partition ${partition} of ${offsetsTopicName} has no leader`;
    errors.set(broker, unavailable(`cannot list the groups of broker ${broker}`, why));
  }
  for (const id of brokers.keys())
    if (partitions.length > 0 && !errors.has(id) && partitions.every(({ leader }) => leader !== id))
      idle?.set(id, { isDemoted: demoted.includes(id) });
  return [...brokers.keys()];
}

/** Deletes a group without members, and its offsets. @throws ClientError */
export async function deleteGroup(transport: AdminTransport, group: GroupRef): Promise<void> {
  const { results } = await transport.call(coordinatorOf(group), apis.deleteGroups, { groupsNames: [group.group] });
  requireSuccess(results[0], `cannot delete the group ${group.group}`);
}

export function coordinatorOf({ group, coordinator }: GroupRef): Target {
  return coordinator === undefined ? { coordinator: 'group', key: group } : { broker: coordinator };
}

/** Responses list every member or partition of each group. */
const groupsPerRequest = 200;

/** Calls `request` with batches of groups that have the same coordinator and type. Coordinators work in parallel. */
export async function callCoordinators<Group extends GroupRef>(
  groups: readonly Group[],
  results: ResultCollector<string, unknown>,
  request: (first: Group, batch: readonly Group[]) => Promise<void>,
): Promise<void> {
  const callOne = async (same: readonly Group[]): Promise<void> => {
    for (const batch of inBatches(same, groupsPerRequest)) {
      const [first] = batch;
      const names = batch.map(({ group }) => group);
      if (first !== undefined) await results.attempt(names, () => request(first, batch));
    }
  };
  const alike = Map.groupBy(groups, ({ group, type, coordinator }) => JSON.stringify([type, coordinator ?? group]));
  await Promise.all(Array.from(alike.values(), callOne));
}
