import type { TopologyDescriptionUpdate, UpdatedTopologyDescription } from '../../api/streams-groups.ts';
import type { CallToken } from '../../state/effects.ts';
import { mayHold, type Turn } from '../../state/partition-state.ts';
import { countMembers } from '../changes.ts';
import { Refusal } from '../refusal.ts';
import { findManaged } from '../take-over.ts';
import type { StreamsGroup } from './streams-group.ts';

/** The longest description, as JSON. Applications have a few kilobytes. */
const maxLength = 256 * 1024;

/** Handles StreamsGroupTopologyDescriptionUpdate. */
export function handleDescriptionUpdate(turn: Turn, request: TopologyDescriptionUpdate, token: CallToken): void {
  const { error = 'NONE', message = null } = updateDescription(turn, request) ?? {};
  const response: UpdatedTopologyDescription = { error, errorMessage: message };
  turn.effects.push({ type: 'respond', api: 'managed', token, response });
}

function updateDescription(turn: Turn, request: TopologyDescriptionUpdate): Refusal | undefined {
  const { groupId, memberId, topologyEpoch, topologyDescription } = request;
  const found = findManaged<StreamsGroup>(turn.state, groupId, 'streams');
  if (found instanceof Refusal) return found;
  const { members, topology, description } = found.managed;
  if (!members.has(memberId)) return new Refusal('UNKNOWN_MEMBER_ID', `group ${groupId} has no member ${memberId}`);
  if (topologyEpoch !== topology?.epoch)
    return new Refusal(
      'INVALID_REQUEST',
      `group ${groupId} has topology epoch ${topology?.epoch}, not ${topologyEpoch}`,
    );
  const { length } = JSON.stringify(topologyDescription);
  if (length > maxLength || !mayHold(turn.state, length)) {
    description.refuse();
    return new Refusal('INVALID_REQUEST', `the description has ${length} characters; at most ${maxLength} are kept`);
  }
  description.set(topologyDescription, length);
  countMembers(turn.state, found.group);
  return undefined;
}
