// Serves backups with transaction markers of earlier versions, which do not identify their decision.

import { type Decisions, isSavedWith, type SettledPartition } from './match-decisions.ts';
import type { Settlement } from './settle-transactions.ts';
import { type FoundMarker, identifiesDecision } from './transaction-tail.ts';

interface Place {
  readonly partition: SettledPartition;
  readonly offset: number;
}

/**
 * A marker of an earlier version may belong to a transaction that is aborted elsewhere, unless the next marker of its
 * producer is early enough: that one follows all markers of the transaction.
 */
export function findBesideAborted(settlements: readonly Settlement<SettledPartition>[], decisions: Decisions): Place[] {
  const { completeMs, late: lateDecisions, states } = decisions;
  const aborted = new Set(settlements.flatMap(({ late }) => late.filter(({ committed }) => committed)));
  const withAborts = new Set(Array.from(aborted, ({ producerId }) => producerId));
  for (const [producerId, own] of lateDecisions) if (own.some(({ committed }) => committed)) withAborts.add(producerId);
  for (const { producerId, committed } of settlements.flatMap(({ markers }) => markers)) {
    // The decision about an open transaction may be in the unsaved part of the coordinator's log.
    if (!committed && (states.get(producerId)?.savedMs ?? completeMs) < completeMs) withAborts.add(producerId);
  }
  const recent = settlements.flatMap(({ partition }) =>
    Array.from(recentMarkers(partition, withAborts), ([producerId, own]) => ({ partition, producerId, own })),
  );
  const suspects = new Set(recent.filter(({ own }) => own.some(isLegacyCommit)).map(({ producerId }) => producerId));
  return recent.flatMap(({ partition, producerId, own }) =>
    (suspects.has(producerId) ? own : []).flatMap((marker, at) => {
      const offset = marker.compactedOffset ?? marker.firstOffset;
      const isFollowed = provesPrevious(own[at + 1], decisions);
      return !marker.committed || offset === undefined || aborted.has(marker) || isFollowed
        ? []
        : { partition, offset };
    }),
  );
}

/**
 * An open transaction whose decision is unknown may be one that such a marker commits elsewhere. The times of the
 * coordinator cannot rule that out: if its clock was behind for a while, the next transaction only seems to begin
 * before the last upload of the partition.
 */
export function findBesideCommitted(
  settlements: readonly Settlement<SettledPartition>[],
  decisions: Decisions,
): Place[] {
  const { ofOpen, states, begunInTime } = decisions;
  const undecided = settlements.flatMap(({ partition, markers }) =>
    (partition.isMirrored ? [] : markers).flatMap(({ producerId, committed }) => {
      const [open, last] = [partition.tail.open.get(producerId), states.get(producerId)];
      if (committed || open === undefined || ofOpen.has(open)) return [];
      if (begunInTime.has(producerId) || (last?.state === 'Ongoing' && isSavedWith(last, partition))) return [];
      return { partition, open };
    }),
  );
  const producerIds = new Set(undecided.map(({ open }) => open.producerId));
  const commits = Map.groupBy(
    settlements.flatMap((settlement) => findUnprovenCommits(settlement, producerIds, decisions)),
    ({ marker }) => marker.producerId,
  );
  return undecided.flatMap(({ partition, open }) => {
    const mayBeSame = commits
      .get(open.producerId)
      ?.some((other) => other.partition !== partition && other.marker.producerEpoch === open.producerEpoch);
    return mayBeSame ? { partition, offset: open.firstOffset } : [];
  });
}

/** The kept commit markers of earlier versions that the other partitions of their transactions may lack. */
function findUnprovenCommits(
  { partition, aborted }: Settlement<SettledPartition>,
  producerIds: ReadonlySet<number>,
  decisions: Decisions,
) {
  const dropped = new Set(aborted);
  return [...recentMarkers(partition, producerIds).values()].flatMap((own) =>
    own
      .filter((marker, at) => isLegacyCommit(marker) && !dropped.has(marker) && !provesPrevious(own[at + 1], decisions))
      .map((marker) => ({ partition, marker })),
  );
}

/** By producer, the markers that this cluster has written at the end of a partition. A mirror's belong to its source. */
function recentMarkers({ tail, isMirrored }: SettledPartition, producerIds: ReadonlySet<number>) {
  const markers = isMirrored
    ? []
    : tail.markers.filter((one) => producerIds.has(one.producerId) && !tail.isCopied(one));
  return Map.groupBy(markers, ({ producerId }) => producerId);
}

function isLegacyCommit(marker: FoundMarker): boolean {
  return marker.committed && marker.recordsEpoch !== undefined && !identifiesDecision(marker);
}

/** Whether all markers of the producer's previous transaction are saved. One without records may repeat the previous. */
function provesPrevious(next: FoundMarker | undefined, { completeMs, clockSkewMs }: Decisions): boolean {
  return next?.recordsEpoch !== undefined && next.timestampMs + 2 * clockSkewMs <= completeMs;
}
