import { Backoff, delay, type SocketAddress, toError, untilAborted } from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import type { Partitions } from './record-taker.ts';
import { ShareError } from './share-error.ts';
import type { ShareLink } from './share-link.ts';
import { ShareSession, type ShareSessionOptions } from './share-session.ts';

export interface LeaderLinkOptions extends Omit<ShareSessionOptions, 'connection' | 'clock' | 'random'> {
  readonly address: SocketAddress;
  readonly link: ShareLink;
  /** Awaited before the first fetch on a connection. @throws ShareError if the leader must not get that fetch */
  confirm(connection: BrokerConnection, partitions: Partitions): Promise<void>;
  /** Called when the connection is closed and no partition needs a new one. */
  onIdle(): void;
  onFatal(error: Error): void;
}

/** The lease of a job outlasts its connection by only 5 seconds. */
const retryBounds = { minMs: 100, maxMs: 2000 };

/** Keeps a share session with the leader of some partitions, and opens another one when it ends. */
export class LeaderLink {
  session: ShareSession | undefined;
  readonly #options: LeaderLinkOptions;
  readonly #stop = new AbortController();
  readonly #backoff: Backoff;
  #partitions: Partitions = new Set();
  readonly #everAssigned = new Set<TopicPartition>();
  #running: Promise<void> | undefined;

  constructor(options: LeaderLinkOptions) {
    this.#options = options;
    this.#backoff = new Backoff(retryBounds, options.link.ports.random);
  }

  get isWorking(): boolean {
    return this.#partitions.size === 0 || this.session?.isWorking === true;
  }

  /** Holds a session until {@link end}, or until the connection closes and no partition is assigned. */
  start(): void {
    this.#running ??= this.#run().catch((thrown: unknown) => this.#options.onFatal(toError(thrown)));
  }

  /** Fetches from these partitions from now on. */
  assign(partitions: Partitions): void {
    this.#partitions = partitions;
    for (const partition of partitions) this.#everAssigned.add(partition);
    this.session?.assign(partitions);
  }

  /** Sends all acknowledgements, releases the other records, and closes the connection. */
  async end(): Promise<void> {
    this.#stop.abort();
    await this.session?.end();
    await this.#running;
  }

  /** @throws ShareError that is not retriable */
  async #run(): Promise<void> {
    const { link, taker } = this.#options;
    const { clock } = link.ports;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      if (this.#partitions.size === 0) {
        this.#options.onIdle();
        return;
      }
      const openedMs = clock.monotonicMs();
      try {
        await this.#hold();
      } catch (thrown) {
        if (!(thrown instanceof ShareError) || !thrown.retriable) throw thrown;
        if (!signal.aborted) taker.onFailure(thrown);
      }
      if (clock.monotonicMs() - openedMs > retryBounds.maxMs) this.#backoff.reset();
      await delay(clock, this.#backoff.next(), signal).catch(() => {});
    }
  }

  /** Holds one session until it ends. @throws ShareError */
  async #hold(): Promise<void> {
    const { address, link } = this.#options;
    const { signal } = this.#stop;
    // Closing the connection would cost the leases in any partition that the broker still leads.
    const isMoved = (leader: string): boolean =>
      [...this.#everAssigned].every((each) => link.view.isLedElsewhere(each, leader));
    const connection = await link.open(address, signal, isMoved);
    // A session without partitions could get some later, without a confirmation.
    const isWanted = !signal.aborted && this.#partitions.size > 0;
    try {
      if (isWanted) await untilAborted(this.#options.confirm(connection, this.#partitions), signal);
    } catch (thrown) {
      if (!signal.aborted) {
        connection.close();
        throw thrown;
      }
    }
    if (!isWanted || signal.aborted) {
      connection.close();
      return;
    }
    const { clock, random } = link.ports;
    const session = new ShareSession({ ...this.#options, connection, clock, random });
    this.session = session;
    session.assign(this.#partitions);
    await connection.closed;
    this.session = undefined;
    throw session.failure ?? new ShareError('SHARE_UNREACHABLE', `${connection.address} closed the connection`);
  }
}
