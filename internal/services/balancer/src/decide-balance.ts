import { partitionKey } from '@streambus/runtime';
import { BalanceBoard, type MovablePartition } from './balance-board.ts';
import { type BalanceDecision, type BalanceView, demotedBrokers } from './balance-view.ts';
import { replaceAbsent } from './replace-absent.ts';
import { serveNewcomers } from './serve-newcomers.ts';
import { spreadTraffic } from './spread-traffic.ts';

/**
 * Decides which partitions move. The reasons, by priority: a broker is down, a disk is almost full, a broker has
 * joined, a broker has much more traffic than the others. Each move reduces the imbalance and is never undone by a
 * later one, so balancing terminates if nothing else changes.
 */
export function decideBalance(view: BalanceView): BalanceDecision {
  const demoted = demotedBrokers(view.state);
  const board = new BalanceBoard({ ...view, steady: new Set([...view.steady].filter((id) => !demoted.includes(id))) });
  const { moving } = board;
  const cancelled = moving.filter(({ adding }) => adding.some((id) => view.away.has(id)));
  const others = moving.filter((each) => !view.started.has(each.key) && !cancelled.includes(each));
  const unserved = [...new Set([...view.away, ...view.vacated])].filter((id) => board.isServed(id));
  if (others.length > 0) {
    // An operator may be about to empty a broker that has just joined.
    const emptied = new Set(others.flatMap(({ removing }) => removing).filter((id) => !board.isServed(id)));
    const [{ name, partition } = { name: '', partition: 0 }] = others;
    const waitsFor = `${others.length === 1 ? 'a reassignment' : `${others.length} reassignments`} that the balancer did not start, such as that of ${name}-${partition}`;
    return { moves: [], cancelled, served: [...emptied], unserved, waitsFor };
  }
  const waitsFor = replaceAbsent(board);
  relieveDisks(board);
  // A demotion shifts traffic only for a while, and the other brokers have more to do meanwhile.
  if (demoted.length > 0)
    return {
      moves: board.moves,
      cancelled,
      served: [],
      unserved,
      waitsFor: waitsFor || `the end of the demotion of broker ${demoted.join(', ')}`,
    };
  const served = serveNewcomers(board);
  if (view.isTrafficNew) spreadTraffic(board);
  return { moves: board.moves, cancelled, served, unserved, waitsFor };
}

/** Moves partitions off disks that are almost full, the largest first, which needs the fewest moves. */
function relieveDisks(board: BalanceBoard): void {
  const { reports, fullPercent } = board.view;
  for (const [from, { sizes }] of reports) {
    const percent = board.usedPercent(from) ?? 0;
    if (percent < fullPercent) continue;
    const reason = `the disk of broker ${from} is ${Math.floor(percent)} % full`;
    for (const [key] of [...sizes].sort(([, one], [, other]) => other - one)) {
      if (!board.hasCapacity) return;
      if ((board.usedPercent(from) ?? 0) < board.roomPercent) break;
      const moved = board.findMovable(key);
      if (!moved?.replicas.includes(from) || board.isRecent(moved, from)) continue;
      const to = emptiestDiskFor(board, moved, from);
      if (to !== undefined) board.move(moved, from, to, reason);
    }
  }
}

function emptiestDiskFor(board: BalanceBoard, moved: MovablePartition, from: number): number | undefined {
  const size = board.sizeOf(partitionKey(moved.topic.topicId, moved.partition), moved.replicas);
  let best: { readonly id: number; readonly percent: number } | undefined;
  for (const id of board.view.steady) {
    // Processes of one machine share its disk.
    const percent = board.sharesMachine(id, from) ? undefined : board.usedPercent(id, size);
    if (percent === undefined || (best && percent >= best.percent)) continue;
    if (!board.isRecent(moved, id) && board.canTake(moved, from, id)) best = { id, percent };
  }
  return best?.id;
}
