import type { PlantedBug as BugInFile } from '@streambus-testing/harness';
import type { Focus } from '../setup/configuration.ts';
import type { SubjectType } from '../subjects/subject.ts';

/** A bug that the simulation must find. */
export interface PlantedBug extends BugInFile {
  /** What is wrong with it. */
  readonly what: string;
  /** Where it shows. Default: in registers or metadata. */
  readonly subject?: SubjectType;
  /** Default: everything. */
  readonly focus?: Focus;
}

/** Bugs that the simulation must find, by name. */
export const plantedBugs: Readonly<Record<string, PlantedBug>> = {
  'vote-twice': {
    what: 'a node votes for any candidate, also for a second one in the same term',
    file: 'packages/raft/src/rules/voting.ts',
    right: 'const granted = isFreeToVote(node, request) && hasSufficientLog(node, request);',
    wrong: `const granted = hasSufficientLog(node, request);
  if (granted && real && node.vote !== noNode) return node.send(from, { kind: responseKindOf(request.kind), granted });`,
  },
  'acknowledge-before-sync': {
    what: 'what was handed to the disk counts as durable',
    file: 'packages/raft-node/src/storage/durable-storage.ts',
    right: 'if (installation !== undefined || entries.length > 0 || votes) {',
    wrong: `if (installation === undefined) {
      const durable = onDurable;
      this.#parts.clock.nextTurn(durable);
      onDurable = () => {};
    }
    if (installation !== undefined || entries.length > 0 || votes) {`,
  },
  'vote-not-written': {
    what: 'a vote in an unchanged term is not written',
    file: 'packages/raft-node/src/storage/durable-storage.ts',
    right: ' || hardState.vote !== vote',
    wrong: '',
  },
  'commit-by-counting': {
    what: 'an entry of an older term is committed because a majority has it',
    file: 'packages/raft/src/rules/commitment.ts',
    right: 'if (index <= log.commit || log.termAt(index) !== node.term) return false;',
    wrong: 'if (index <= log.commit) return false;',
  },
  'apply-twice': {
    what: 'what a session has applied before is applied again when it is repeated',
    file: 'packages/raft-node/src/sessions/session-table.ts',
    right: 'if (known !== undefined) return known;',
    wrong: '',
  },
  'lease-after-pause': {
    what: 'reads rely on a lease that is counted in ticks, and a paused process does not tick',
    file: 'packages/raft-node/src/driver/replica.ts',
    right: 'asyncStorageWrites: true,',
    wrong: "asyncStorageWrites: true, readOnlyMode: 'leaseBased',",
  },
  'snapshot-without-sessions': {
    what: 'a snapshot forgets what was applied in sessions',
    file: 'packages/raft-node/src/sessions/sessioned-state-machine.ts',
    right: 'sessions: this.#sessions.encode(),',
    wrong: 'sessions: new SessionTable().encode(),',
  },
  'read-without-barrier': {
    what: "the metadata's store reads what is there",
    file: 'packages/metadata/src/store/store.ts',
    right: 'if (options.barrier === true) {',
    wrong: 'if (options.barrier === undefined) {',
  },
  'snapshot-without-delta': {
    what: 'a subscriber to metadata does not hear what a snapshot has changed',
    file: 'packages/metadata/src/state-machine/state-machine.ts',
    right: 'this.#publish(comparison?.before === before ? comparison.finish(after) : diffStates(before, after));',
    wrong: 'this.#publish({ ...diffStates(before, after), partitions: [] });',
  },
  'acknowledge-before-in-sync': {
    what: 'a partition acknowledges what its leader alone has stored',
    file: 'packages/replication/src/partition/replica-role.ts',
    right: 'else this.#acknowledgements.wait(endOffset, timeoutMs, listener);',
    wrong: 'else this.whenStored(endOffset).then(() => listener.resolve(), (error) => listener.reject(error));',
    subject: 'brokers',
  },
  'elect-outside-in-sync': {
    what: 'a replica leads that is neither in sync nor eligible, though no unclean election was requested',
    file: 'packages/metadata/src/partitions/elections.ts',
    right: 'const unclean = rules.isUncleanElectionEnabled ?',
    wrong: 'const unclean = true ?',
    subject: 'brokers',
  },
  'high-watermark-ahead': {
    what: 'the high watermark does not wait for followers',
    file: 'packages/replication/src/leader/leader-state.ts',
    // The assertion goes too, so that the checks of the clients have to find the bug.
    right: `const lowest = Math.min(inSync, eligible);
    if (lowest <= this.#highWatermark) return awaiting;
    this.#assertReplicated(lowest);`,
    wrong: `const lowest = Math.min(this.#safeEndOffset, eligible);
    if (lowest <= this.#highWatermark) return awaiting;`,
    subject: 'brokers',
  },
  'sent-counts-as-safe': {
    what: 'a leader counts streamed records as replicated once it has sent them',
    file: 'packages/replication/src/follower-server/record-stream.ts',
    right: 'reportsProgress: !isAgreed,',
    wrong: 'reportsProgress: true,',
    subject: 'brokers',
  },
  'unsynced-reported-as-safe': {
    what: 'a streaming follower reports records as safe that it has not synced',
    file: 'packages/replication/src/partition/replica-role.ts',
    right: 'return { safeEndOffset: this.#safeEndOffset,',
    wrong: 'return { safeEndOffset: this.#log.endOffset,',
    subject: 'brokers',
  },
  'no-truncation': {
    what: 'a follower does not say in which epoch its log ends, so that it is not told to cut off what its leader does not have',
    file: 'packages/replication/src/partition/replica-role.ts',
    right: 'lastFetchedEpoch: partitionState.epochs.latest,',
    wrong: 'lastFetchedEpoch: -1,',
    subject: 'brokers',
  },
  'missing-files-go-unnoticed': {
    what: 'a replica whose files are missing counts as whole',
    file: 'internal/kernel/partitions/src/manager/replica-losses.ts',
    right: '} else if (memory !== undefined && opened.missing !== undefined) {',
    wrong: '} else if (false) {',
    subject: 'brokers',
    focus: 'disks',
  },
  'damaged-replica-stays': {
    what: 'a replica with damaged records is not copied again',
    file: 'internal/kernel/partitions/src/manager/replica-failures.ts',
    right: 'if (damage === undefined || !hasOtherInSync(replica)) return;',
    wrong: 'return;',
    subject: 'brokers',
    focus: 'disks',
  },
  'older-copy-votes': {
    what: 'a broker that was started on an older copy of its metadata takes part',
    file: 'packages/raft-node/src/peers/introductions.ts',
    right: '!hasMark(marks, knownMark)',
    wrong: 'false',
    subject: 'brokers',
    focus: 'disks',
  },
  'journal-not-read': {
    what: 'a start does not write what the journal has to the segments',
    file: 'packages/log/src/recovery/replay-entries.ts',
    right: 'bytes += await restoreSegment(disk, path, ofSegment);',
    wrong: '',
    subject: 'brokers',
    focus: 'journal',
  },
  'journal-reused-early': {
    what: 'a file of the journal is used again although the segments of its entries were not synced',
    file: 'packages/log/src/journal/log-journal.ts',
    right: 'await log.syncSegments();',
    wrong: '',
    subject: 'brokers',
    focus: 'journal',
  },
  'reserved-delay-not-synced': {
    what: 'a sync of a segment leaves out the bytes that were delayed for reserved space',
    file: 'packages/log/src/append/log-syncer.ts',
    right: "if (lease.mode !== 'read') await this.#writeRest(segment, lease);",
    wrong: "if (lease.mode !== 'read' && !segment.unwritten?.isReserved) await this.#writeRest(segment, lease);",
    subject: 'brokers',
    focus: 'journal',
  },
  'marker-lost': {
    what: 'a marker counts as written when the broker that was to write it has not responded',
    file: 'internal/kernel/coordination/src/transactions/transaction-markers.ts',
    right: "error === 'NONE' ||",
    wrong: "error === 'NETWORK_EXCEPTION' || error === 'NONE' ||",
    subject: 'brokers',
    focus: 'transactions',
  },
  'stable-offset-too-high': {
    what: 'the last stable offset does not wait for the end of transactions',
    file: 'packages/replication/src/state/transaction-state.ts',
    right: 'const open = this.producers.firstOpenOffset ?? highWatermark;',
    wrong: 'const open = highWatermark;',
    subject: 'brokers',
    focus: 'transactions',
  },
  'aborted-ranges-forgotten': {
    what: 'a restarted broker does not know which transactions were aborted',
    file: 'packages/replication/src/state/partition-state.ts',
    right: 'new TransactionState(loaded?.aborted)',
    wrong: 'new TransactionState()',
    subject: 'brokers',
    focus: 'transactions',
  },
  'decision-before-durable': {
    what: 'a coordinator tells of a decision before it is durable',
    file: 'packages/coordinator/src/transactions/core/changes.ts',
    right: 'transaction.isDurable = false;',
    wrong: 'transaction.isDurable = true;',
    subject: 'brokers',
    focus: 'transactions',
  },
  'refusal-ignored': {
    what: 'a partition takes the batch of a producer whose transaction the coordinator does not know',
    file: 'internal/kernel/coordination/src/transactions/transaction-verifier.ts',
    right: "const refused = partitions.filter(({ error }) => error !== 'NONE');",
    wrong: 'const refused = partitions.filter(() => false);',
    subject: 'brokers',
    focus: 'transactions',
  },
  'revocation-not-awaited': {
    what: 'a coordinator gives a partition away before its owner has given it up',
    file: 'packages/coordinator/src/managed/consumer/reconcile.ts',
    right: "const isBlocked = state === 'unrevoked' && isAnyInUse(revoking, situation);",
    wrong: 'const isBlocked = false;',
    subject: 'brokers',
    focus: 'groups',
  },
  'assignment-before-durable': {
    what: 'a coordinator tells a member what it has before that is durable',
    file: 'packages/coordinator/src/managed/changes.ts',
    right: 'classicMetadata, response, failedBefore }, response?.token);',
    wrong: `classicMetadata, response: undefined, failedBefore }, undefined);
  if (response !== undefined) turn.effects.push(response.stored);`,
    subject: 'brokers',
    focus: 'groups',
  },
  'delivery-limit-ignored': {
    what: 'a share group delivers a record more often than it may',
    file: 'packages/coordinator/src/deliveries/deliveries.ts',
    right: 'if (deliveryCount >= this.#settings().deliveryCountLimit) {',
    wrong: 'if (false) {',
    subject: 'brokers',
    focus: 'groups',
  },
};
