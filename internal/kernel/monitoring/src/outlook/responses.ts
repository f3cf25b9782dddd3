import type { describeCertificates, describeClocks, describeRetentionRisks } from '@streambus/broker-api';
import type { BrokerServices, ReadPosition } from '@streambus/handlers';
import { errorCode, type ResponseInputOf } from '@streambus/kafka';
import { idForOutside, machineCount } from '@streambus/metadata';
import { clusterResource } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import type { CertificateMeters } from '../metrics/certificates.ts';
import { measurePositions } from './measure-positions.ts';
import { findRetentionRisks } from './retention-risks.ts';

export { forecastPositions } from './forecast-retention.ts';
export { findRetentionRisks };

const maxReasonLength = 500;
const denied = errorCode('CLUSTER_AUTHORIZATION_FAILED');

export async function listRetentionRisks(
  services: BrokerServices,
  { principal, remoteAddress }: RequestContext,
): Promise<ResponseInputOf<typeof describeRetentionRisks>> {
  const { authorizer, coordinator, shareStates } = services;
  // A hidden name is not a denial for the audit log, so the request's own client is not passed.
  const client = { principal, remoteAddress };
  let hasHidden = false;
  const mayDescribe = ({ group, topic }: ReadPosition): boolean => {
    const isAllowed =
      authorizer.allows(client, 'describe', 'group', group) && authorizer.allows(client, 'describe', 'topic', topic);
    hasHidden ||= !isAllowed;
    return isAllowed;
  };
  const isLoading = [coordinator, shareStates].some((each) => each.statistics().loadingPartitions > 0);
  const { risks, unknownCount } = await findRetentionRisks(services, await measurePositions(services, mayDescribe));
  return {
    isComplete: !isLoading && unknownCount === 0,
    hasHidden: hasHidden && authorizer.allows(client, 'describe', 'cluster', clusterResource),
    risks: risks.map((risk) => ({ ...risk, leftMs: risk.leftMs ?? -1 })),
  };
}

export function listCertificates(
  { authorizer, clusterClock }: BrokerServices,
  meters: CertificateMeters,
  client: RequestContext,
): ResponseInputOf<typeof describeCertificates> {
  if (!authorizer.allows(client, 'describe', 'cluster', clusterResource))
    return { errorCode: denied, certificates: [], unusable: [] };
  const nowMs = Math.floor(clusterClock.wallTimeMs());
  const certificates = meters.list().map((each) => ({ ...each, leftMs: each.validUntilMs - nowMs }));
  const unusable = [...meters.problems].flatMap(([listener, problem]) => {
    const reason = problem()?.slice(0, maxReasonLength);
    return reason === undefined ? [] : { listener, reason };
  });
  return { errorCode: errorCode('NONE'), certificates, unusable };
}

export function listClocks(
  { authorizer, clusterClock, config, store }: BrokerServices,
  client: RequestContext,
): ResponseInputOf<typeof describeClocks> {
  if (!authorizer.allows(client, 'describe', 'cluster', clusterResource)) return { errorCode: denied, clocks: [] };
  const isAlone = machineCount(store.state.brokers.values()) < 2;
  const differences = isAlone ? new Map([[config.nodeId, 0]]) : clusterClock.differences();
  const clocks = Array.from(differences, ([id, aheadMs]) => ({ brokerId: idForOutside(id), aheadMs }));
  return { errorCode: errorCode('NONE'), clocks };
}
