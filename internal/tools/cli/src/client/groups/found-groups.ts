import {
  type AdminTransport,
  type DescribedGroup,
  describeGroups,
  findUnlistedGroup,
  kafkaErrorOf,
  type ListedGroup,
  listGroups,
} from '@streambus/client/admin';
import { nameSome, rethrowProgrammingError, toError } from '@streambus/runtime';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../../base/errors.ts';
import { describeFailure, describeFailures } from '../refusals.ts';
import { readAcrossFailover } from '../silent-brokers.ts';

/** Groups by name, and the names that do not exist. */
export interface FoundGroups {
  readonly found: readonly ListedGroup[];
  readonly missing: readonly string[];
  /** Describes a missing group, with a similar name that exists. */
  describeMissing(name: string): string;
}

/** Looks groups up. @throws CliError if one is not found and a coordinator did not respond */
export async function findGroups(transport: AdminTransport, names: readonly string[]): Promise<FoundGroups> {
  const { groups, errors } = await readAcrossFailover(transport, listGroups);
  const byName = new Map(groups.map((listed) => [listed.group, listed]));
  for (const name of names.filter((each) => !byName.has(each))) {
    if (errors.size > 0) {
      const message = `cannot find the group ${JSON.stringify(name)}: ${describeFailures(errors.values())}`;
      throw new CliError('CLI_FAILED', message);
    }
    const unlisted = await askCoordinator(transport, name);
    if (unlisted !== undefined) byName.set(name, unlisted);
  }
  return {
    found: names.flatMap((name) => byName.get(name) ?? []),
    missing: names.filter((name) => !byName.has(name)),
    describeMissing: (name) => `there is no group ${JSON.stringify(name)}${didYouMean(name, [...byName.keys()])}`,
  };
}

async function askCoordinator(transport: AdminTransport, group: string): Promise<ListedGroup | undefined> {
  try {
    return await findUnlistedGroup(transport, group);
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    throw new CliError(
      'CLI_FAILED',
      `cannot find the group ${JSON.stringify(group)}: ${describeFailure(toError(thrown))}`,
    );
  }
}

/** Describes groups that must exist. @throws CliError for the first that is missing or cannot be described */
export async function requireGroups(
  transport: AdminTransport,
  { found, missing: [first], describeMissing }: FoundGroups,
  what: string,
): Promise<readonly DescribedGroup[]> {
  if (first !== undefined) throw new CliError('CLI_FAILED', `${what}: ${describeMissing(first)}`);
  const { values, errors } = await describeGroups(transport, found);
  for (const [group, error] of errors) {
    const reason = isGone(error) ? `${JSON.stringify(group)} is changing; try again` : describeFailure(error);
    throw new CliError('CLI_FAILED', `${what}: ${reason}`);
  }
  return found.flatMap(({ group }) => values.get(group) ?? []);
}

/** Whether a listed group has been deleted since, or has changed its type. */
export function isGone(error: Error): boolean {
  return kafkaErrorOf(error) === 'GROUP_ID_NOT_FOUND';
}

const namedMembers = 3;

/** `it has 4 members: billing-1 at 10.0.0.7, …`; undefined for a group without members. */
export function describeMembers({ members }: DescribedGroup): string | undefined {
  if (members.length === 0) return undefined;
  const names = members.map(({ clientId, host }) => `${clientId} at ${host}`);
  return `it has ${members.length === 1 ? 'a member' : `${members.length} members`}: ${nameSome(names, namedMembers)}`;
}
