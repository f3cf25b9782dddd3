import { samePartitions } from '../../consumer/owned-partitions.ts';

/**
 * Tasks of one role: partitions by subtopology, each with the epoch in which the member got it. A task is numbered
 * after the partitions that it reads. Subtopologies without partitions are omitted.
 */
export type Tasks = ReadonlyMap<string, ReadonlyMap<number, number>>;

/**
 * - `active`: reads the partitions and changes the state.
 * - `standby`: follows the state, to be able to take over.
 * - `warmup`: follows the state until it is up to date, and then becomes active.
 */
export const taskRoles = ['active', 'standby', 'warmup'] as const;

/** One of {@link taskRoles}. */
export type TaskRole = (typeof taskRoles)[number];

/** The tasks of a member. */
export type TasksByRole = Readonly<Record<TaskRole, Tasks>>;

/** Tasks of one subtopology, as messages and records have them. */
export interface TaskList {
  readonly subtopologyId: string;
  readonly partitions: readonly number[];
}

export const noTasks: Tasks = new Map();
export const noTasksOfAnyRole: TasksByRole = { active: noTasks, standby: noTasks, warmup: noTasks };

export class TaskSet {
  readonly tasks: Map<string, Map<number, number>> = new Map();

  add(subtopologyId: string, partition: number, epoch: number): void {
    const partitions = this.tasks.get(subtopologyId);
    if (partitions === undefined) this.tasks.set(subtopologyId, new Map([[partition, epoch]]));
    else partitions.set(partition, epoch);
  }
}

export function hasTask(tasks: Tasks, subtopologyId: string, partition: number): boolean {
  return tasks.get(subtopologyId)?.has(partition) ?? false;
}

/** Each task with its epoch. */
export function* eachTask(tasks: Tasks): Generator<readonly [subtopologyId: string, partition: number, epoch: number]> {
  for (const [subtopologyId, partitions] of tasks) {
    for (const [partition, epoch] of partitions) yield [subtopologyId, partition, epoch];
  }
}

/** The tasks that are not among the others. */
export function withoutTasks(tasks: Tasks, others: Tasks): Tasks {
  const rest = new TaskSet();
  for (const [subtopologyId, partition, epoch] of eachTask(tasks))
    if (!hasTask(others, subtopologyId, partition)) rest.add(subtopologyId, partition, epoch);
  return rest.tasks;
}

export function withoutTasksByRole(tasks: TasksByRole, others: TasksByRole): TasksByRole {
  if (tasks === others) return noTasksOfAnyRole;
  return {
    active: withoutTasks(tasks.active, others.active),
    standby: withoutTasks(tasks.standby, others.standby),
    warmup: withoutTasks(tasks.warmup, others.warmup),
  };
}

/** Whether there is a task that both have in the same role. */
export function haveCommonTasks(one: TasksByRole, other: TasksByRole): boolean {
  return taskRoles.some((role) => {
    for (const [subtopologyId, partition] of eachTask(other[role])) {
      if (hasTask(one[role], subtopologyId, partition)) return true;
    }
    return false;
  });
}

export function countTasks(tasks: Tasks): number {
  let count = 0;
  for (const partitions of tasks.values()) count += partitions.size;
  return count;
}

/** Whether the two have the same tasks in each role. */
export function sameTasksByRole(one: TasksByRole, other: TasksByRole): boolean {
  return one === other || taskRoles.every((role) => samePartitions(one[role], other[role]));
}

/** Whether there is no task of any role. */
export function isWithoutTasks(tasks: TasksByRole): boolean {
  return taskRoles.every((role) => tasks[role].size === 0);
}

/** Lists tasks in a fixed order. */
export function listTasks(tasks: Tasks): TaskList[] {
  const lists = Array.from(tasks, ([subtopologyId, partitions]) => ({
    subtopologyId,
    partitions: [...partitions.keys()].sort((left, right) => left - right),
  }));
  return lists.sort((left, right) => (left.subtopologyId < right.subtopologyId ? -1 : 1));
}

/** Reads tasks from a message or a record. Tasks without an epoch get the given epoch. */
export function tasksFrom(
  lists: readonly (TaskList & { readonly assignmentEpochs?: readonly number[] | null })[],
  epoch: number,
): Tasks {
  const read = new TaskSet();
  for (const { subtopologyId, partitions, assignmentEpochs } of lists) {
    for (const [index, partition] of partitions.entries())
      read.add(subtopologyId, partition, assignmentEpochs?.[index] ?? epoch);
  }
  return read.tasks;
}
