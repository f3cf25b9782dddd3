import type { prepareHandover } from '@streambus/broker-api';
import type { RequestOf, ResponseOf } from '@streambus/kafka';
import {
  type ChangePartitionCommand,
  handsOver,
  type MetadataState,
  type Partition,
  type TopicPartition,
} from '@streambus/metadata';
import { keyOf, type Move, type MovePlan, partitionIn } from './plan-moves.ts';

export type Prepared = ResponseOf<typeof prepareHandover>;
export type Requested = RequestOf<typeof prepareHandover>['partitions'][number];
export type Followers = Prepared['unsettled'][number]['followers'];

/** What the brokers have responded in one handover. */
export class Reports {
  /** By partition. Without followers, any in-sync replica can lead. */
  readonly led: Map<string, { readonly leaderEpoch: number; readonly followers: Followers | undefined }> = new Map();
  /** The broker that expects to get each partition. */
  readonly expectedBy: Map<string, number> = new Map();
  /** Partitions that other handovers bring to a leaving broker, or that it leads and was not asked about. */
  readonly arriving: Map<string, TopicPartition> = new Map();
  readonly leaving: Set<number> = new Set();

  add(brokerId: number, isLeaving: boolean, requested: readonly Requested[], response: Prepared): void {
    const unsettled = new Map(response.unsettled.map((each) => [keyOf(each), each]));
    for (const each of requested) {
      const key = keyOf(each);
      const { leaderEpoch } = each;
      if (leaderEpoch >= 0) this.led.set(key, { leaderEpoch, followers: unsettled.get(key)?.followers });
      else if (!response.isLeaving) this.expectedBy.set(key, brokerId);
      unsettled.delete(key);
    }
    for (const [key, each] of unsettled) this.arriving.set(key, each);
    if (isLeaving) this.leaving.add(brokerId);
  }
}

export interface Choice {
  /** What to request from each broker. The command is safe when this is empty. */
  readonly requests: ReadonlyMap<number, readonly Requested[]>;
  /** Each names a leader, or only requires that a partition has not changed. */
  readonly conditions: readonly ChangePartitionCommand[];
  /** Elections that would lose records, by {@link keyOf}. */
  readonly omitted: ReadonlySet<string>;
  /** The other moves that could lose records if the command were committed now. */
  readonly unsafe: readonly Move[];
  /** Those of them whose leader has reported that its followers are behind. */
  readonly behind: readonly Move[];
}

/** Chooses the next leaders from what is known now, and finds what is still missing. */
export function chooseSuccessors(plan: MovePlan, reports: Reports): Choice {
  const { state, leaving, moves } = plan;
  const requests = new Map<number, Requested[]>();
  const conditions: ChangePartitionCommand[] = [];
  const omitted = new Set<string>();
  const unsafe: Move[] = [];
  const behind: Move[] = [];
  const able = new Set([...state.brokers.values()].filter(handsOver).map(({ brokerId }) => brokerId));
  for (const id of leaving) if (able.has(id) && !reports.leaving.has(id)) requests.set(id, []);
  for (const [key, move] of moves) {
    if (!able.has(move.leader)) continue;
    const { name, partition, before } = move;
    const { kind, successor, ask, risk } = decide(move, plan, reports);
    for (const brokerId of ask.filter((id) => able.has(id))) {
      const list = requests.get(brokerId) ?? [];
      requests.set(brokerId, list);
      list.push({ name, partition, leaderEpoch: brokerId === move.leader ? before.leaderEpoch : -1 });
    }
    if (risk !== undefined) unsafe.push(move);
    if (risk === 'behind') behind.push(move);
    if (kind === 'omitted') omitted.add(key);
    else if (kind === 'conditional') conditions.push(conditionOf(move, before, successor));
  }
  for (const [key, where] of reports.arriving) {
    const before = partitionIn(state, where);
    if (before !== undefined && !moves.has(key)) conditions.push(conditionOf(where, before, undefined));
  }
  return { requests, conditions, omitted, unsafe, behind };
}

interface Decision {
  /** `free`: the state machine may choose, even if the partition changes first. */
  readonly kind: 'free' | 'conditional' | 'omitted';
  /** It is named even if the state machine would choose it, because a broker that is resumed first changes that choice. */
  readonly successor?: number | undefined;
  /** The brokers whose response is still needed. */
  readonly ask: readonly number[];
  /** Why the move could lose records: the successor lacks some, or a response is missing. */
  readonly risk?: 'behind' | 'unknown' | undefined;
}

function decide(move: Move, { after, leaving }: MovePlan, reports: Reports): Decision {
  const { before, leader, successors } = move;
  const report = reports.led.get(keyOf(move));
  const isCurrent = report?.leaderEpoch === before.leaderEpoch;
  // Its first leader has treated `acks=1` as `acks=all` from the start, or has named it in its response.
  const isNew = report === undefined && before.leaderEpoch === 0 && reports.leaving.has(leader);
  const unreported = isNew && !reports.arriving.has(keyOf(move)) ? undefined : [];
  const followers = isCurrent ? report.followers : unreported;
  if (followers === undefined) return { kind: move.isNamed ? 'conditional' : 'free', ask: [] };
  if (successors.length === 0)
    return { kind: 'conditional', ask: !isCurrent && leaving.includes(leader) ? [leader] : [] };
  const isComplete = (id: number): boolean => followers.some((each) => each.brokerId === id && each.isComplete);
  const best = mostAdvanced(successors, followers, after.brokers.get(leader)?.demotion?.peerId);
  const next = isComplete(best) ? best : (move.reserves.find(isComplete) ?? best);
  const successor = nameOf(next, move, after);
  if (!isComplete(next)) {
    if (move.isOptional) return { kind: 'omitted', ask: [leader] };
    return { kind: 'conditional', successor, ask: [leader], risk: followers.length > 0 ? 'behind' : 'unknown' };
  }
  // The successor may have begun a handover of its own, which would pass the partition on to a replica that is behind.
  const mustExpect =
    before.isr.some((id) => id !== leader && !isComplete(id)) &&
    handsOver(after.brokers.get(next)) &&
    reports.expectedBy.get(keyOf(move)) !== next;
  if (mustExpect && move.isOptional) return { kind: 'omitted', ask: [leader, next] };
  if (mustExpect) return { kind: 'conditional', successor, ask: [leader, next], risk: 'unknown' };
  return { kind: 'conditional', successor, ask: next === best ? [] : [leader] };
}

/** An election names its leader itself, and only the state machine can choose a drained broker, as its last resort. */
function nameOf(next: number, { before, isOptional }: Move, { brokers }: MetadataState): number | undefined {
  return !isOptional && brokers.get(next)?.status === 'active' && before.isr.includes(next) ? next : undefined;
}

function conditionOf(
  { name, partition }: TopicPartition,
  { partitionEpoch }: Partition,
  leader: number | undefined,
): ChangePartitionCommand {
  return { kind: 'changePartition', name, partition, partitionEpoch, ...(leader !== undefined && { leader }) };
}

/** The successor with the longest log. Among equals it is the first, and the one behind a bad link is the last. */
function mostAdvanced(successors: readonly number[], followers: Followers, cutOff: number | undefined): number {
  const endOf = (id: number): number => followers.find(({ brokerId }) => brokerId === id)?.endOffset ?? -1;
  return successors.reduce((best, id) =>
    endOf(id) > endOf(best) || (endOf(id) === endOf(best) && best === cutOff) ? id : best,
  );
}
