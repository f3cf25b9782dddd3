import { type ErrorName, errorCode } from '@streambus/kafka';
import { mapInTurns } from '@streambus/runtime';
import type { RequestContext } from '@streambus/server';
import { authorizedOperations } from '../responses/authorized-operations.ts';
import type { BrokerServices } from '../services/services.ts';

const nothing = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, members: [] } as const;

type Refused = typeof nothing & { readonly groupId: string; readonly errorMessage: string };

/**
 * Describes consumer, share or streams groups. The client must be allowed to describe a group and all of its topics.
 *
 * @param blank - the fields of a refused group that depend on its type
 */
export async function describeManaged<Group extends { readonly error: ErrorName }, Blank>(
  { authorizer, clock }: Pick<BrokerServices, 'authorizer' | 'clock'>,
  context: RequestContext,
  request: { readonly groupIds: readonly string[]; readonly includeAuthorizedOperations: boolean },
  describe: (groupId: string) => Group,
  topicsOf: (group: Group) => readonly string[],
  blank: Blank,
): Promise<{ throttleTimeMs: number; groups: ((Omit<Group, 'error'> | (Refused & Blank)) & { errorCode: number })[] }> {
  const groups = await mapInTurns(clock, request.groupIds, (groupId) => {
    const refused = (error: ErrorName, errorMessage: string) => ({
      errorCode: errorCode(error),
      errorMessage,
      groupId,
      ...nothing,
      ...blank,
    });
    if (!authorizer.allows(context, 'describe', 'group', groupId))
      return refused('GROUP_AUTHORIZATION_FAILED', `the client may not describe group ${groupId}`);
    const described = describe(groupId);
    const hidden = [...new Set(topicsOf(described))].find(
      (name) => !authorizer.allows(context, 'describe', 'topic', name),
    );
    if (hidden !== undefined)
      return refused('TOPIC_AUTHORIZATION_FAILED', `the client may not describe topic ${hidden}`);
    const { error, ...group } = described;
    return {
      ...group,
      errorCode: errorCode(error),
      ...(request.includeAuthorizedOperations &&
        error === 'NONE' && { authorizedOperations: authorizedOperations(authorizer, context, 'group', groupId) }),
    };
  });
  return { throttleTimeMs: 0, groups };
}

/** Puts invalid group ids first, as Kafka does for consumer and share groups. */
export function invalidFirst<Request extends { readonly groupIds: readonly string[] }>(request: Request): Request {
  const groupIds = request.groupIds.toSorted((left, right) => Math.sign(left.length) - Math.sign(right.length));
  return { ...request, groupIds };
}
