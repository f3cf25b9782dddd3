import {
  type AdminTransport,
  type DescribedGroup,
  describeGroups,
  findUnlistedGroup,
  kafkaErrorOf,
  listGroups,
  type PartitionProgress,
  readProgress,
  valueAt,
} from '@streambus/client/admin';
import { ConsoleError, failAs, requireAll } from '../http/console-error.ts';

/** Describes one group at its coordinator. @throws ConsoleError */
export async function findGroup(cluster: AdminTransport, name: string): Promise<DescribedGroup> {
  const { groups, errors: unavailable } = await listGroups(cluster);
  const listed = groups.find(({ group }) => group === name);
  if (listed === undefined && unavailable.size > 0) {
    const message = `cannot find group ${name}: no response from broker ${[...unavailable.keys()].join(', ')}`;
    throw new ConsoleError(503, 'COORDINATOR_NOT_AVAILABLE', message);
  }
  const found = listed ?? (await findUnlistedGroup(cluster, name).catch(hideDenied(name)));
  const { values, errors } = await describeGroups(cluster, found === undefined ? [] : [found]);
  const described = values.get(name);
  if (described !== undefined) return described;
  if (kafkaErrorOf(errors.get(name)) !== 'GROUP_ID_NOT_FOUND') requireAll(errors, 'group', 'Describe');
  throw new ConsoleError(404, 'GROUP_ID_NOT_FOUND', `there is no group ${name}`);
}

/** A group that the user may not describe is absent for that user, as in the list. */
function hideDenied(name: string): (thrown: Error) => undefined {
  return (thrown) =>
    kafkaErrorOf(thrown) === 'GROUP_AUTHORIZATION_FAILED' ? undefined : failAs(`group ${name}`, 'Describe')(thrown);
}

/** The progress of a group in the topics that it has committed, or that its members read. @throws ConsoleError */
export async function readPartitions(
  cluster: AdminTransport,
  group: DescribedGroup,
): Promise<readonly PartitionProgress[]> {
  const progress = await readProgress(cluster, [group]);
  requireAll(progress.errors, 'group', 'Describe');
  return valueAt(progress, group.group);
}
