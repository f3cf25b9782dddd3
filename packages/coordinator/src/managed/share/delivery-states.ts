import type { GroupErrorName } from '../../api/errors.ts';
import type { CallToken } from '../../state/effects.ts';
import { isEmpty } from '../../state/group.ts';
import { isStorable } from '../../state/member-checks.ts';
import { mayWait, type Turn } from '../../state/partition-state.ts';
import { appendChange } from '../changes.ts';
import { Refusal } from '../refusal.ts';
import { findManaged } from '../take-over.ts';
import type { Change } from './change.ts';
import { findOrCreateGroup } from './join.ts';
import { startedRecord } from './records.ts';
import type { ShareGroup } from './share-group.ts';
import type { PartitionsOfTopics, TopicPartitions } from './started-partitions.ts';

/** The outcome of a change of the partitions in which a group has started. */
export interface StatesOutcome {
  readonly error: GroupErrorName;
  readonly errorMessage: string | null;
  /** The affected partitions. */
  readonly partitions: PartitionsOfTopics;
}

/** The outcome of a change that is refused. */
export function refusedStates({ error, message }: Refusal): StatesOutcome {
  return { error, errorMessage: message, partitions: new Map() };
}

/** The state of these partitions is about to be replaced. Creates the group if it does not exist. */
export function suspendForNewOffsets(
  turn: Turn,
  groupId: string,
  partitions: PartitionsOfTopics,
  token: CallToken,
): void {
  respondToChange(turn, token, () => {
    const refusal = checkGroupId(groupId);
    if (refusal !== undefined) return refusal;
    const change = findOrCreateGroup(turn, groupId);
    if (change instanceof Refusal) return change;
    return suspend(change, partitions);
  });
}

/**
 * The state of these topics is about to be deleted.
 *
 * @param topicNames - undefined for all
 */
export function suspendTopics(
  turn: Turn,
  groupId: string,
  topicNames: readonly string[] | undefined,
  token: CallToken,
): void {
  respondToChange(turn, token, () => {
    const refusal = checkGroupId(groupId);
    if (refusal !== undefined) return refusal;
    const found = findManaged<ShareGroup>(turn.state, groupId, 'share');
    if (found instanceof Refusal) return found;
    const { group, managed: shares } = found;
    const isWanted = (name: string): boolean => topicNames === undefined || topicNames.includes(name);
    const partitions = new Map([...shares.started.all()].filter(([, { topicName }]) => isWanted(topicName)));
    return suspend({ turn, group, shares, records: [] }, partitions);
  });
}

/** Records that the state of these partitions has been created or deleted. */
export function settlePartitions(
  turn: Turn,
  groupId: string,
  partitions: PartitionsOfTopics,
  haveStarted: boolean,
  token: CallToken,
): void {
  respondToChange(turn, token, () => {
    const found = findManaged<ShareGroup>(turn.state, groupId, 'share');
    if (found instanceof Refusal) return found;
    const { group, managed: shares } = found;
    if (haveStarted) shares.started.start(partitions);
    else shares.started.forget(partitions);
    forgetDeletedTopics(shares);
    return { change: { turn, group, shares, records: [startedRecord(shares)] }, partitions };
  });
}

/**
 * The state of deleted topics is deleted without the group. Those that may be created again are remembered until then.
 */
function forgetDeletedTopics({ started, topics, subscriptions }: ShareGroup): void {
  const present = new Set<string>();
  for (const [topicId, { topicName }] of started.started)
    if (topics.byId(topicId) !== undefined) present.add(topicName);
  const isOver = ([topicId, { topicName }]: readonly [string, TopicPartitions]): boolean =>
    topics.byId(topicId) === undefined && (present.has(topicName) || !subscriptions.includes(topicName));
  started.forget(new Map([...started.all()].filter(isOver)));
}

interface Suspended {
  readonly change: Change;
  readonly partitions: PartitionsOfTopics;
}

function suspend(change: Change, partitions: PartitionsOfTopics): Suspended | Refusal {
  const { group, shares, records } = change;
  if (!isEmpty(group)) return new Refusal('NON_EMPTY_GROUP', `share group ${group.groupId} has members`);
  if (shares.started.suspend(partitions)) records.push(startedRecord(shares));
  return { change, partitions };
}

function checkGroupId(groupId: string): Refusal | undefined {
  if (groupId !== '' && isStorable(groupId)) return undefined;
  return new Refusal('INVALID_GROUP_ID', 'the group id is empty or has more than 32767 bytes');
}

function respondToChange(turn: Turn, token: CallToken, work: () => Suspended | Refusal): void {
  const respond = (response: StatesOutcome) => ({ type: 'respond', api: 'managed', token, response }) as const;
  const result = mayWait(turn.state)
    ? work()
    : new Refusal('COORDINATOR_NOT_AVAILABLE', 'too many requests are waiting');
  if (result instanceof Refusal) {
    turn.effects.push(respond(refusedStates(result)));
    return;
  }
  const { change, partitions } = result;
  appendChange(turn, change.group, change.records, {
    token,
    stored: respond({ error: 'NONE', errorMessage: null, partitions }),
    failed: (error) => respond(refusedStates(new Refusal(error, 'the change of the group could not be stored'))),
  });
}
