import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { quorumIndex, type Voters } from '../src/membership/quorums.ts';
import type { RandomScheduleOptions } from '../src/testing/index.ts';
import type { Entry } from '../src/types/entry.ts';
import { noNode } from '../src/types/identifiers.ts';
import { largeCases, smallCases } from './exhaustive/cases.ts';
import { scheduleOfSeed } from './schedules/schedule-of-seed.ts';

/**
 * Each test replaces one module of the core by one with a bug, and expects the random schedules to find it within a
 * number of seeds; without the bug the schedules pass (`random-schedule.test.ts`). The seeds are fixed: these
 * tests measure the checker, and fresh seeds could miss a bug by chance. The exhaustive search has to find the same
 * bugs, except those that need reads, snapshots or a crash during a write.
 */

const stackTraceLimit = Error.stackTraceLimit;
beforeAll(() => {
  Error.stackTraceLimit = 0;
  return () => {
    Error.stackTraceLimit = stackTraceLimit;
  };
});

afterEach(() => {
  vi.doUnmock('../src/log/memory-storage.ts');
  vi.doUnmock('../src/rules/commitment.ts');
  vi.doUnmock('../src/log/log-window.ts');
  vi.doUnmock('../src/membership/quorums.ts');
  vi.doUnmock('../src/leader-state/lease.ts');
  vi.doUnmock('../src/rules/reconfiguration.ts');
  vi.doUnmock('../src/rules/pending-changes.ts');
  vi.resetModules();
});

/** Replaces some exports of a module, for whatever is imported from now on. */
function plant<Module extends object>(path: string, bug: (original: Module) => Partial<Module>): void {
  vi.resetModules();
  vi.doMock(path, async (load) => {
    const original = await load<Module>();
    return { ...original, ...bug(original) };
  });
}

/** What the first of `seeds` schedules that fails says, among those that come closest to the bug; undefined where all pass. */
async function findWithin(
  seeds: number,
  concerns: (options: RandomScheduleOptions) => boolean = () => true,
): Promise<string | undefined> {
  const { runRandomSchedule } = await import('../src/testing/index.ts');
  for (let seed = 0, tried = 0; tried < seeds; seed += 1) {
    const options = scheduleOfSeed(seed);
    if (!concerns(options)) continue;
    tried += 1;
    try {
      runRandomSchedule(options);
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  }
  return undefined;
}

function forgetVotes(): void {
  plant<typeof import('../src/log/memory-storage.ts')>('../src/log/memory-storage.ts', ({ MemoryStorage }) => ({
    MemoryStorage: class extends MemoryStorage {
      override setHardState(state: Parameters<typeof MemoryStorage.prototype.setHardState>[0]): void {
        super.setHardState({ ...state, vote: noNode });
      }
    },
  }));
}

function commitOlderTerms(): void {
  plant<typeof import('../src/rules/commitment.ts')>('../src/rules/commitment.ts', () => ({
    advanceCommit({ log, membership }, leader) {
      const before = log.commit;
      log.raiseCommit(quorumIndex(membership, leader.replicas.matchOf));
      return log.commit > before;
    },
  }));
}

function truncateAtLateAppends(): void {
  plant<typeof import('../src/log/log-window.ts')>('../src/log/log-window.ts', ({ LogWindow }) => ({
    LogWindow: class extends LogWindow {
      override merge(entries: readonly Entry[]): void {
        const [first] = entries;
        if (first !== undefined && first.index + entries.length <= this.lastIndex) this.truncateFor(first);
        super.merge(entries);
      }
    },
  }));
}

function ignoreOutgoingVoters(): void {
  const incoming = ({ voters }: Voters): Voters => ({ voters, votersOutgoing: [] });
  plant<typeof import('../src/membership/quorums.ts')>('../src/membership/quorums.ts', (original) => ({
    isQuorum: (voters, agrees) => original.isQuorum(incoming(voters), agrees),
    outcomeOf: (voters, ballot) => original.outcomeOf(incoming(voters), ballot),
    quorumIndex: (voters, reachedBy) => original.quorumIndex(incoming(voters), reachedBy),
  }));
}

function holdLeaseForever(): void {
  plant<typeof import('../src/leader-state/lease.ts')>('../src/leader-state/lease.ts', ({ Lease }) => ({
    Lease: class extends Lease {
      override isValid(): boolean {
        return true;
      }
    },
  }));
}

function changeMembershipOfSnapshots(): void {
  plant<typeof import('../src/rules/reconfiguration.ts')>('../src/rules/reconfiguration.ts', (original) => ({
    reconfigure(node, change) {
      if (!node.log.hasPendingSnapshot) return original.reconfigure(node, change);
      node.supersededMembership = node.membership;
      node.adoptMembership(original.reconfigure(node, change));
      return node.membership;
    },
  }));
}

function trustStoredCommit(): void {
  plant<typeof import('../src/rules/pending-changes.ts')>('../src/rules/pending-changes.ts', () => ({
    recoverCommit() {},
  }));
}

describe('random schedules find', () => {
  it('an old change that alters the membership of a snapshot, within 200 seeds of changing members', async () => {
    changeMembershipOfSnapshots();
    const found = await findWithin(200, ({ membershipChanges }) => membershipChanges === true);
    expect(found).toMatch(/Membership: node \d has/);
  });

  it('a campaign with a commit index that a crash has lost, within 200 seeds of changing members', async () => {
    trustStoredCommit();
    const found = await findWithin(200, ({ membershipChanges }) => membershipChanges === true);
    expect(found).toMatch(/campaigns \d changes behind its log/);
  });

  it('a vote that is not stored, within 200 seeds', async () => {
    forgetVotes();
    expect(await findWithin(200)).toMatch(/Election Safety/);
  });

  it('an entry of an older term that is committed by counting, within 1,000 seeds of plain Raft', async () => {
    commitOlderTerms();
    const found = await findWithin(1000, ({ raft, membershipChanges }) => {
      return membershipChanges !== true && raft?.preVote === false && raft.checkQuorum === false;
    });
    expect(found).toMatch(/Leader Completeness|State Machine Safety|would replace a committed/);
  });

  it('a late append that cuts off entries which do not conflict, within 200 seeds', async () => {
    truncateAtLateAppends();
    expect(await findWithin(200)).toBeDefined();
  });

  it('a joint configuration that only one half decides in, within 1,000 seeds of changing members', async () => {
    ignoreOutgoingVoters();
    const found = await findWithin(1000, ({ membershipChanges }) => membershipChanges === true);
    expect(found).toMatch(/Election Safety|Leader Completeness|State Machine Safety|a read at/);
  });

  it('a lease that is held without a heartbeat response, within 200 seeds of lease reads', async () => {
    holdLeaseForever();
    const found = await findWithin(200, ({ raft }) => raft?.readOnlyMode === 'leaseBased');
    expect(found).toMatch(/a read at \d+ misses what was committed/);
  });
});

describe('the exhaustive search finds', () => {
  it.each([
    ['a vote that is not stored', forgetVotes, smallCases['one election'], /^Election Safety/],
    [
      'an older term that is committed by counting',
      commitOlderTerms,
      largeCases['diverged logs'],
      /^Leader Completeness/,
    ],
    [
      'a late append that cuts off entries',
      truncateAtLateAppends,
      largeCases['diverged logs'],
      /^Leader Completeness|would replace a committed/,
    ],
    [
      'a joint configuration that only one half decides in',
      ignoreOutgoingVoters,
      largeCases['a joint change that is not left'],
      /^Election Safety/,
    ],
  ])('%s', async (_name, plantBug, bounds, violation) => {
    plantBug();
    const { search } = await import('./exhaustive/search.ts');
    expect(() => search(bounds)).toThrow(violation);
  });
});
