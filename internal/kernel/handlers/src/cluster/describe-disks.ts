import { type DiskReport, describeDisks } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import type { Handler, RequestContext } from '@streambus/server';
import { clusterRefusal } from '../responses/cluster-refusal.ts';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'disks'>;

/** Describes the disks of all brokers. */
export function describeDisksHandler(services: Services): Handler<typeof describeDisks> {
  return {
    api: describeDisks,
    async handle(_request, context) {
      const refusal = clusterRefusal(services, context, 'describe');
      const isMeasured = services.disks !== undefined;
      if (refusal !== undefined) return { errorCode: refusal.errorCode, isMeasured, disks: [] };
      const disks = (await services.disks?.exchange()) ?? [];
      return {
        errorCode: errorCode('NONE'),
        isMeasured,
        disks: disks.map((disk) => visibleTo(services, context, disk)),
      };
    },
  };
}

/** Removes the topics that a client may not describe. */
export function visibleTo(
  { authorizer }: Pick<Services, 'authorizer'>,
  { principal, remoteAddress }: RequestContext,
  disk: DiskReport,
): DiskReport {
  // A separate object is used, so that the audit log does not record these checks as denials of the request's client.
  const client = { principal, remoteAddress };
  return { ...disk, topics: disk.topics.filter(({ name }) => authorizer.allows(client, 'describe', 'topic', name)) };
}
