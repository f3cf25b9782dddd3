import { apis } from '@streambus/kafka';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../../base/errors.ts';
import { type ClusterBrokers, findBrokers } from '../cluster-brokers.ts';
import type { ClientConnection } from '../connection.ts';
import { createBrokerCalls } from '../protocol-call.ts';
import { type CallCommonVersion, callCommonVersions } from './common-versions.ts';
import { type DescribedGroup, describeGroups } from './described-groups.ts';
import { type ListedGroup, listGroups } from './listed-groups.ts';

/** A cluster whose groups are managed. */
export interface GroupCluster {
  readonly cluster: ClusterBrokers;
  readonly call: CallCommonVersion;
}

/** Connects to any broker, and prepares calls to all of them. @param what - the beginning of error messages */
export async function connectToGroups(connection: ClientConnection, what: string): Promise<GroupCluster> {
  const cluster = await findBrokers(createBrokerCalls(connection, what), connection, 'cannot reach the groups');
  return { cluster, call: callCommonVersions(cluster) };
}

/** Groups by name, and the names that are not there. */
export interface FoundGroups {
  readonly found: readonly ListedGroup[];
  readonly missing: readonly string[];
  /** Describes a missing group, with a similar name that exists. */
  describeMissing(name: string): string;
}

/** Looks groups up. @throws CliError if one is not found and its coordinator may not have answered */
export async function findGroups({ cluster, call }: GroupCluster, names: readonly string[]): Promise<FoundGroups> {
  const { groups, failures } = await listGroups(cluster, call);
  const byName = new Map(groups.map((listed) => [listed.group, listed]));
  const missing = names.filter((name) => !byName.has(name));
  if (missing.length > 0 && failures.length > 0) {
    throw new CliError('CLI_FAILED', `cannot find the group ${JSON.stringify(missing[0])}: ${failures.join('; ')}`);
  }
  return {
    found: names.flatMap((name) => byName.get(name) ?? []),
    missing,
    describeMissing: (name) => `there is no group ${JSON.stringify(name)}${didYouMean(name, [...byName.keys()])}`,
  };
}

/** Describes groups that must exist. @throws CliError naming the first that does not */
export async function requireGroups(
  groups: GroupCluster,
  names: readonly string[],
  what: string,
): Promise<readonly DescribedGroup[]> {
  const { found, missing, describeMissing } = await findGroups(groups, names);
  const [first] = missing;
  if (first !== undefined) throw new CliError('CLI_FAILED', `${what}: ${describeMissing(first)}`);
  const described = new Map((await describeGroups(groups.call, found)).map((each) => [each.group, each]));
  return found.map(({ group }) => {
    const of = described.get(group);
    if (of !== undefined) return of;
    throw new CliError('CLI_FAILED', `${what}: ${JSON.stringify(group)} is changing; try again`);
  });
}

const namedMembers = 3;

/** `it has 4 members: billing-1 at 10.0.0.7, …`; undefined for a group without members. */
export function describeMembers({ members }: DescribedGroup): string | undefined {
  if (members.length === 0) return undefined;
  const names = members.slice(0, namedMembers).map(({ clientId, host }) => `${clientId} at ${host}`);
  const others = members.length > namedMembers ? ` and ${members.length - namedMembers} more` : '';
  return `it has ${members.length === 1 ? 'a member' : `${members.length} members`}: ${names.join(', ')}${others}`;
}

/** The coordinator of a group that may not exist yet. */
export async function findCoordinator({ cluster, call }: GroupCluster, group: string): Promise<number> {
  const [anyBroker = -1] = cluster.brokerIds;
  // Later versions have an error for each of several groups, which is not tried again.
  return (await call(anyBroker, apis.findCoordinator, { key: group, keyType: 0 }, { max: 3 })).nodeId;
}
