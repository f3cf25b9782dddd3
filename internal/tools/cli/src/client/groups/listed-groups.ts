import type { ListedGroup } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { type ClusterBrokers, failureOf } from '../cluster-brokers.ts';
import type { CallCommonVersion } from './common-versions.ts';

export type { ListedGroup };

/** The groups of a cluster. */
export interface ListedGroups {
  readonly groups: readonly ListedGroup[];
  /** Which brokers did not answer, with the reason. Their groups are missing. */
  readonly failures: readonly string[];
}

/** Requests the groups of every coordinator, in no order. */
export async function listGroups(cluster: ClusterBrokers, call: CallCommonVersion): Promise<ListedGroups> {
  const answers = await Promise.allSettled(cluster.brokerIds.map((brokerId) => listAt(call, brokerId)));
  return {
    groups: answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : [])),
    failures: answers.flatMap((answer) => (answer.status === 'rejected' ? [failureOf(answer.reason)] : [])),
  };
}

async function listAt(call: CallCommonVersion, coordinator: number): Promise<readonly ListedGroup[]> {
  const { groups } = await call(coordinator, apis.listGroups, { statesFilter: [], typesFilter: [] });
  return groups.map(({ groupId, groupType, groupState }) => ({
    group: groupId,
    // Brokers without types have classic groups only.
    type: groupType === '' ? 'classic' : groupType.toLowerCase(),
    state: groupState,
    coordinator,
  }));
}
