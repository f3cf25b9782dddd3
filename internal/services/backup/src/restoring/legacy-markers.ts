// Serves backups with transaction markers of earlier versions, which do not identify their decision.

import type { Decisions, SettledPartition } from './match-decisions.ts';
import type { Settlement } from './settle-transactions.ts';
import { type FoundMarker, identifiesDecision } from './transaction-tail.ts';

/**
 * A marker of an earlier version may belong to a transaction that is aborted elsewhere, unless the next marker of its
 * producer is early enough: that one follows all markers of the transaction.
 */
export function findBesideAborted(
  settlements: readonly Settlement<SettledPartition>[],
  { completeMs, clockSkewMs, late: lateDecisions, states }: Decisions,
): { readonly partition: SettledPartition; readonly offset: number }[] {
  const aborted = new Set(settlements.flatMap(({ late }) => late.filter(({ committed }) => committed)));
  const withAborts = new Set(Array.from(aborted, ({ producerId }) => producerId));
  for (const [producerId, own] of lateDecisions) if (own.some(({ committed }) => committed)) withAborts.add(producerId);
  for (const { producerId, committed } of settlements.flatMap(({ markers }) => markers)) {
    // The decision about an open transaction may be in the unsaved part of the coordinator's log.
    if (!committed && (states.get(producerId)?.savedMs ?? completeMs) < completeMs) withAborts.add(producerId);
  }
  const recent = settlements.flatMap(({ partition }) => {
    const { tail, isMirrored } = partition;
    const markers = isMirrored
      ? []
      : tail.markers.filter((one) => withAborts.has(one.producerId) && !tail.isCopied(one));
    return Array.from(
      Map.groupBy(markers, ({ producerId }) => producerId),
      ([producerId, own]) => ({ partition, producerId, own }),
    );
  });
  const hasRecords = (marker: FoundMarker): boolean => marker.committed && marker.recordsEpoch !== undefined;
  const suspects = new Set(
    recent
      .filter(({ own }) => own.some((one) => hasRecords(one) && !identifiesDecision(one)))
      .map(({ producerId }) => producerId),
  );
  return recent.flatMap(({ partition, producerId, own }) =>
    (suspects.has(producerId) ? own : []).flatMap((marker, at) => {
      const offset = marker.compactedOffset ?? marker.firstOffset;
      const next = own[at + 1];
      // A marker without records may repeat this one.
      const isFollowed = next?.recordsEpoch !== undefined && next.timestampMs + 2 * clockSkewMs <= completeMs;
      return !marker.committed || offset === undefined || aborted.has(marker) || isFollowed
        ? []
        : { partition, offset };
    }),
  );
}
