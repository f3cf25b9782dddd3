import { type BalanceBoard, countReplicas } from './balance-board.ts';

/**
 * Gives new brokers their share of the partitions, taken from the brokers that have the most.
 *
 * @returns the brokers that need no more
 */
export function serveNewcomers(board: BalanceBoard): readonly number[] {
  const { steady, state } = board.view;
  const newcomers = [...steady].filter((id) => !board.isServed(id)).sort((one, other) => one - other);
  const closedRacks = new Set<string | undefined>();
  return newcomers.filter((id) => {
    const isComplete = board.load(id) >= board.share || !fill(board, id, closedRacks);
    const isMoving = board.moving.some(({ adding }) => adding.includes(id));
    // A broker without any partition would look as if an operator had emptied it.
    return isComplete && !isMoving && (state.brokerLoads.get(id)?.replicaCount ?? 0) > 0;
  });
}

/**
 * @param closedRacks - racks whose brokers cannot take any replica without putting two replicas into one rack. The
 *   brokers of a large rack stay below their share forever, and would otherwise each scan all partitions
 * @returns whether it moves something, or may do so later
 */
function fill(board: BalanceBoard, to: number, closedRacks: Set<string | undefined>): boolean {
  if (closedRacks.has(board.rackOf(to))) return false;
  const { share } = board;
  const reason = `broker ${to} has ${board.load(to)} replicas, and its share is ${share}`;
  let mayMove = false;
  let isOpen = false;
  for (const topic of board.view.state.topics.values()) {
    let counts: Map<number, number> | undefined;
    const countOf = (id: number): number => counts?.get(id) ?? 0;
    for (const [partition, registered] of topic.partitions.entries()) {
      if (board.load(to) >= share || !board.hasCapacity) return true;
      const { replicas } = registered;
      if (replicas.includes(to)) continue;
      const givers = replicas.filter((id) => board.load(id) > share && board.keepsRacks(replicas, id, to));
      if (givers.length === 0) continue;
      isOpen = true;
      counts ??= countReplicas(topic);
      const moved = { topic, partition, replicas };
      const from = givers
        .filter((id) => countOf(id) > countOf(to))
        .sort((one, other) => board.load(other) - board.load(one))
        .find((id) => board.canTake(moved, id, to));
      if (from === undefined || board.isRecent(moved, to)) continue;
      mayMove = true;
      if (!board.isMovable(topic, partition, registered)) continue;
      board.move(moved, from, to, reason);
      counts.set(from, countOf(from) - 1);
      counts.set(to, countOf(to) + 1);
    }
  }
  if (!isOpen) closedRacks.add(board.rackOf(to));
  return mayMove;
}
