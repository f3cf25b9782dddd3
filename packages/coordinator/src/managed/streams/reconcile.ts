import type { CurrentTasks } from './member.ts';
import {
  eachTask,
  hasTask,
  haveCommonTasks,
  isWithoutTasks,
  noTasksOfAnyRole,
  sameTasksByRole,
  type TaskRole,
  TaskSet,
  type TasksByRole,
  taskRoles,
} from './tasks/tasks.ts';

/** The target that a member is reconciled with. */
export interface Reconciliation {
  readonly targetEpoch: number;
  readonly target: TasksByRole;
  /** The tasks that the member reports as owned; undefined if it reports nothing. */
  readonly reported: TasksByRole | undefined;
  /** Whether the task can be given to this member without conflicting with another member. */
  isFree(role: TaskRole, subtopologyId: string, partition: number): boolean;
}

/**
 * Brings a member one step closer to its target assignment.
 *
 * 1. It revokes the tasks that are not in the target, and stays in its epoch until it has confirmed that.
 * 2. Then it gets the epoch of the target, with those of its new tasks that others have revoked.
 * 3. A task that only changes its role never leaves the member, so that its state need not be restored.
 *
 * @returns the given object itself if nothing changes
 */
export function reconcile(current: CurrentTasks, to: Reconciliation): CurrentTasks {
  if (current.state === 'stable' && current.memberEpoch === to.targetEpoch) return current;
  const isRevoked = current.state === 'unrevoked' && hasRevoked(to.reported, current.revoking);
  if (current.state === 'unrevoked' && !isRevoked) return current;
  const step = nextStep(current.assigned, to);
  if (!isWithoutTasks(step.revoking) && !hasRevoked(to.reported, step.revoking)) {
    const memberEpoch = current.memberEpoch + Number(isRevoked);
    return advanced(current, memberEpoch, 'unrevoked', step.kept, step.revoking);
  }
  const state = step.isWaiting ? 'unreleased' : 'stable';
  const next = advanced(current, to.targetEpoch, state, step.granted, noTasksOfAnyRole);
  return isSame(current, next) ? current : next;
}

function advanced(
  current: CurrentTasks,
  memberEpoch: number,
  state: CurrentTasks['state'],
  assigned: TasksByRole,
  revoking: TasksByRole,
): CurrentTasks {
  const previousMemberEpoch = memberEpoch === current.memberEpoch ? current.previousMemberEpoch : current.memberEpoch;
  return { memberEpoch, previousMemberEpoch, state, assigned, revoking };
}

interface Step {
  /** The tasks that the member keeps while it revokes others. */
  readonly kept: TasksByRole;
  readonly revoking: TasksByRole;
  /** The tasks that the member gets once it has revoked the others. */
  readonly granted: TasksByRole;
  /** Whether other members still have tasks of the target. */
  readonly isWaiting: boolean;
}

type TaskSets = Readonly<Record<TaskRole, TaskSet>>;

function nextStep(assigned: TasksByRole, { target, targetEpoch, isFree }: Reconciliation): Step {
  const kept = taskSets();
  const revoking = taskSets();
  const granted = taskSets();
  let isWaiting = false;
  for (const role of taskRoles) {
    for (const [id, partition] of eachTask(target[role])) {
      const since = assigned[role].get(id)?.get(partition);
      const former = since === undefined ? roleOf(assigned, id, partition) : role;
      if (since !== undefined) {
        kept[role].add(id, partition, since);
        granted[role].add(id, partition, since);
      } else if (isFree(role, id, partition)) {
        granted[role].add(id, partition, targetEpoch);
        // The client needs both halves of the change in one response, to take the state over.
        if (former !== undefined && role !== 'active') kept[role].add(id, partition, targetEpoch);
        if (former !== undefined && role === 'active') kept[former].add(id, partition, targetEpoch);
      } else {
        isWaiting = true;
        // Until then, the member keeps replicating the state. An active task is stopped, because other members wait for
        // that.
        if (former === undefined || former === 'active') continue;
        kept[former].add(id, partition, targetEpoch);
        granted[former].add(id, partition, targetEpoch);
      }
    }
  }
  for (const role of taskRoles) {
    for (const [id, partition, since] of eachTask(assigned[role])) {
      if (hasTask(target[role], id, partition)) continue;
      // Standby and warmup roles change without a revocation. An active task must stop before another member runs it.
      if (role === 'active' || roleOf(target, id, partition) === undefined) revoking[role].add(id, partition, since);
    }
  }
  return { kept: tasksOf(kept), revoking: tasksOf(revoking), granted: tasksOf(granted), isWaiting };
}

function roleOf(tasks: TasksByRole, subtopologyId: string, partition: number): TaskRole | undefined {
  return taskRoles.find((role) => hasTask(tasks[role], subtopologyId, partition));
}

function taskSets(): TaskSets {
  return { active: new TaskSet(), standby: new TaskSet(), warmup: new TaskSet() };
}

function tasksOf({ active, standby, warmup }: TaskSets): TasksByRole {
  return { active: active.tasks, standby: standby.tasks, warmup: warmup.tasks };
}

/** Whether the member reports that it no longer owns any of these tasks. */
function hasRevoked(reported: TasksByRole | undefined, revoking: TasksByRole): boolean {
  return reported !== undefined && !haveCommonTasks(reported, revoking);
}

function isSame(current: CurrentTasks, next: CurrentTasks): boolean {
  const { memberEpoch, state, assigned } = next;
  return memberEpoch === current.memberEpoch && state === current.state && sameTasksByRole(assigned, current.assigned);
}
