import type { PartitionSettings } from '@streambus/replication';
import { type Clock, createTurns, delay, type Logger, reportIfProgrammingError } from '@streambus/runtime';
import type { HostedReplica } from './hosted-replica.ts';

export interface UnsyncedGateDependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Must have succeeded once before unsynced records are acknowledged. */
  readonly beforeUnsynced?: () => Promise<void>;
}

const retryAfterMs = 5000;

/** Keeps replicas from acknowledging unsynced records until the next start could notice that these were lost. */
export class UnsyncedGate {
  readonly #dependencies: UnsyncedGateDependencies;
  readonly #stopping = new AbortController();
  /** Open replicas that sync every write meanwhile. */
  readonly #waiting = new Set<HostedReplica>();
  #isOpen: boolean;

  constructor(dependencies: UnsyncedGateDependencies) {
    this.#dependencies = dependencies;
    this.#isOpen = dependencies.beforeUnsynced === undefined;
  }

  /** Await it before a replica is opened with these settings. */
  async pass(settings: PartitionSettings): Promise<void> {
    if (!this.#isOpen && isUnsynced(settings)) await this.#open();
  }

  /** Gives a replica its current settings if it is open. */
  configure(replica: HostedReplica): void {
    const { state, settings } = replica;
    if (state.kind !== 'open') return;
    const mustWait = !this.#isOpen && isUnsynced(settings);
    state.partition.configure(mustWait ? { ...settings, log: { ...settings.log, sync: { kind: 'acked' } } } : settings);
    if (!mustWait) return;
    const isFirst = this.#waiting.size === 0;
    this.#waiting.add(replica);
    if (isFirst) void this.#releaseWaiting();
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #open(): Promise<void> {
    await this.#dependencies.beforeUnsynced?.();
    this.#isOpen = true;
  }

  async #releaseWaiting(): Promise<void> {
    const { clock, logger } = this.#dependencies;
    const { signal } = this.#stopping;
    for (let attempt = 1; !this.#isOpen && !signal.aborted; attempt++) {
      try {
        await this.#open();
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        const message = 'cannot record that a topic is written without flushing: its records are flushed meanwhile';
        if (attempt === 1) logger.warn({ err: thrown }, message);
        await delay(clock, retryAfterMs, signal).catch(() => {});
      }
    }
    const turns = createTurns(clock);
    for (const replica of this.#waiting) {
      if (turns.isOver()) await turns.next();
      if (!signal.aborted) this.configure(replica);
    }
    this.#waiting.clear();
  }
}

/** Whether the flush policy acknowledges records before they are synced. */
function isUnsynced({ log }: PartitionSettings): boolean {
  return log.sync !== undefined && log.sync.kind !== 'acked';
}
