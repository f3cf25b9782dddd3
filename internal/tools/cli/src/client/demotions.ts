import { describeHealth } from '@streambus/broker-api';
import { MetadataError, type PartitionReplicas, planReassignment } from '@streambus/metadata';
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
