import { type BrokerProblem, describeHealth } from '@streambus/broker-api';
import { readMetadata } from '@streambus/client/admin';
import { MetadataError, type PartitionReplicas, planReassignment } from '@streambus/metadata';
import { countedPartitions, fallbackTo } from '@streambus/runtime';
import { ignoreRefusal } from './known-brokers.ts';
import type { CommandTransport } from './transport.ts';

/** The brokers on which a new replica would not get in sync. Earlier versions demote none. */
export async function readDemotedBrokers(transport: CommandTransport): Promise<readonly number[]> {
  const report = await transport.call('any', describeHealth, {}).catch(ignoreRefusal);
  return report?.problems.flatMap(({ kind, brokerId }) => (kind === 'demoted' ? brokerId : [])) ?? [];
}

/** Avoids demoted brokers where others serve as well. A demotion passes, so it never costs a rack or an even spread. */
export function planAroundDemotions(
  request: Parameters<typeof planReassignment>[0],
  demoted: readonly number[],
): readonly PartitionReplicas[] {
  const usual = planReassignment(request);
  if (demoted.length === 0 || request.isSpread === true) return usual;
  const racks = new Map(request.brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const countRacks = (plan: readonly PartitionReplicas[]): number =>
    plan.reduce((sum, { replicas }) => sum + new Set(replicas.map((id) => racks.get(id))).size, 0);
  const brokers = request.brokers.map((each) => (demoted.includes(each.brokerId) ? { ...each, isClosed: true } : each));
  try {
    const avoiding = planReassignment({ ...request, brokers });
    return countRacks(avoiding) < countRacks(usual) ? usual : avoiding;
  } catch (thrown) {
    if (thrown instanceof MetadataError && thrown.code === 'INVALID_REPLICATION_FACTOR') return usual;
    throw thrown;
  }
}

/** Counts the partitions that a demotion has not relieved, among those that the user may describe. */
export async function describeWaitingWrites(
  transport: CommandTransport,
  problems: readonly Pick<BrokerProblem, 'kind' | 'broker'>[],
): Promise<string> {
  const demoted = problems.filter(({ kind }) => kind === 'demoted');
  if (demoted.length === 0) return '';
  const metadata = await readMetadata(transport).catch(fallbackTo(undefined));
  if (metadata === undefined) return 'cannot tell whether writes still wait for a demoted broker\n';
  const lines = demoted.map(({ broker }) => {
    const { length } = metadata.partitions.filter(({ inSyncReplicas }) => inSyncReplicas.includes(broker));
    return length === 0
      ? ''
      : `writes with acks=all still wait for broker ${broker} in ${countedPartitions(length)}, where it is an in-sync replica\n`;
  });
  return lines.join('');
}

/** Returns what follows `cannot demote broker ID`, for the refusals that have a remedy. */
export function explainRefusedDemotion(message: string): string | undefined {
  if (message.includes('the action is "demote"'))
    return ': the controller runs an earlier version; upgrade the cluster, or stop the broker instead';
  const [conflict, other, state] = / while broker (\d+) is (down|demoted)/.exec(message) ?? [];
  if (conflict === undefined) return undefined;
  const remedy = state === 'down' ? `bring broker ${other} back` : `run "streambus cluster resume ${other}"`;
  return `${conflict}, as only one machine may be out of sync; ${remedy} first`;
}
