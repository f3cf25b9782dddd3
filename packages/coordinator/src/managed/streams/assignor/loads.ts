import { getOrSet } from '@streambus/runtime';
import { popHeap, pushHeap } from '../../../state/heap.ts';
import type { AssignorMember } from './assignor.ts';

/** A process with the tasks that it has been given so far. */
export interface ProcessLoad {
  readonly members: MemberLoad[];
  /** The values of the tags that matter for the assignment. */
  readonly tagValues: readonly (string | undefined)[];
  taskCount: number;
}

/** A member with the tasks that it has been given so far, by their numbers. */
export interface MemberLoad {
  readonly member: AssignorMember;
  /** Decides between equally loaded members, so that the result depends on nothing but the input. */
  readonly order: number;
  readonly process: ProcessLoad;
  readonly active: number[];
  readonly standby: number[];
}

/** Creates the loads of members without tasks. */
export function createLoads(members: readonly AssignorMember[], tags: readonly string[]): MemberLoad[] {
  const processes = new Map<string, ProcessLoad>();
  const sorted = [...members].sort((left, right) => (left.memberId < right.memberId ? -1 : 1));
  return sorted.map((member, order) => {
    const { processId, clientTags } = member;
    const process = getOrSet(processes, processId, () => ({
      members: [],
      tagValues: tags.map((tag) => clientTags.get(tag)),
      taskCount: 0,
    }));
    const load: MemberLoad = { member, order, process, active: [], standby: [] };
    process.members.push(load);
    return load;
  });
}

export function taskCount({ active, standby }: MemberLoad): number {
  return active.length + standby.length;
}

/** How many tasks each member may keep, so that the numbers differ by one at most. */
export class Quota {
  readonly #lowest: number;
  /** How many more members may have one task above {@link #lowest}. */
  #extras: number;

  constructor(total: number, loads: readonly MemberLoad[]) {
    this.#lowest = Math.floor(total / loads.length);
    this.#extras = (total % loads.length) - loads.filter((load) => taskCount(load) > this.#lowest).length;
  }

  /** Whether the member may have another task, which it must then be given. */
  take(load: MemberLoad): boolean {
    const count = taskCount(load);
    if (count < this.#lowest) return true;
    if (count > this.#lowest || this.#extras <= 0) return false;
    this.#extras--;
    return true;
  }
}

interface Entry {
  readonly load: MemberLoad;
  readonly memberTasks: number;
  readonly processTasks: number;
}

/** A priority queue of members, least loaded first. A load may only grow while its member is queued. */
export class LeastLoaded {
  readonly #heap: Entry[] = [];

  constructor(loads: readonly MemberLoad[]) {
    for (const load of loads) pushHeap(this.#heap, entryOf(load), isLess);
  }

  /** Calls `accept` with the members in order of load until it returns true. No member is removed. */
  find(accept: (load: MemberLoad) => boolean): boolean {
    const refused: Entry[] = [];
    let found = false;
    for (let entry = popHeap(this.#heap, isLess); entry !== undefined; entry = popHeap(this.#heap, isLess)) {
      const present = entryOf(entry.load);
      if (isLess(entry, present)) {
        pushHeap(this.#heap, present, isLess);
        continue;
      }
      found = accept(entry.load);
      refused.push(found ? entryOf(entry.load) : entry);
      if (found) break;
    }
    for (const entry of refused) pushHeap(this.#heap, entry, isLess);
    return found;
  }
}

function entryOf(load: MemberLoad): Entry {
  const { taskCount: processTasks, members } = load.process;
  return { load, memberTasks: taskCount(load), processTasks: processTasks / members.length };
}

function isLess(left: Entry, right: Entry): boolean {
  if (left.memberTasks !== right.memberTasks) return left.memberTasks < right.memberTasks;
  if (left.processTasks !== right.processTasks) return left.processTasks < right.processTasks;
  return left.load.order < right.load.order;
}
