import type { Clock } from '@streambus/runtime';
import { lookupMarker } from './condition.ts';
import type { StoreEntry } from './entry.ts';
import { isInRange, type Reads, type Write } from './rows.ts';
import { rowId } from './transaction.ts';

interface Claim {
  readonly id: number;
  /** Older claims have lower numbers. */
  readonly number: number;
  readonly expiresMs: number;
  readonly reads: Reads;
}

/** The longest claim lasts four election timeouts, and a cluster whose round trip exceeds one has no stable leader. */
const maxDoublings = 3;

/**
 * Keeps any node from starving on a hot key. Without it the leader, which learns of each commit first, always wins.
 *
 * A transaction that conflicts claims what it has read, until an entry of it commits. Every node sees this in the log,
 * and delays its own writes to those rows. Nodes take turns in the order of their oldest claims, so waits form no
 * cycle. Claims expire, because their node may have died, and each further conflict doubles the lifetime, until it
 * suffices for the network. They only decide when a node proposes, never what is committed, so they are not part of
 * the replicated state.
 */
export class Claims {
  readonly #self: number;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #lifetimeMs: number;
  /** No node in it is without claims. */
  readonly #nodes = new Map<number, NodeClaims>();
  #newest = 0;

  constructor(self: number, clock: Pick<Clock, 'monotonicMs'>, lifetimeMs: number) {
    this.#self = self;
    this.#clock = clock;
    this.#lifetimeMs = lifetimeMs;
  }

  /** The number of the newest claim. */
  get newest(): number {
    return this.#newest;
  }

  onApplied({ origin, id, conflicts, reads }: StoreEntry, isCommitted: boolean): void {
    if (isCommitted) {
      this.#nodes.get(origin)?.remove(id);
    } else {
      const claims = this.#nodes.get(origin) ?? new NodeClaims();
      this.#nodes.set(origin, claims);
      const lifetimeMs = this.#lifetimeMs * 2 ** Math.min(conflicts, maxDoublings);
      claims.add({ id, reads, number: ++this.#newest, expiresMs: this.#clock.monotonicMs() + lifetimeMs });
    }
    this.#removeExpired();
  }

  /**
   * Whether these writes of this node must wait.
   *
   * @param upTo - later claims are ignored, so that a stream of new ones cannot delay the writes forever
   */
  blocks(writes: readonly Write[], upTo: number): boolean {
    this.#removeExpired();
    const own = this.#nodes.get(this.#self)?.oldest?.number ?? Number.POSITIVE_INFINITY;
    for (const claims of this.#nodes.values()) {
      const isAhead = (claims.oldest?.number ?? own) < own;
      if (isAhead && writes.some((write) => claims.covers(write, upTo))) return true;
    }
    return false;
  }

  #removeExpired(): void {
    if (this.#nodes.size === 0) return;
    const nowMs = this.#clock.monotonicMs();
    for (const [node, claims] of this.#nodes) {
      for (let old = claims.oldest; old !== undefined && old.expiresMs <= nowMs; old = claims.oldest) {
        claims.remove(old.id);
      }
      if (claims.oldest === undefined) this.#nodes.delete(node);
    }
  }
}

/** The claims of one node, oldest first, with an index by row. */
class NodeClaims {
  readonly #byId = new Map<number, Claim>();
  readonly #byRow = new Map<string, Set<Claim>>();
  readonly #withRanges = new Set<Claim>();

  get oldest(): Claim | undefined {
    return this.#byId.values().next().value;
  }

  /** A transaction that conflicts again keeps its place. */
  add(added: Claim): void {
    const earlier = this.#byId.get(added.id);
    if (earlier !== undefined) this.#unindex(earlier);
    const claim = { ...added, number: (earlier ?? added).number };
    this.#byId.set(claim.id, claim);
    for (const row of claim.reads.keys.map(rowId)) this.#byRow.set(row, (this.#byRow.get(row) ?? new Set()).add(claim));
    if (claim.reads.ranges.length > 0) this.#withRanges.add(claim);
  }

  remove(id: number): void {
    const claim = this.#byId.get(id);
    if (claim === undefined) return;
    this.#byId.delete(id);
    this.#unindex(claim);
  }

  covers(write: Write, upTo: number): boolean {
    for (const row of [write, lookupMarker(write.table)]) {
      for (const { number } of this.#byRow.get(rowId(row)) ?? []) if (number <= upTo) return true;
    }
    for (const { number, reads } of this.#withRanges) {
      if (number <= upTo && reads.ranges.some((range) => isInRange(write, range))) return true;
    }
    return false;
  }

  #unindex(claim: Claim): void {
    this.#withRanges.delete(claim);
    for (const row of claim.reads.keys.map(rowId)) {
      const claims = this.#byRow.get(row);
      claims?.delete(claim);
      if (claims?.size === 0) this.#byRow.delete(row);
    }
  }
}
