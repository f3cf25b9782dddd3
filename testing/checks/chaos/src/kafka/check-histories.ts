import { anomalyKinds, checkKafkaHistory, type KafkaEvent, type PlacedRecord } from '@streambus-testing/histories';
import type { Tally, Verdict } from '../run/subject.ts';
import { readLines } from './history-lines.ts';
import { findSharedPartitions, type OwnershipEvent } from './one-owner.ts';

/** What can be known from histories alone. */
export type HistoryVerdict = Pick<Verdict, 'findings' | 'tally' | 'acknowledgedMs' | 'figures'>;

/**
 * Holds what clients wrote down against what is there in the end.
 *
 * @param logPath - the history of a consumer that has read everything when all was quiet; undefined where there is none, so losses are unknown
 */
export function checkHistories(
  paths: readonly string[],
  logPath: string | undefined,
  groups: readonly string[],
): HistoryVerdict {
  const problems: string[] = [];
  const acknowledgedMs: number[] = [];
  const records: Record<string, number> = {};
  const reads: Record<string, number> = {};
  const count = (counts: Record<string, number>, what: string): void => {
    counts[what] = (counts[what] ?? 0) + 1;
  };
  const ownerships = new Map<string, OwnershipEvent[]>();
  const noteOwner = (group: string, event: OwnershipEvent): void => {
    const known = ownerships.get(group);
    if (known === undefined) ownerships.set(group, [event]);
    else known.push(event);
  };
  function* events(): Generator<KafkaEvent> {
    for (const path of paths) {
      for (const line of readLines(path)) {
        if (line.type === 'problem') {
          problems.push(line.what);
          continue;
        }
        if (line.type === 'revoked' || line.type === 'lost') {
          noteOwner(line.group, line);
          continue;
        }
        if (line.type === 'assigned') noteOwner(line.group, line);
        if (line.type === 'sent') {
          count(records, line.outcome);
          if (line.outcome === 'acknowledged') acknowledgedMs.push(line.atNs / 1e6);
        } else if (line.type === 'read') count(reads, `by ${line.group}`);
        yield line;
      }
    }
  }
  const log = logPath === undefined ? new Map<string, readonly PlacedRecord[]>() : readLog(logPath);
  const found = checkKafkaHistory({ log, events: events(), groups });
  const anomalies = logPath === undefined ? [] : found;
  const findings = anomalies.flatMap(({ kind, count: times, examples }) => [
    `${kind}, ${times} times: ${anomalyKinds[kind]}`,
    ...examples.map((example) => `  ${example}`),
  ]);
  // Members of the classic protocol do not tell when they give partitions back.
  const shared = [...ownerships.values()]
    .filter((of) => of.some(({ type }) => type === 'revoked'))
    .flatMap(findSharedPartitions);
  const tally: Tally = { 'records sent': records, 'records read': reads };
  const inLog = [...log.values()].reduce((sum, { length }) => sum + length, 0);
  const figures = { 'records there in the end': inLog };
  return {
    findings: [...problems, ...shared, ...findings],
    tally,
    acknowledgedMs: acknowledgedMs.sort((one, other) => one - other),
    figures,
  };
}

function readLog(path: string): ReadonlyMap<string, readonly PlacedRecord[]> {
  const log = new Map<string, PlacedRecord[]>();
  for (const line of readLines(path)) {
    if (line.type !== 'read') continue;
    const records = log.get(line.partition) ?? [];
    log.set(line.partition, records);
    records.push({ offset: line.offset, value: line.value });
  }
  return log;
}
