import {
  callPeer,
  describeProgress,
  diskRequestsFromLevel,
  type PeerHandler,
  type PeerRpc,
} from '@streambus/broker-api';
import type { ResponseOf } from '@streambus/kafka';
import { type Broker, highestLevelOf, type MetadataStore } from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import {
  alignedDelayMs,
  type Clock,
  delay,
  fallbackTo,
  type Logger,
  reportIfProgrammingError,
} from '@streambus/runtime';
import { transferMetadataLeadership } from './leadership-transfer.ts';

type Progress = ResponseOf<typeof describeProgress>;

const checksPerTimeout = 10;

export interface ProgressMonitorOptions {
  readonly nodeId: number;
  /** Time without progress after which a broker that lacks committed metadata is fenced. */
  readonly timeoutMs: number;
}

export interface ProgressMonitorDependencies {
  readonly node: Pick<RaftNode, 'status' | 'subscribe' | 'transferLeadership'>;
  readonly store: Pick<MetadataStore, 'state' | 'fenceBroker'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The furthest that a process of a broker has got. */
interface Watched extends Progress {
  readonly incarnation: string;
  /** Responses in a row that showed it behind, and no further. */
  readonly stalledChecks: number;
}

/** Tells the controller this broker's progress. */
export function progressHandler(node: Pick<RaftNode, 'status'>): PeerHandler<typeof describeProgress> {
  return { api: describeProgress, handle: async () => progressOf(node) };
}

/**
 * Fences brokers that respond but whose metadata does not advance, while this broker is the controller. Such a broker
 * would be given partitions that it never learns of. It rejoins when it has applied the entry that fenced it.
 *
 * Only responses count, not time. So a broker is never fenced for being busy, or for being of a version that cannot
 * respond. One that is gone is left to the session monitor. While the metadata does not change, nothing is sent.
 */
export class ProgressMonitor {
  readonly #options: ProgressMonitorOptions;
  readonly #dependencies: ProgressMonitorDependencies;
  readonly #watched = new Map<number, Watched>();
  /** Brokers with a check in progress. */
  readonly #checking = new Set<number>();
  /** Aborted when this broker is no longer the controller. */
  #leading = new AbortController();
  #unsubscribe: () => void = () => {};

  constructor(options: ProgressMonitorOptions, dependencies: ProgressMonitorDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
  }

  start(): void {
    const { node } = this.#dependencies;
    this.#unsubscribe = node.subscribe((event) => {
      if (event.type === 'role') this.#onRole(event.role === 'leader');
    });
    this.#onRole(node.status().role === 'leader');
  }

  stop(): void {
    this.#unsubscribe();
    this.#leading.abort();
  }

  #onRole(isLeader: boolean): void {
    this.#leading.abort();
    this.#leading = new AbortController();
    this.#watched.clear();
    if (isLeader) void this.#watch(this.#leading.signal);
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const { node, store, clock } = this.#dependencies;
    const intervalMs = Math.ceil(this.#options.timeoutMs / checksPerTimeout);
    for (let isIdle = false; ; isIdle = this.#checking.size === 0) {
      // The checks of a stalled broker measure the timeout, so they keep their interval.
      const delayMs = isIdle ? alignedDelayMs(clock, intervalMs) : intervalMs;
      await delay(clock, delayMs, signal).catch(() => {});
      if (signal.aborted) return;
      const { commit } = node.status();
      for (const broker of store.state.brokers.values()) {
        if (highestLevelOf(broker) < diskRequestsFromLevel) continue;
        const { brokerId, status, incarnation } = broker;
        if (status === 'fenced' || this.#watched.get(brokerId)?.incarnation !== incarnation)
          this.#watched.delete(brokerId);
        const isCurrent = (this.#watched.get(brokerId)?.appliedIndex ?? -1) >= commit;
        if (status === 'fenced' || isCurrent || this.#checking.has(brokerId)) continue;
        this.#checking.add(brokerId);
        void this.#check(broker, commit, signal).finally(() => this.#checking.delete(brokerId));
      }
    }
  }

  async #check(broker: Broker, commit: number, signal: AbortSignal): Promise<void> {
    const { node, peers } = this.#dependencies;
    const { brokerId, incarnation } = broker;
    const progress =
      brokerId === this.#options.nodeId
        ? progressOf(node)
        : await callPeer(peers, brokerId, { api: describeProgress, version: 0 }, {}, signal).catch(
            fallbackTo(undefined),
          );
    if (signal.aborted) return;
    const before = this.#watched.get(brokerId);
    if (progress === undefined) {
      // It is asked again when there is more metadata, and counts as up to date until then.
      this.#watched.set(brokerId, { ...nothing, appliedIndex: commit, incarnation, stalledChecks: 0 });
    } else if (before === undefined || hasAdvanced(before, progress)) {
      this.#watched.set(brokerId, { ...progress, incarnation, stalledChecks: 0 });
    } else {
      const stalledChecks = before.stalledChecks + 1;
      this.#watched.set(brokerId, { ...before, stalledChecks });
      if (stalledChecks >= checksPerTimeout) await this.#onStalled(broker, { ...progress, commit }, signal);
    }
  }

  async #onStalled(
    { brokerId, incarnation }: Broker,
    fields: Progress & { readonly commit: number },
    signal: AbortSignal,
  ): Promise<void> {
    const { store, logger } = this.#dependencies;
    if (brokerId === this.#options.nodeId) {
      logger.error(fields, 'the metadata of this broker does not advance: another broker must be the controller');
      await transferMetadataLeadership(this.#dependencies);
      return;
    }
    logger.warn(
      { broker: brokerId, incarnation, ...fields },
      'fencing a broker whose metadata does not advance; check its disk and its log',
    );
    try {
      await store.fenceBroker({ brokerId, incarnation }, { signal });
      // It may rejoin before the next check sees it fenced.
      this.#watched.delete(brokerId);
    } catch (err) {
      reportIfProgrammingError(err);
      if (!signal.aborted) logger.warn({ err, broker: brokerId, incarnation }, 'cannot fence a broker; retrying');
    }
  }
}

const nothing: Progress = { appliedIndex: 0, snapshotIndex: 0, snapshotBytes: 0 };

function progressOf(node: Pick<RaftNode, 'status'>): Progress {
  const { applied, transfers } = node.status();
  const transfer = transfers.find(({ direction }) => direction === 'receiving');
  return { appliedIndex: applied, snapshotIndex: transfer?.index ?? 0, snapshotBytes: transfer?.doneBytes ?? 0 };
}

/** A transfer that starts again and again, as to a full disk, is no progress. */
function hasAdvanced(before: Progress, { appliedIndex, snapshotIndex, snapshotBytes }: Progress): boolean {
  if (appliedIndex !== before.appliedIndex) return true;
  return snapshotIndex === before.snapshotIndex ? snapshotBytes > before.snapshotBytes : snapshotBytes > 0;
}
