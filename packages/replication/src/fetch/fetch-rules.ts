import type { FetchErrorName, FetchReader, PartitionFetchRequest } from './partition-fetch.ts';

export type ReplicaRole = 'leader' | 'follower' | 'none';

/** The properties of a replica that determine the response to a fetch. */
export interface FetchedReplica {
  readonly name: string;
  readonly role: ReplicaRole;
  /** The current leader epoch. */
  readonly leaderEpoch: number;
  readonly logStartOffset: number;
  /** All records below this offset can be read. */
  readonly readableEndOffset: number;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  /** The epoch of the last record, -1 without records. */
  readonly lastEpoch: number;
  /** Whether the broker has a replica of the partition. */
  isReplica(brokerId: number): boolean;
  /** The end offset of a leader epoch (KIP-101); undefined if unknown. */
  epochEndOffset(epoch: number): { readonly epoch: number; readonly endOffset: number } | undefined;
}

/** How to respond to a fetch. */
export type FetchDecision =
  /** Return the records from the requested offset up to `endOffset`. */
  | { readonly kind: 'read'; readonly endOffset: number }
  | { readonly kind: 'diverging'; readonly epoch: number; readonly endOffset: number }
  | { readonly kind: 'refused'; readonly error: FetchErrorName; readonly message: string };

/** Compares the leader epoch of a request with the current one (KIP-320). -1 means that the client does not know it. */
export function leaderEpochProblem(
  currentLeaderEpoch: number,
  leaderEpoch: number,
): 'FENCED_LEADER_EPOCH' | 'UNKNOWN_LEADER_EPOCH' | undefined {
  if (currentLeaderEpoch === -1 || currentLeaderEpoch === leaderEpoch) return undefined;
  return currentLeaderEpoch < leaderEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
}

/**
 * Decides how to respond to a fetch: whether this replica may serve it, whether the logs agree, and up to which offset
 * the reader may read. Followers read up to the end of the log, consumers up to the high watermark or the last stable
 * offset.
 *
 * @param startOffset - the first offset that the reader may read
 */
export function decideFetch(
  replica: FetchedReplica,
  request: PartitionFetchRequest,
  startOffset: number = replica.logStartOffset,
): FetchDecision {
  return (
    roleProblem(replica, request) ??
    epochProblem(replica, request) ??
    startProblem(replica, request, startOffset) ??
    divergence(replica, request) ??
    endProblem(replica, request) ?? {
      kind: 'read',
      endOffset: endFor(replica, request.reader),
    }
  );
}

function endFor(replica: FetchedReplica, reader: FetchReader): number {
  if (reader.kind === 'follower') return replica.readableEndOffset;
  return reader.isolation === 'committed' ? replica.lastStableOffset : replica.highWatermark;
}

function roleProblem(replica: FetchedReplica, { reader }: PartitionFetchRequest): FetchDecision | undefined {
  const { name, role } = replica;
  if (reader.kind === 'consumer') {
    const may = role === 'leader' || (role === 'follower' && reader.readsFromFollowers);
    return may ? undefined : refused('NOT_LEADER_OR_FOLLOWER', `this broker is not the leader of ${name}`);
  }
  if (role !== 'leader') return refused('NOT_LEADER_OR_FOLLOWER', `this broker is not the leader of ${name}`);
  if (replica.isReplica(reader.brokerId)) return undefined;
  return refused('NOT_LEADER_OR_FOLLOWER', `broker ${reader.brokerId} has no replica of ${name}`);
}

function epochProblem(
  { name, leaderEpoch }: FetchedReplica,
  request: PartitionFetchRequest,
): FetchDecision | undefined {
  const { reader, currentLeaderEpoch } = request;
  // A follower's progress is valid for one leader epoch only, so its fetch must include the epoch.
  const isNameless = reader.kind === 'follower' && currentLeaderEpoch === -1;
  const problem = isNameless ? 'FENCED_LEADER_EPOCH' : leaderEpochProblem(currentLeaderEpoch, leaderEpoch);
  if (problem === undefined) return undefined;
  return refused(problem, `${name} has leader epoch ${leaderEpoch}; the request has ${currentLeaderEpoch}`);
}

function startProblem(
  replica: FetchedReplica,
  { fetchOffset }: PartitionFetchRequest,
  startOffset: number,
): FetchDecision | undefined {
  return fetchOffset < startOffset ? outOfRange(replica, fetchOffset) : undefined;
}

function divergence(replica: FetchedReplica, request: PartitionFetchRequest): FetchDecision | undefined {
  const { lastFetchedEpoch, fetchOffset } = request;
  if (lastFetchedEpoch < 0) return undefined;
  // A follower that lags cannot distinguish a reader that is ahead of it from a reader whose log was truncated.
  const isAhead = lastFetchedEpoch === replica.lastEpoch && fetchOffset > replica.readableEndOffset;
  if (replica.role === 'follower' && (lastFetchedEpoch > replica.lastEpoch || isAhead)) {
    const where = `offset ${fetchOffset} of epoch ${lastFetchedEpoch}`;
    return refused('OFFSET_NOT_AVAILABLE', `${replica.name} has not replicated ${where} yet`);
  }
  const end = replica.epochEndOffset(lastFetchedEpoch);
  if (end === undefined) return outOfRange(replica, fetchOffset);
  if (end.epoch >= lastFetchedEpoch && end.endOffset >= fetchOffset) return undefined;
  return { kind: 'diverging', epoch: end.epoch, endOffset: end.endOffset };
}

function endProblem(replica: FetchedReplica, request: PartitionFetchRequest): FetchDecision | undefined {
  const { fetchOffset, currentLeaderEpoch } = request;
  const { name, role, readableEndOffset } = replica;
  if (fetchOffset <= readableEndOffset) return undefined;
  // Only the leader knows that an offset does not exist, because a follower may lag behind the reader (KIP-392).
  if (role !== 'follower') return outOfRange(replica, fetchOffset);
  // A client without leader epochs cannot notice a truncation, and would retry here until the log has grown past its
  // offset. This error sends it to the leader.
  const error = currentLeaderEpoch === -1 ? 'NOT_LEADER_OR_FOLLOWER' : 'OFFSET_NOT_AVAILABLE';
  return refused(error, `${name} has not replicated offset ${fetchOffset} yet`);
}

function outOfRange({ name, logStartOffset, readableEndOffset }: FetchedReplica, offset: number): FetchDecision {
  const message = `${name} has no offset ${offset}; it has ${logStartOffset} to ${readableEndOffset}`;
  return refused('OFFSET_OUT_OF_RANGE', message);
}

function refused(error: FetchErrorName, message: string): FetchDecision {
  return { kind: 'refused', error, message };
}
