import type { PlantedBug as Edit } from '@streambus-testing/harness';

/** A fault that the client or the adapter has had, as the edits that revert its fix. */
export interface LeaseBug {
  readonly what: string;
  /** Matches the way and the message of the failure. */
  readonly shows: RegExp;
  readonly edits: readonly Edit[];
}

const membership = 'packages/kafkajs/src/consumer/group-membership.ts';
const inheritedRanges = 'packages/client/src/consumer/group/core/inherited-ranges.ts';

/** Bugs that the simulation of leases and delays must find, by name. */
export const leaseBugs: Readonly<Record<string, LeaseBug>> = {
  'adapter-without-lease': {
    what: 'a member of the adapter continues to work on partitions that it has lost',
    shows: /^each\w+: first works on partition \d, whose owner is/,
    edits: [
      { file: membership, right: 'return this.#member.lease.suspension(this.#nowMs);', wrong: 'return undefined;' },
      { file: membership, right: 'return this.#nextHeartbeat.promise;', wrong: 'return undefined;' },
      { file: membership, right: 'void this.#owner.end();', wrong: '' },
    ],
  },
  'adapter-hides-outage': {
    what: 'the adapter ignores failed heartbeats',
    shows: /^each\w+: the outage is not reported/,
    edits: [
      { file: membership, right: 'if (err === undefined || this.#owner.stopping.aborted) return;', wrong: 'return;' },
    ],
  },
  'lease-by-timer-alone': {
    what: 'a process that was frozen starts work before the timer of its lease has fired',
    shows: /^(run|read|transaction)\S*: first works on partition \d, whose owner is/,
    edits: [
      {
        file: 'packages/client/src/consumer/group/lease.ts',
        right: 'if (nowMs < this.#dueAtMs) return undefined;',
        wrong: 'return undefined;',
      },
    ],
  },
  'commit-without-ranges': {
    what: 'a commit has only the offset, so a handover repeats the records that finished after it',
    shows: /handovers: \S+ repeats the finished record/,
    edits: [
      {
        file: 'packages/client/src/consumer/group/commit-loop.ts',
        right: 'finished === undefined ? null',
        wrong: 'true ? null',
      },
    ],
  },
  'ranges-without-epoch': {
    what: 'finished ranges apply to the records that a new leader has written at their offsets',
    shows: /handovers: (the group skips|\S+ finishes the record \d+ before)/,
    edits: [{ file: inheritedRanges, right: '!isSameEpoch || ', wrong: '' }],
  },
  'ranges-without-timestamp': {
    what: 'finished ranges apply to the records that were written at their offsets after a restore',
    shows: /handovers: (the group skips|\S+ finishes the record \d+ before)/,
    edits: [{ file: inheritedRanges, right: 'batch.maxTimestamp > maxTimestamp || ', wrong: '' }],
  },
  'partition-starves': {
    what: 'the reader finishes a batch before it turns to another partition',
    shows: /a partition starves/,
    edits: [
      {
        file: 'packages/client/src/consumer/read/record-reader.ts',
        right: 'this.#suspend();\n    await nextTurn',
        wrong: 'await nextTurn',
      },
    ],
  },
  'rebalance-aborts': {
    what: 'a rebalance aborts the transaction of a member that keeps its partitions',
    shows: /^(runInTransactions|transaction.process): \w+ repeats the record/,
    edits: [
      {
        file: 'packages/client/src/producer/transactions/commit-offsets.ts',
        right: 'rebalanceErrors.includes(code)',
        wrong: 'false',
      },
    ],
  },
  'one-second-per-round-trip': {
    what: 'the producer sends its backlog in batches of one second',
    shows: /^send: the backlog is not gone/,
    edits: [
      {
        file: 'packages/client/src/producer/core/pending-batches.ts',
        right: 'if (!batch.absorb(next, maxBytes)) return;',
        wrong: 'return;',
      },
    ],
  },
  'fixed-connect-timeout': {
    what: 'no connection opens while a round trip takes longer than connectTimeoutMs',
    shows: /^send: it has not reconnected/,
    edits: [
      {
        file: 'packages/client/src/cluster/connections.ts',
        right: 'this.#setupTimeoutsMs.get(name) ?? minMs',
        wrong: 'minMs',
      },
    ],
  },
};
