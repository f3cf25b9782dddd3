import {
  type AdminTransport,
  type DescribedGroup,
  describeGroups,
  kafkaErrorOf,
  listGroups,
  type PartitionProgress,
  readProgress,
  valueAt,
} from '@streambus/client/admin';
import { ConsoleError, requireAll } from '../http/console-error.ts';

/** Describes one group at its coordinator. @throws ConsoleError */
export async function findGroup(cluster: AdminTransport, name: string): Promise<DescribedGroup> {
  const { groups, errors: unavailable } = await listGroups(cluster);
  const { values, errors } = await describeGroups(
    cluster,
    groups.filter(({ group }) => group === name),
  );
  const described = values.get(name);
  if (described !== undefined) return described;
  if (kafkaErrorOf(errors.get(name)) !== 'GROUP_ID_NOT_FOUND') requireAll(errors, 'group', 'Describe');
  if (unavailable.size > 0) {
    const message = `cannot find group ${name}: no response from broker ${[...unavailable.keys()].join(', ')}`;
    throw new ConsoleError(503, 'COORDINATOR_NOT_AVAILABLE', message);
  }
  throw new ConsoleError(404, 'GROUP_ID_NOT_FOUND', `there is no group ${name}`);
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
