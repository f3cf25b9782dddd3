import { withRetries } from '@streambus/client/admin';
import { type ClusterLink, protocolError } from '@streambus/client/parts';
import { apis, errorCodes } from '@streambus/kafka';
import { converting } from '../errors/convert-error.ts';
import type { GroupDescription } from '../types/consumer.ts';

/** Describes groups as kafkajs does, with the encoded metadata and assignment of each member. @throws a kafkajs error */
export function describeGroups(link: ClusterLink, groupIds: readonly string[]): Promise<GroupDescription[]> {
  const describe = async (groupId: string): Promise<GroupDescription & { errorCode: number }> => {
    const what = `describe the group ${groupId}`;
    const found = await withRetries(link, what, async (transport) => {
      const request = { groups: [groupId], includeAuthorizedOperations: false };
      const { groups } = await transport.call({ coordinator: 'group', key: groupId }, apis.describeGroups, request);
      const [group] = groups;
      // Newer brokers return GROUP_ID_NOT_FOUND for an unknown group, but still describe it as Dead.
      if (group !== undefined && (group.errorCode === 0 || group.errorCode === errorCodes.GROUP_ID_NOT_FOUND))
        return group;
      throw protocolError(`cannot ${what}`, group?.errorCode ?? -1, group?.errorMessage);
    });
    return {
      errorCode: 0,
      groupId,
      protocol: found.protocolData,
      protocolType: found.protocolType,
      state: found.groupState as GroupDescription['state'],
      members: found.members.map(({ memberId, clientId, clientHost, memberMetadata, memberAssignment }) => ({
        memberId,
        clientId,
        clientHost,
        memberMetadata: Buffer.from(memberMetadata),
        memberAssignment: Buffer.from(memberAssignment),
      })),
    };
  };
  return converting(() => Promise.all(groupIds.map(describe)));
}
