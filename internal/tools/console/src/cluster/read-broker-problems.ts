import { type BrokerProblem, describeHealth, mergeHealthReports } from '@streambus/broker-api';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterClient } from './cluster-client.ts';

const timeoutMs = 2000;

/** Brokers of earlier versions report none. One that does not respond is reported with its status or its disk. */
export async function readBrokerProblems(
  cluster: ClusterClient,
  brokers: readonly { readonly brokerId: number; readonly status: string }[],
): Promise<readonly BrokerProblem[]> {
  const asked = brokers.filter(
    ({ brokerId, status }) => status === 'active' || status === 'draining' || brokerId === cluster.brokerId,
  );
  const reports = await Promise.all(
    asked.map(({ brokerId: broker }) =>
      cluster.call({ broker }, describeHealth, {}, { timeoutMs }).catch(fallbackTo([])),
    ),
  );
  return mergeHealthReports(reports.flat());
}
