import { callSafely, DiskError, fallbackTo } from '@streambus/runtime';

/** See `LogResourcesDependencies`. */
export interface SpaceOwner {
  readonly makeRoom?: ((isReserved: boolean) => Promise<boolean>) | undefined;
  readonly reservedBytes?: (() => number) | undefined;
}

/**
 * Limits the bytes that all logs together hold back from their segments beyond the last block
 * (docs/internals/decisions/0100). They are acknowledged, so a full disk must not refuse them: the owner keeps that much
 * space in reserve.
 */
export class DelayBudget {
  readonly #owner: SpaceOwner;
  readonly #maxMemoryBytes: number;
  #usedBytes = 0;
  /** The holders that have not heard of a full disk yet. */
  readonly #holders = new Set<{ readonly writeNow: () => void }>();

  constructor(owner: SpaceOwner, maxMemoryBytes: number) {
    this.#owner = owner;
    this.#maxMemoryBytes = maxMemoryBytes;
  }

  /** Whether {@link take} would succeed. */
  allows(bytes: number): boolean {
    const { reservedBytes } = this.#owner;
    const usedBytes = this.#usedBytes + bytes;
    if (reservedBytes === undefined || usedBytes > this.#maxMemoryBytes) return false;
    return usedBytes <= (callSafely('reservedBytes', reservedBytes) ?? 0);
  }

  /**
   * @param writeNow - called at most once, when a write has found the disk full
   * @returns a function that gives the bytes back; may be called twice
   */
  take(bytes: number, writeNow: () => void): () => void {
    const holder = { writeNow, bytes };
    this.#usedBytes += bytes;
    this.#holders.add(holder);
    return () => {
      this.#usedBytes -= holder.bytes;
      holder.bytes = 0;
      this.#holders.delete(holder);
    };
  }

  /** Makes all holders write together, because another program may take whatever space is released and left over. */
  noteDiskFull(): void {
    const holders = [...this.#holders];
    this.#holders.clear();
    for (const { writeNow } of holders) writeNow();
  }

  /** Writes delayed bytes, and repeats that while the disk is full and the owner frees space. */
  async write(attempt: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        return await attempt();
      } catch (thrown) {
        if (!(thrown instanceof DiskError && thrown.code === 'DISK_FULL')) throw thrown;
        this.noteDiskFull();
        const { makeRoom } = this.#owner;
        if (!(await makeRoom?.(true).catch(fallbackTo(false)))) throw thrown;
      }
    }
  }
}
