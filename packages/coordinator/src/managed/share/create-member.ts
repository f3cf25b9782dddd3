import { Deadline } from '../../state/deadlines.ts';
import type { DeadlineEvent, Group } from '../../state/group.ts';
import type { ShareMember, ShareMemberDetails } from './member.ts';
import type { ShareGroup } from './share-group.ts';

/** The metadata of a member that has not reported any yet. */
export const unknownDetails: ShareMemberDetails = { rackId: null, clientId: '', clientHost: '' };

/** Creates a member without partitions, which is not in the group yet. Its epoch is that of a client that joins. */
export function createMember(group: Group, shares: ShareGroup, memberId: string): ShareMember {
  return {
    memberId,
    details: unknownDetails,
    subscription: shares.subscriptions.add([], ''),
    memberEpoch: 0,
    previousMemberEpoch: 0,
    assigned: new Map(),
    target: new Map(),
    session: new Deadline<DeadlineEvent>({ type: 'managed', group, timer: { kind: 'session', memberId } }),
  };
}
