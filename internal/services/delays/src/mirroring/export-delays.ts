import { copyDelaysActions } from '@streambus/broker-api';
import { clusterResource } from '@streambus/security';
import type { ApiCall } from '@streambus/service';
import { type CopyRequest, type CopyRequests, type CopyResponse, failed } from './copy-requests.ts';

const exported: readonly unknown[] = ['schedules', 'records', 'read', 'mark', 'changes'];

/** Authorizes the request of another cluster's mirror. The owners of schedules need the permission that lists ACLs. */
export async function exportDelays(
  request: CopyRequest,
  { allows, client, context, load }: ApiCall<{ readonly copies: CopyRequests }>,
): Promise<CopyResponse> {
  if (!allows('describe', 'cluster', clusterResource)) return failed('CLUSTER_AUTHORIZATION_FAILED', null);
  const action = copyDelaysActions[request.action];
  if (!exported.includes(action)) return failed('INVALID_REQUEST', `there is no action ${request.action}`);
  const topicIds = [...new Set(request.topicIds)].filter((topicId) => {
    const name = context.store.state.topicNamesById.get(topicId);
    return name !== undefined && allows('read', 'topic', name);
  });
  // A leader of an earlier version would store the items of an action that it does not know.
  const items = action === 'read' ? request.items : [];
  return (await load()).copies.respond({ ...request, topicIds, items, pass: '' }, client.signal);
}
