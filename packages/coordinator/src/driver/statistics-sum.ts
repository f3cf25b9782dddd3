import { groupStates } from '../api/requests.ts';
import { type GroupCoordinatorStatistics, rebalanceCauses } from '../api/statistics.ts';
import type { PartitionDriver } from './partition-driver.ts';

const managedTypes = ['consumer', 'share', 'streams'] as const;

type Mutable<Value> = { -readonly [Key in keyof Value]: Mutable<Value[Key]> };
type Totals = Mutable<GroupCoordinatorStatistics>;

/** Sums the statistics of partitions. The counters of unloaded partitions are kept. */
export interface FigureSum {
  /** Keeps the counters of a partition that is unloaded. */
  keep(driver: PartitionDriver): void;
  sum(drivers: Iterable<PartitionDriver>): GroupCoordinatorStatistics;
}

export function sumFigures(): FigureSum {
  const kept = emptyTotals();
  return {
    keep(driver): void {
      addCounters(kept, driver);
    },
    sum(drivers): GroupCoordinatorStatistics {
      // Jest's jsdom has no structuredClone.
      const totals: Totals = JSON.parse(JSON.stringify(kept));
      for (const driver of drivers) {
        if (driver.state === 'loading') totals.loadingPartitions++;
        if (driver.state !== 'active') continue;
        totals.loadedPartitions++;
        addCounters(totals, driver);
        addGauges(totals, driver);
      }
      return totals;
    },
  };
}

function emptyTotals(): Totals {
  return {
    loadedPartitions: 0,
    loadingPartitions: 0,
    groupsByState: { Empty: 0, PreparingRebalance: 0, CompletingRebalance: 0, Stable: 0, Dead: 0 },
    managedGroups: { consumer: 0, share: 0, streams: 0 },
    members: 0,
    committedOffsets: 0,
    pendingOffsets: 0,
    heldBytes: 0,
    pendingCalls: 0,
    rebalancesByCause: {
      memberJoined: 0,
      memberRejoined: 0,
      memberLeft: 0,
      sessionExpired: 0,
      syncTimedOut: 0,
      assignmentFailed: 0,
      staticMemberReplaced: 0,
    },
    assignmentsByType: { consumer: 0, share: 0, streams: 0 },
    expiredMembers: 0,
    expiredOffsets: 0,
    failedAppends: 0,
  };
}

function addCounters(totals: Totals, driver: PartitionDriver): void {
  const { counters } = driver.core.figures();
  for (const cause of rebalanceCauses) totals.rebalancesByCause[cause] += counters.rebalancesByCause[cause];
  for (const type of managedTypes) totals.assignmentsByType[type] += counters.assignmentsByType[type];
  totals.expiredMembers += counters.expiredMembers;
  totals.expiredOffsets += counters.expiredOffsets;
  totals.failedAppends += counters.failedAppends;
}

function addGauges(totals: Totals, driver: PartitionDriver): void {
  const figures = driver.core.figures();
  for (const state of groupStates) totals.groupsByState[state] += figures.groupsByState[state];
  for (const type of managedTypes) totals.managedGroups[type] += figures.managedGroups[type];
  totals.members += figures.members;
  totals.committedOffsets += figures.committedOffsets;
  totals.pendingOffsets += figures.pendingOffsets;
  totals.heldBytes += figures.heldBytes;
  totals.pendingCalls += figures.pendingCalls;
}
