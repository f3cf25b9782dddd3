import {
  callPeer,
  type DiskReport,
  diskRequestsFromLevel,
  exchangeDisks,
  type PeerHandler,
  type PeerRpc,
} from '@streambus/broker-api';
import { type Broker, highestLevelOf, type MetadataStore } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { type Clock, fallbackTo, withDeadline } from '@streambus/runtime';
import type { SpaceMonitor } from './space-monitor.ts';

const timeoutMs = 2000;
/** A broker with a full disk repeats its report every second. */
const forgetAfterMs = 5000;
/** Time for which a refused record makes the broker not ready, like a rejected write. */
const refusalCountsMs = 10_000;

export interface ClusterDisksDependencies {
  readonly monitor: SpaceMonitor;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
}

interface FullDisk {
  readonly report: DiskReport;
  readonly atMs: number;
  /** The broker's process. One that starts with enough space reports nothing, so a restart must end the report. */
  readonly incarnation: string | undefined;
}

/**
 * Knows which brokers have a full disk. A partition takes records only while all of its in-sync replicas have space,
 * because followers must store whatever their leader accepts. Brokers exchange reports directly, without a controller.
 */
export class ClusterDisks {
  readonly monitor: SpaceMonitor;
  readonly peerHandler: PeerHandler<typeof exchangeDisks>;
  readonly #dependencies: ClusterDisksDependencies;
  readonly #nodeId: number;
  /** The other brokers with a full disk. */
  readonly #full = new Map<number, FullDisk>();
  #isOwnFull = false;
  #refusedMs = Number.NEGATIVE_INFINITY;

  constructor(nodeId: number, dependencies: ClusterDisksDependencies) {
    const { monitor } = dependencies;
    this.#nodeId = nodeId;
    this.#dependencies = dependencies;
    this.monitor = monitor;
    monitor.onChange(() => {
      this.#isOwnFull = monitor.isFull;
    });
    this.peerHandler = {
      api: exchangeDisks,
      handle: async (from, { disks }) => {
        this.#note(from, disks[0]);
        await monitor.measure();
        return { disks: this.#own() };
      },
    };
  }

  /** Whether a disk in the cluster may be full. Every Produce request reads this, and nothing else while it is false. */
  get mayRefuse(): boolean {
    return this.#isOwnFull || this.#full.size > 0;
  }

  /** Whether records were refused just now because this broker's disk is full. */
  get isRefusing(): boolean {
    return this.monitor.isFull && this.#dependencies.clock.monotonicMs() - this.#refusedMs < refusalCountsMs;
  }

  /** Returns the full disk because of which a partition that this broker leads must refuse records. */
  admit({ registration }: Pick<Partition, 'registration'>): DiskReport | undefined {
    const nowMs = this.#dependencies.clock.monotonicMs();
    if (this.monitor.isFull) {
      this.#refusedMs = nowMs;
      return this.monitor.report();
    }
    for (const [brokerId, { report, atMs, incarnation }] of this.#full) {
      if (nowMs - atMs >= forgetAfterMs || incarnation !== this.#incarnationOf(brokerId)) this.#full.delete(brokerId);
      else if (registration?.isr.includes(brokerId) === true) return report;
    }
    return undefined;
  }

  /**
   * Returns this broker's disk if new topics must wait: the metadata lives on the reserve, which is for freeing space,
   * and no broker could store their records.
   */
  admitTopic(): DiskReport | undefined {
    const { monitor, store } = this.#dependencies;
    if (!monitor.isUsingReserve) return undefined;
    const hasSpace = ({ brokerId, status }: Broker): boolean =>
      brokerId !== this.#nodeId && status !== 'fenced' && !this.#full.has(brokerId);
    return [...store.state.brokers.values()].some(hasSpace) ? undefined : monitor.report();
  }

  /**
   * Sends this broker's report to all others.
   *
   * @returns the reports of all brokers, without those that do not respond, are too old, or cannot measure their disk
   */
  async exchange(): Promise<readonly DiskReport[]> {
    const { monitor, store, peers, clock } = this.#dependencies;
    await monitor.measure();
    const disks = this.#own();
    const ask = async (brokerId: number, signal: AbortSignal): Promise<readonly DiskReport[]> => {
      if (brokerId === this.#nodeId) return disks;
      if (highestLevelOf(store.state.brokers.get(brokerId)) < diskRequestsFromLevel) return [];
      const response = await callPeer(peers, brokerId, { api: exchangeDisks, version: 0 }, { disks }, signal);
      this.#note(brokerId, response.disks[0]);
      return response.disks;
    };
    const askAll = (signal: AbortSignal) =>
      Promise.all(Array.from(store.state.brokers.keys(), (id) => ask(id, signal).catch(fallbackTo([]))));
    const reports = await withDeadline(askAll, { clock, timeoutMs });
    return reports.flat().sort((one, other) => one.brokerId - other.brokerId);
  }

  #own(): readonly DiskReport[] {
    const report = this.monitor.report();
    return report === undefined ? [] : [report];
  }

  #note(brokerId: number, report: DiskReport | undefined): void {
    const atMs = this.#dependencies.clock.monotonicMs();
    if (report?.isFull === true) this.#full.set(brokerId, { report, atMs, incarnation: this.#incarnationOf(brokerId) });
    else this.#full.delete(brokerId);
  }

  #incarnationOf(brokerId: number): string | undefined {
    return this.#dependencies.store.state.brokers.get(brokerId)?.incarnation;
  }
}
