import type { ConsumerGroupHeartbeatRequest } from '../../api/consumer-groups.ts';
import { isStorable } from '../../state/member-checks.ts';
import { invalidRequest, Refusal } from '../refusal.ts';
import { awayEpoch } from './member.ts';

/** The refusal of a request that is invalid in every group. */
export function checkHeartbeat(
  request: ConsumerGroupHeartbeatRequest,
  assignors: readonly string[],
): Refusal | undefined {
  const { groupId, memberId, memberEpoch, instanceId, rackId, serverAssignor, apiVersion } = request;
  const mayHaveNoId = apiVersion === 0 && memberEpoch === 0;
  if (memberId === '' && !mayHaveNoId) return invalidRequest('the member id is empty');
  if (groupId === '') return invalidRequest('the group id is empty');
  if (instanceId === '') return invalidRequest('the instance id is empty');
  if (rackId === '') return invalidRequest('the rack id is empty');
  for (const [name, text] of Object.entries({ groupId, memberId, regex: request.subscribedTopicRegex ?? '' })) {
    if (!isStorable(text)) return invalidRequest(`${name} has more than 32767 bytes`);
  }
  if (memberEpoch === 0) return checkJoin(request) ?? checkAssignor(serverAssignor, assignors);
  if (memberEpoch === awayEpoch && instanceId === null)
    return invalidRequest(`epoch ${awayEpoch} is for members with an instance id`);
  if (memberEpoch < awayEpoch)
    return invalidRequest(`the member epoch is ${memberEpoch}; it must be at least ${awayEpoch}`);
  return checkAssignor(serverAssignor, assignors);
}

function checkJoin(request: ConsumerGroupHeartbeatRequest): Refusal | undefined {
  const { rebalanceTimeoutMs, topicPartitions, subscribedTopicNames, subscribedTopicRegex } = request;
  if (rebalanceTimeoutMs < 0) return invalidRequest('a member that joins must have a rebalance timeout');
  if (topicPartitions === null || topicPartitions.length > 0)
    return invalidRequest('a member that joins must have an empty list of partitions');
  if (subscribedTopicNames === null && subscribedTopicRegex === null)
    return invalidRequest('a member that joins must have a subscription');
  return undefined;
}

function checkAssignor(name: string | null, assignors: readonly string[]): Refusal | undefined {
  if (name === null || assignors.includes(name)) return undefined;
  return new Refusal(
    'UNSUPPORTED_ASSIGNOR',
    `there is no assignor ${JSON.stringify(name)}; it must be one of ${assignors.join(', ')}`,
  );
}
