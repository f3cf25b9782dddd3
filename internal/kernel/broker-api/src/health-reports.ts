import type { HealthReport, ReportedProblem } from './apis/describe-health.ts';

/** A {@link ReportedProblem}, as the JSON of the commands and of the console has it. */
export interface BrokerProblem extends Pick<ReportedProblem, 'kind' | 'symptom' | 'summary' | 'remedy'> {
  readonly broker: number;
  readonly peer: number | null;
  readonly sinceMs: number | null;
  readonly partitions: string[];
}

export function isDemotion({ kind }: Pick<ReportedProblem, 'kind'>): boolean {
  return kind === 'demoted' || kind === 'recovering';
}

/** Combines the views of several brokers, so that each problem appears once. Where they differ, the controller's counts. */
export function mergeHealthReports(reports: readonly HealthReport[]): readonly BrokerProblem[] {
  const rank = ({ brokerId, controllerId }: HealthReport): number =>
    brokerId === controllerId ? 0 : controllerId >= 0 ? 1 : 2;
  const [newest, ...others] = reports.toSorted((one, other) => rank(one) - rank(other));
  const merged = [...(newest?.problems ?? [])];
  for (const problem of others.flatMap(({ problems }) => problems)) {
    // Demotions are in the metadata, which the others may not have applied yet.
    if (!isDemotion(problem) && !merged.some((known) => explains(known, problem))) merged.push(problem);
  }
  return merged
    .sort((one, other) => one.brokerId - other.brokerId)
    .map(({ kind, brokerId, symptom, peerId, sinceMs, partitions, summary, remedy }) => ({
      kind,
      broker: brokerId,
      symptom,
      peer: peerId < 0 ? null : peerId,
      sinceMs: sinceMs < 0 ? null : sinceMs,
      partitions: [...partitions],
      summary,
      remedy,
    }));
}

/** Whether a problem adds nothing to a known one. Either end of a bad link may be reported as slow. */
export function explains(known: ReportedProblem, { kind, brokerId, peerId }: ReportedProblem): boolean {
  if (kind !== 'slow') return known.kind === kind && known.brokerId === brokerId;
  return (known.kind === 'slow' || isDemotion(known)) && (known.brokerId === brokerId || known.brokerId === peerId);
}

/** @param silentPeers - the brokers that are known not to respond to it */
export function describeIsolation(brokerId: number, silentPeers: readonly number[]): ReportedProblem {
  const peers = silentPeers.map((id) => `broker ${id}`).join(', ');
  return {
    kind: 'isolated',
    brokerId,
    symptom: null,
    peerId: -1,
    sinceMs: -1,
    partitions: [],
    summary: `broker ${brokerId} is isolated: it has lost the controller${peers && `, and gets no response from ${peers}`}`,
    remedy:
      'Check that the other brokers run, and the route and the firewall between their peer.listen addresses. If they are connected, check its disk.',
  };
}
