import type { ShareGroupHeartbeatRequest } from '../../api/share-groups.ts';
import type { Group } from '../../state/group.ts';
import { notice, type Turn } from '../../state/partition-state.ts';
import { appendChange, appendLater, countMembers } from '../changes.ts';
import type { ManagedProtocol } from '../protocol.ts';
import { restoreEpoch } from '../restore-epoch.ts';
import { type Change, removeMember } from './change.ts';
import { unknownDetails } from './create-member.ts';
import { handleHeartbeat } from './heartbeat.ts';
import { epochRecord } from './records.ts';
import { replayByType } from './replay.ts';
import { ShareGroup } from './share-group.ts';
import { hasUnassignedPartitions } from './target-assignment.ts';

/** The protocol of share groups (KIP-932). */
export const shareProtocol: ManagedProtocol = {
  recordTypes: [...replayByType.keys()],
  replay: (state, recordType, record) => replayByType.get(recordType)?.(state, record),
  start,
  onTimer(turn, group, timer) {
    const { managed: shares } = group;
    if (shares instanceof ShareGroup && timer.kind === 'session') expireMember(turn, group, shares, timer.memberId);
  },
  repeatHeartbeat: (turn, request, token) => handleHeartbeat(turn, request as ShareGroupHeartbeatRequest, token, false),
};

function start({ state, moment }: Turn, group: Group): void {
  const { managed: shares } = group;
  if (!(shares instanceof ShareGroup)) return;
  if (!shares.isStored) {
    // The group was deleted, or the first of its records could not be written.
    if (shares.members.size === 0 && shares.started.all().size === 0) group.managed = undefined;
    else appendLater(group, epochRecord(shares).key);
  }
  const memberEpochs = Array.from(shares.members.values(), ({ memberEpoch }) => memberEpoch);
  restoreEpoch(group, shares, memberEpochs, epochRecord(shares).key);
  countMembers(state, group);
  shares.started.areNew = hasUnassignedPartitions(shares);
  const { sessionTimeoutMs } = state.surroundings.settingsOf(group.groupId).share;
  for (const member of shares.members.values()) {
    // The member's metadata could not be stored, so it must rejoin and send it again.
    if (member.details === unknownDetails) shares.update(member, { memberEpoch: 0, previousMemberEpoch: 0 });
    state.deadlines.set(member.session, moment.monotonicMs + sessionTimeoutMs);
  }
}

/** Removes a member that has not sent a heartbeat in time. */
function expireMember(turn: Turn, group: Group, shares: ShareGroup, memberId: string): void {
  const member = shares.members.get(memberId);
  if (member === undefined) return;
  turn.state.counters.expiredMembers++;
  notice(turn, { type: 'notice', event: 'memberExpired', groupId: group.groupId, memberId, missed: 'heartbeat' });
  const change: Change = { turn, group, shares, records: [] };
  removeMember(change, member);
  appendChange(turn, group, change.records, undefined);
}
