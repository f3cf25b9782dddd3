import { describeHealth } from '@streambus/broker-api';
import type { BrokerServices } from '@streambus/handlers';
import { errorCode } from '@streambus/kafka';
import type { RaftNode } from '@streambus/raft-node';
import { clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import { describeFailedLogs, findBrokerProblems, type HealthSources } from './broker-problems.ts';

export function describeHealthHandler(
  sources: HealthSources & Pick<BrokerServices, 'authorizer' | 'partitions'>,
  node: Pick<RaftNode, 'status'>,
): Handler<typeof describeHealth> {
  const { authorizer, partitions, isolation } = sources;
  return {
    api: describeHealth,
    handle(_request, context) {
      if (!authorizer.allows(context, 'describe', 'cluster', clusterResource))
        return { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), brokerId: -1, controllerId: -1, problems: [] };
      // A hidden name is not a denial for the audit log, so the request's own client is not passed.
      const client = { principal: context.principal, remoteAddress: context.remoteAddress };
      const mayDescribe = (topic: string): boolean => authorizer.allows(client, 'describe', 'topic', topic);
      const { nodeId, leader } = node.status();
      const failed = [...partitions.offline(), ...partitions.impaired()];
      return {
        errorCode: errorCode('NONE'),
        brokerId: nodeId,
        controllerId: leader === 0 || isolation?.state === 'isolated' ? -1 : leader,
        problems: [...findBrokerProblems(sources), ...describeFailedLogs(nodeId, failed, mayDescribe)],
      };
    },
  };
}
