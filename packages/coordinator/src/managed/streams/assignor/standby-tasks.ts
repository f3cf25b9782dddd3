import type { Steps } from '../../assignors/steps.ts';
import { LeastLoaded, type MemberLoad, type ProcessLoad, Quota } from './loads.ts';
import type { PreviousOwners } from './task-table.ts';

/** Processes with the same values of the tags that matter. */
interface Rack {
  readonly tagValues: ProcessLoad['tagValues'];
  readonly members: LeastLoaded;
}

/**
 * Assigns standby tasks: copies of each task on further processes, which replicate its state.
 *
 * It prefers processes in a rack that does not have the task yet, then members that had the task before, then the least
 * loaded members. A process never has a task twice, so there may be fewer copies than requested.
 */
export function* assignStandbyTasks(
  tasks: readonly number[],
  copies: number,
  loads: readonly MemberLoad[],
  previous: PreviousOwners,
): Steps<void> {
  const racks = createRacks(loads);
  const holders: ProcessLoad[][] = [];
  for (const { active, process } of loads) for (const task of active) holders[task] = [process];
  const activeCount = loads.reduce((sum, { active }) => sum + active.length, 0);
  const quota = new Quota(activeCount + tasks.length * copies, loads);
  const waiting: number[] = [];
  for (const task of tasks) {
    const having = holders[task] ?? [];
    for (let copy = 0; copy < copies; copy++) {
      const best = bestRacks(racks, having);
      const mayHave = (load: MemberLoad): boolean =>
        !having.includes(load.process) &&
        (best === racks || best.some(({ tagValues }) => isSameRack(tagValues, load.process.tagValues))) &&
        quota.take(load);
      const active = previous.active[task];
      const former = active !== undefined && mayHave(active) ? active : previous.replicas[task]?.find(mayHave);
      if (former === undefined) waiting.push(task);
      else give(task, former, having);
      yield 1;
    }
  }
  for (const task of waiting) {
    const having = holders[task] ?? [];
    const accept = (load: MemberLoad): boolean => {
      if (having.includes(load.process)) return false;
      give(task, load, having);
      return true;
    };
    const best = bestRacks(racks, having);
    if (!best.some(({ members }) => members.find(accept))) racks.some(({ members }) => members.find(accept));
    yield 4;
  }
}

/** Gives the member a standby copy of the task. `having` lists the processes that already have it. */
function give(task: number, load: MemberLoad, having: ProcessLoad[]): void {
  load.standby.push(task);
  load.process.taskCount++;
  having.push(load.process);
}

function createRacks(loads: readonly MemberLoad[]): Rack[] {
  const groups = Map.groupBy(loads, (load) => JSON.stringify(load.process.tagValues.map((value) => value ?? null)));
  return Array.from(groups.values(), (group) => ({
    tagValues: group[0]?.process.tagValues ?? [],
    members: new LeastLoaded(group),
  }));
}

/** The racks that share the fewest tag values with the processes that have the task already. */
function bestRacks(racks: readonly Rack[], holders: readonly ProcessLoad[]): readonly Rack[] {
  if (racks.length === 1) return racks;
  let best: Rack[] = [];
  let fewest = Number.POSITIVE_INFINITY;
  for (const rack of racks) {
    const shared = rack.tagValues.filter((value, index) => holders.some(({ tagValues }) => tagValues[index] === value));
    if (shared.length > fewest) continue;
    if (shared.length < fewest) best = [];
    fewest = shared.length;
    best.push(rack);
  }
  return best;
}

function isSameRack(one: ProcessLoad['tagValues'], other: ProcessLoad['tagValues']): boolean {
  return one.every((value, index) => value === other[index]);
}
