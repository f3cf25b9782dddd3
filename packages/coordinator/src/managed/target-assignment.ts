import type { OffsetsRecord } from '../api/offsets-log.ts';
import { Deadline } from '../state/deadlines.ts';
import type { CallToken, ResponseEffect } from '../state/effects.ts';
import type { Group, RunningAssignment, WaitingHeartbeat } from '../state/group.ts';
import type { ManagedGroup, ManagedType } from '../state/managed-group.ts';
import { notice, type Turn } from '../state/partition-state.ts';
import type { PartitionsByTopic } from './assignors/assignor.ts';
import type { Steps } from './assignors/steps.ts';

/** Later steps may be larger than the first by this factor, because warmed-up code runs much faster. */
const maxGrowth = 4;
const nextStepDelayMs = 1;

/** A managed group with a target assignment. */
export interface AssignedGroup extends ManagedGroup {
  readonly groupId: string;
  readonly epoch: number;
  assignmentEpoch: number;
  assignedAtMs: number;
}

/** The fields that changes of all managed group types share. */
interface GroupChange {
  readonly turn: Turn;
  readonly group: Group;
  readonly records: OffsetsRecord[];
}

/** Whether to compute a target assignment: the present epoch has none, and the last one is old enough. */
export function isAssignmentDue({ turn, group }: GroupChange, managed: AssignedGroup, intervalMs: number): boolean {
  if (managed.epoch === managed.assignmentEpoch || group.assigning?.managed === managed) return false;
  const elapsedMs = turn.moment.wallTimeMs - managed.assignedAtMs;
  // The clock may have been set back since.
  return managed.assignedAtMs === 0 || elapsedMs < 0 || elapsedMs >= intervalMs;
}

/**
 * Computes the target assignment of the current epoch. For a large group this takes several turns of the event loop,
 * during which the previous assignment stays in effect.
 *
 * @param steps - returns a function that sets the members' targets, and adds the records to the given list
 */
export function assignInSteps(
  { turn, group, records }: GroupChange,
  managed: AssignedGroup,
  steps: Steps<(records: OffsetsRecord[]) => void>,
): void {
  const stepSize = turn.state.options.assignedPerTurn;
  const timer = new Deadline({ type: 'managed', group, timer: { kind: 'target' } } as const);
  const { assigning } = group;
  if (assigning !== undefined) turn.state.deadlines.clear(assigning.timer);
  group.assigning = {
    managed,
    epoch: managed.epoch,
    steps,
    timer,
    stepSize,
    maxStepSize: maxGrowth * stepSize,
    isOutdated: false,
    waiting: assigning?.waiting,
  };
  doStep(turn, group, group.assigning, records);
}

/** Runs the next step of an assignment. Once it is complete, returns the heartbeat that waits for it. */
export function continueAssignment(turn: Turn, group: Group, records: OffsetsRecord[]): WaitingHeartbeat | undefined {
  const { assigning } = group;
  if (assigning === undefined) return undefined;
  doStep(turn, group, assigning, records);
  const { waiting } = assigning;
  if (group.assigning === assigning || waiting === undefined) return undefined;
  // Without a waiter, the client has disconnected.
  return turn.state.waiters.delete(waiting.token) ? waiting : undefined;
}

/** A handled heartbeat, and the content of its response. */
export interface HandledHeartbeat {
  readonly token: CallToken;
  /** Includes the member's id, if it was just assigned one. */
  readonly request: { readonly memberId: string; readonly memberEpoch: number };
  readonly memberEpoch: number;
  /** Whether the response has a new assignment or anything else that the client must receive. */
  readonly hasChanges: boolean;
  /** The response to send if the partition is unloaded. */
  readonly refusal: ResponseEffect;
}

/**
 * If a heartbeat has started a multi-turn assignment, makes it wait for the result and handles it again then. Otherwise
 * the member would learn of the assignment only with its next heartbeat. Returns whether it waits.
 */
export function waitForAssignment({ state }: Turn, { assigning }: Group, heartbeat: HandledHeartbeat): boolean {
  const { token, request, memberEpoch, hasChanges, refusal } = heartbeat;
  if (assigning === undefined || assigning.waiting !== undefined || memberEpoch < 0) return false;
  // When its request is handled again, a joining member receives everything; other members receive only the changes
  // since then.
  if (request.memberEpoch !== 0 && (hasChanges || memberEpoch !== request.memberEpoch)) return false;
  assigning.waiting = { type: assigning.managed.type, token, request };
  state.waiters.set(token, { kind: 'target', refusal });
  return true;
}

/** Discards the running assignment, because the group's members have changed. */
export function outdateAssignment({ assigning }: Group): void {
  if (assigning !== undefined) assigning.isOutdated = true;
}

function doStep(turn: Turn, group: Group, assigning: RunningAssignment, records: OffsetsRecord[]): void {
  for (let size = 0; size < assigning.stepSize;) {
    const { done, value } = assigning.steps.next();
    if (done === true) {
      group.assigning = undefined;
      takeOver(turn, group, assigning, () => value(records));
      return;
    }
    size += value;
  }
  assigning.stepSize = Math.min(2 * assigning.stepSize, assigning.maxStepSize);
  turn.state.deadlines.set(assigning.timer, turn.moment.monotonicMs + nextStepDelayMs);
}

function takeOver(turn: Turn, group: Group, assigning: RunningAssignment, setTargets: () => void): void {
  const { epoch, isOutdated } = assigning;
  const managed = assigning.managed as AssignedGroup;
  // All members may have left meanwhile.
  if (isOutdated || group.managed !== managed || managed.assignmentEpoch >= epoch) return;
  managed.assignmentEpoch = epoch;
  managed.assignedAtMs = turn.moment.wallTimeMs;
  setTargets();
  noteAssignment(turn, managed);
}

/** Encodes a record now, so that little is left to do when it is appended. Returns how much work that was. */
export function stepSizeOf({ value }: OffsetsRecord): number {
  return 1 + Math.ceil((value?.length ?? 0) / 16);
}

export function isSameTarget(one: PartitionsByTopic, other: PartitionsByTopic): boolean {
  if (one === other) return true;
  if (one.size !== other.size) return false;
  for (const [topicId, partitions] of one) {
    const others = other.get(topicId);
    if (others?.length !== partitions.length) return false;
    if (partitions.some((partition, index) => partition !== others[index])) return false;
  }
  return true;
}

/** Counts a new target assignment, and writes it to the operator's log. */
function noteAssignment(
  turn: Turn,
  group: {
    readonly groupId: string;
    readonly type: ManagedType;
    readonly assignmentEpoch: number;
    readonly memberCount: number;
  },
): void {
  const { groupId, type: groupType, assignmentEpoch, memberCount: members } = group;
  turn.state.counters.assignmentsByType[groupType]++;
  notice(turn, { type: 'notice', event: 'assigned', groupId, groupType, assignmentEpoch, members });
}
