/** What a record of a Raft log stores, without the data of its entries. */
interface RaftRecord {
  readonly kind: 'raft';
  readonly term: number;
  readonly vote: number;
  readonly firstIndex: number;
  readonly entryTerms: readonly number[];
  /** The last entry of a snapshot that has replaced the log; 0 without one. */
  readonly snapshotIndex: number;
}

/** A record batch, in a segment or in the journal. */
interface StoredBatch {
  readonly kind: 'batch';
  /** `TOPIC_ID/PARTITION`, as the name of its directory ends. */
  readonly replica: string;
  readonly endOffset: number;
}

export type StoredFrame = RaftRecord | StoredBatch;

/**
 * The votes, entries and batches that a disk has ever synced. Truncations remove nothing here, because a message about
 * the former contents may still be on its way out.
 */
export class SyncedData {
  #term = 0;
  #snapshotIndex = 0;
  readonly #votes = new Set<string>();
  readonly #termsByIndex = new Map<number, Set<number>>();
  readonly #endOffsets = new Map<string, Set<number>>();

  get term(): number {
    return this.#term;
  }

  hasVote(term: number, candidate: number): boolean {
    return this.#votes.has(`${term}/${candidate}`);
  }

  /** @param term - undefined: any */
  hasEntry(index: number, term: number | undefined): boolean {
    if (index <= this.#snapshotIndex) return true;
    const terms = this.#termsByIndex.get(index);
    return terms !== undefined && (term === undefined || terms.has(term));
  }

  hasBatch(replica: string, endOffset: number): boolean {
    return this.#endOffsets.get(replica)?.has(endOffset) === true;
  }

  add(frame: StoredFrame): void {
    if (frame.kind === 'batch') {
      addTo(this.#endOffsets, frame.replica, frame.endOffset);
      return;
    }
    this.#term = Math.max(this.#term, frame.term);
    this.#snapshotIndex = Math.max(this.#snapshotIndex, frame.snapshotIndex);
    this.#votes.add(`${frame.term}/${frame.vote}`);
    for (const [at, term] of frame.entryTerms.entries()) addTo(this.#termsByIndex, frame.firstIndex + at, term);
  }
}

function addTo<Key>(sets: Map<Key, Set<number>>, key: Key, value: number): void {
  sets.set(key, (sets.get(key) ?? new Set<number>()).add(value));
}
