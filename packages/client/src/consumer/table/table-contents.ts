/** The last record of a key in one partition. */
export interface Version {
  readonly key: unknown;
  /** The key's bytes, unless `key` can be sent as it is. */
  readonly encodedKey: Uint8Array | undefined;
  /** `unknown`: the value is invalid, or may have been replaced by a record that was deleted before it was read. */
  readonly type: 'value' | 'tombstone' | 'unknown';
  readonly value: unknown;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  /** The record was committed between these times of the reader's monotonic clock. */
  readonly afterMs: number;
  readonly beforeMs: number;
}

/** Receives the cases in which a table that is opened later would differ from this one. */
export interface DivergenceListener {
  /** `latest` was written after `other`, but has an older timestamp. */
  onMisordered(latest: Version, other: Version): void;
  /** Compaction will remove the tombstone, and keep the value in another partition. */
  onPartlyDeleted(tombstone: Version, value: Version): void;
}

/**
 * Decides which record of each key is the latest, without I/O. Adding partitions moves keys, and partitions are read in
 * no particular order.
 *
 * 1. Within a partition, the higher offset wins.
 * 2. Between partitions, a record wins if the reader has seen that it was committed later.
 * 3. Otherwise the higher timestamp wins. At a tie, the key's current partition wins, and then the higher one.
 *
 * The result does not depend on the order in which the partitions are added.
 */
export class TableContents {
  /** The keys that have a value, by id. */
  readonly values: Map<unknown, Version> = new Map();
  /** The versions that are not in `values`, by id. For a deleted key, the latest one is the first. */
  readonly #hidden = new Map<unknown, readonly Version[]>();
  /** The deleted keys that {@link forgetDeleted} has not seen yet, each with the time of its last change. */
  readonly #deleted = new Map<unknown, number>();
  readonly #listener: DivergenceListener;

  constructor(listener: DivergenceListener) {
    this.#listener = listener;
  }

  versionsOf(id: unknown): readonly Version[] {
    const [shown, hidden = []] = [this.values.get(id), this.#hidden.get(id)];
    return shown === undefined ? hidden : [shown, ...hidden];
  }

  /** @param currentPartition - returns the partition to which producers now send the key */
  add(id: unknown, version: Version, currentPartition: () => number): void {
    const others = this.versionsOf(id).filter(({ partition }) => partition !== version.partition);
    const latest = others.length === 0 ? version : this.#choose([version, ...others], currentPartition());
    const older = latest === version ? others : [version, ...others.filter((other) => other !== latest)];
    this.#store(id, latest, older, version.beforeMs);
  }

  /** Makes the values of some records unknown. They still hide the older values of their keys. */
  invalidate(isAffected: (version: Version) => boolean): void {
    for (const [id, version] of this.values)
      if (isAffected(version))
        this.#store(
          id,
          { ...version, type: 'unknown', value: undefined },
          this.#hidden.get(id) ?? [],
          version.beforeMs,
        );
  }

  /** Frees deleted keys, once all partitions have been read up to a time and no older value can arrive any more. */
  forgetDeleted(completeAtMs: number): void {
    for (const [id, changedAtMs] of this.#deleted) {
      if (changedAtMs >= completeAtMs) continue;
      this.#deleted.delete(id);
      const [latest, ...older] = this.versionsOf(id);
      const value = older.find(({ type }) => type === 'value');
      if (value === undefined) this.#hidden.delete(id);
      else if (latest?.type === 'tombstone') this.#listener.onPartlyDeleted(latest, value);
    }
  }

  #choose(versions: readonly Version[], currentPartition: number): Version {
    const rank = ({ partition }: Version): number =>
      partition === currentPartition ? Number.MAX_SAFE_INTEGER : partition;
    const sorted = versions.toSorted((one, other) => other.timestamp - one.timestamp || rank(other) - rank(one));
    const first = sorted[0] as Version;
    const latest = sorted.find(({ beforeMs }) => !versions.some(({ afterMs }) => afterMs > beforeMs)) ?? first;
    if (latest !== first && (latest.type === 'value' || first.type === 'value'))
      this.#listener.onMisordered(latest, first);
    return latest;
  }

  #store(id: unknown, latest: Version, older: readonly Version[], changedAtMs: number): void {
    if (latest.type === 'value') {
      this.values.set(id, latest);
      this.#deleted.delete(id);
      if (older.length === 0) this.#hidden.delete(id);
      else this.#hidden.set(id, older);
    } else {
      this.values.delete(id);
      this.#deleted.set(id, Math.max(changedAtMs, latest.beforeMs));
      this.#hidden.set(id, [latest, ...older]);
    }
  }
}
