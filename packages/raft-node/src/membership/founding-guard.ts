import { type ConfState, type NodeId, nodeId } from '@streambus/raft';
import type { Logger } from '@streambus/runtime';
import type { ConnectFailure, PeerFailure } from '@streambus/transport';
import { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import { showClusterVoters } from '../storage/identity.ts';

export interface FoundingGuardDependencies {
  readonly self: NodeId;
  /**
   * This node is the only voter because the options name no members. It has peers, which may belong to an existing
   * cluster.
   */
  readonly isAloneByDefault: boolean;
  /** The option `bootstrapQuorum` is `all`. */
  readonly needsAll: boolean;
  /** Empty on a node that joins. */
  readonly firstVoters: readonly number[];
  /** See `Identity.enrolledAt`. */
  readonly enrolledAt?: number | undefined;
  /** Undefined for storage in memory. */
  readonly directory: string | undefined;
  readonly lastIndex: () => number;
  /** Whether this peer is connected and knows no committed entry. */
  readonly isNew: (id: NodeId) => boolean;
  /** The current term. It is 0 until the first election. */
  readonly term: () => number;
  /** The peers that could not be connected yet. */
  readonly failures: () => ReadonlyMap<NodeId, PeerFailure>;
  readonly logger: Logger;
  readonly report: ReportProblem;
}

const remedy = "a node is added to a cluster by starting it on an empty directory with whenEmpty 'join'";
const alternative = 'to begin another one, give all its nodes the same members';
const optionPath = 'for createRaftNode, whenEmpty is storage.whenEmpty';

/** The index of the first membership. Entries follow it. */
export const initialIndex = 1;

/** Failures in which a process at the peer's address responded, and rejected the connection permanently. */
const lastingRefusals: readonly ConnectFailure[] = [
  'malformed',
  'version',
  'wrong-cluster',
  'unknown-node',
  'wrong-node',
  'duplicate-node',
  'certificate',
  'certificate-name',
  'tls',
];

/** Keeps a node with an empty directory from founding a second cluster. */
export class FoundingGuard {
  readonly #parts: FoundingGuardDependencies;

  constructor(parts: FoundingGuardDependencies) {
    this.#parts = parts;
  }

  /**
   * True until the first election of a node that forms a cluster alone by default. Until then its peers can tell it
   * that a cluster exists.
   */
  get isUndecided(): boolean {
    return this.#parts.isAloneByDefault && this.#parts.term() === 0;
  }

  /**
   * Whether this node neither votes nor campaigns. A node without entries may have lost its directory, so it takes part
   * only in a cluster's first election, which it recognizes by all first voters being connected and new.
   */
  get abstains(): boolean {
    // Earlier entries may name this id as a voter, whose votes and acknowledgements are lost.
    if (this.#parts.lastIndex() < (this.#parts.enrolledAt ?? 0)) return true;
    return this.#isUnproven && (this.#parts.firstVoters.length === 0 || this.awaited.length > 0);
  }

  /** The first voters that the first election waits for. */
  get awaited(): readonly number[] {
    const { self, firstVoters, isNew } = this.#parts;
    return this.#isUnproven ? firstVoters.filter((id) => id !== self && !isNew(nodeId(id))) : [];
  }

  /**
   * Whether this node's cluster cannot be the result of a lost directory: it has entries, and was not founded by a single
   * node that may have been a member elsewhere.
   */
  isEstablished({ voters }: ConfState): boolean {
    return this.#parts.lastIndex() > initialIndex && (this.#parts.needsAll || voters.length > 1);
  }

  /** The end of a message that advises other members. */
  get correction(): string {
    const { directory, firstVoters } = this.#parts;
    return directory === undefined || firstVoters.length === 0 ? '' : `; ${howToCorrect(directory, firstVoters)}`;
  }

  get #isUnproven(): boolean {
    return this.#parts.needsAll && this.#parts.lastIndex() <= initialIndex;
  }

  /**
   * A peer belongs to a cluster that started with different voters. @throws RaftNodeError `RAFT_NODE_IDENTITY_MISMATCH`
   */
  onForeign(peer: NodeId, itsFirstVoters: readonly number[], ownFirstVoters: readonly number[]): void {
    const { self, report } = this.#parts;
    const [its, own] = [itsFirstVoters, ownFirstVoters].map(showClusterVoters);
    const message = `node ${peer} belongs to a cluster that began with the voters ${its}, and node ${self} to one that began with ${own}`;
    const isFounding = this.isUndecided || this.awaited.length > 0;
    const hint = this.isUndecided ? `; ${optionPath}` : '';
    if (isFounding) throw mismatch(`${message}: ${remedy}; ${alternative}${this.correction}${hint}`);
    report('error', `${message}; they ignore each other: ${remedy}`, { code: 'SB_RAFT_FOREIGN_CLUSTER', peer });
  }

  /**
   * A running peer that refuses the connection may belong to a cluster.
   * @throws RaftNodeError `RAFT_NODE_IDENTITY_MISMATCH`
   */
  onConnectFailed(peer: NodeId, { failure, detail, address }: PeerFailure): void {
    if (!this.isUndecided || !lastingRefusals.includes(failure)) return;
    const refusal = `node ${peer} at ${address.host}:${address.port} refuses the connection (${failure}: ${detail})`;
    throw mismatch(
      `node ${this.#parts.self} does not form a cluster of its own by default, because ${refusal}: ${remedy}; ${alternative}; ${optionPath}`,
    );
  }

  /** Warns if this node founded a cluster while peers were unreachable: a wrong address looks like a stopped peer. */
  onLeading(): void {
    const { isAloneByDefault, term, failures, logger } = this.#parts;
    if (!isAloneByDefault || term() > 1 || failures().size === 0) return;
    const peers = [...failures()].map(([id, { failure, address }]) => ({ id, failure, address }));
    logger.warn({ peers }, `began a cluster of its own, because none of its peers was reached; ${remedy}`);
  }
}

/**
 * The first voters are never replaced automatically: a node that has missed the first election looks the same as one
 * whose cluster was never founded, and with other voters it would found a second one.
 */
export function howToCorrect(directory: string, firstVoters: readonly number[]): string {
  return `this node keeps the voters of its first start (${showClusterVoters(firstVoters)}); if those were wrong, stop it, empty ${directory}, and start it again`;
}

/** A sole founder cannot tell a member of its lost cluster from what is left of a cluster that was discarded. */
export function refusedByGuest(self: NodeId, guest: NodeId): RaftNodeError {
  return new RaftNodeError(
    'RAFT_NODE_IDENTITY_MISSING',
    `node ${guest}, which is not a member, knows node ${self} with another directory or a later state of it. ` +
      `If node ${guest} is left over from an earlier cluster, nothing is lost: stop it or set admitsUnknown: () => false, and restart this node on its directory. ` +
      `Otherwise this node has lost its entries: remove it from the cluster of node ${guest}, and add it again on an empty directory with whenEmpty 'join'`,
  );
}

function mismatch(message: string): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_IDENTITY_MISMATCH', message);
}
