import { partitionKey } from '@streambus/runtime';
import { type BalanceBoard, countReplicas, type MovablePartition } from './balance-board.ts';
import { servedKey } from './balance-view.ts';

/**
 * Moves the replicas of absent brokers to other brokers.
 *
 * @returns what an operator must do if only a drained or a full broker could take one of them; otherwise empty
 */
export function replaceAbsent(board: BalanceBoard): string {
  const { away, state, steady } = board.view;
  const isAway = (id: number): boolean => away.has(id);
  if (![...away].some((id) => board.load(id) > 0)) return '';
  const drained = [...steady].filter((id) => board.isDrained(id));
  let waitsFor = '';
  for (const topic of state.topics.values()) {
    if (!topic.partitions.some(({ replicas }) => replicas.some(isAway))) continue;
    const counts = countReplicas(topic);
    for (const [partition, { leader, replicas }] of topic.partitions.entries()) {
      if (!board.hasCapacity) return waitsFor;
      const absent = replicas.find(isAway);
      // Without a leader there is nothing to copy from.
      if (absent === undefined || leader === undefined || !board.isFree(partitionKey(topic.topicId, partition)))
        continue;
      const moved = { topic, partition, replicas };
      const to = emptiestFor(board, counts, moved, absent);
      if (to === undefined) {
        waitsFor ||= describeUnused(
          drained.find((id) => board.fits(moved, absent, id)),
          absent,
        );
        waitsFor ||= describeFull(board, moved, absent);
        continue;
      }
      board.move(moved, absent, to, `broker ${absent} is down`);
      counts.set(to, (counts.get(to) ?? 0) + 1);
    }
  }
  return waitsFor;
}

function describeUnused(drained: number | undefined, absent: number): string {
  if (drained === undefined) return '';
  const command = `streambus cluster settings --broker ${drained} --unset ${servedKey}`;
  return `a broker that can take the replicas of broker ${absent}; broker ${drained} was emptied, and gets none until you run "${command}"`;
}

function describeFull(board: BalanceBoard, moved: MovablePartition, absent: number): string {
  const full = [...board.view.steady].find((id) => board.suits(moved, absent, id));
  if (full === undefined) return '';
  return `disk space for the replicas of broker ${absent}; with one of them, broker ${full} would be over ${board.roomPercent} % full`;
}

/** The broker with the fewest replicas of the topic, and then in total, that can take one. */
function emptiestFor(
  board: BalanceBoard,
  counts: ReadonlyMap<number, number>,
  moved: MovablePartition,
  from: number,
): number | undefined {
  let best: number | undefined;
  const isBetter = (one: number, other: number): boolean =>
    ((counts.get(one) ?? 0) - (counts.get(other) ?? 0) || board.load(one) - board.load(other)) < 0;
  for (const id of board.view.steady) {
    if (best !== undefined && !isBetter(id, best)) continue;
    if (board.canTake(moved, from, id)) best = id;
  }
  return best;
}
