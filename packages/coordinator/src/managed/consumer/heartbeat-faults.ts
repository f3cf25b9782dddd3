import type { ConsumerGroupHeartbeatRequest as Request } from '../../api/consumer-groups.ts';
import { isStorable } from '../../state/member-checks.ts';
import { invalidRequest, Refusal } from '../refusal.ts';
import { awayEpoch } from './member.ts';

/** Returns the message for a fault of the request, or false. */
type Check = (request: Request) => string | false;

const notEmpty =
  (name: string, field: 'groupId' | 'instanceId' | 'rackId'): Check =>
  (request) =>
    request[field] === '' && `the ${name} is empty`;

const storable =
  (name: string, field: 'groupId' | 'memberId' | 'subscribedTopicRegex'): Check =>
  (request) =>
    !isStorable(request[field] ?? '') && `${name} has more than 32767 bytes`;

/** Later heartbeats omit what has not changed, so the one that joins must be complete. */
const requiredToJoin =
  (name: string, isPresent: (request: Request) => boolean): Check =>
  (request) =>
    request.memberEpoch === 0 && !isPresent(request) && `a member that joins must have ${name}`;

const checks: readonly Check[] = [
  notEmpty('group id', 'groupId'),
  notEmpty('instance id', 'instanceId'),
  notEmpty('rack id', 'rackId'),
  // Only in version 0 does the coordinator choose the id of a member that joins.
  ({ memberId, memberEpoch, apiVersion }) =>
    memberId === '' && (memberEpoch !== 0 || apiVersion > 0) && 'the member id is empty',
  storable('groupId', 'groupId'),
  storable('memberId', 'memberId'),
  storable('regex', 'subscribedTopicRegex'),
  ({ memberEpoch }) =>
    memberEpoch < awayEpoch && `the member epoch is ${memberEpoch}; it must be at least ${awayEpoch}`,
  ({ memberEpoch, instanceId }) =>
    memberEpoch === awayEpoch && instanceId === null && `epoch ${awayEpoch} is for members with an instance id`,
  requiredToJoin('a rebalance timeout', ({ rebalanceTimeoutMs }) => rebalanceTimeoutMs >= 0),
  requiredToJoin('an empty list of partitions', ({ topicPartitions }) => topicPartitions?.length === 0),
  requiredToJoin(
    'a subscription',
    ({ subscribedTopicNames, subscribedTopicRegex }) => subscribedTopicNames !== null || subscribedTopicRegex !== null,
  ),
];

/**
 * Refuses a ConsumerGroupHeartbeat that no state of its group would make acceptable.
 *
 * @param assignors - the names that the broker allows
 */
export function checkHeartbeat(request: Request, assignors: readonly string[]): Refusal | undefined {
  for (const check of checks) {
    const message = check(request);
    if (message !== false) return invalidRequest(message);
  }
  const { serverAssignor } = request;
  if (serverAssignor === null || assignors.includes(serverAssignor)) return undefined;
  return new Refusal(
    'UNSUPPORTED_ASSIGNOR',
    `there is no assignor "${serverAssignor}"; it must be one of ${assignors.join(', ')}`,
  );
}
