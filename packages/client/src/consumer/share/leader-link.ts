import type { Compression } from '@streambus/kafka';
import { Backoff, delay, type SocketAddress, toError, untilAborted } from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import type { SharedPartition } from './delivery.ts';
import type { RecordTaker } from './record-taker.ts';
import { ShareError } from './share-error.ts';
import type { ShareLink } from './share-link.ts';
import { ShareSession } from './share-session.ts';

export interface LeaderLinkOptions {
  readonly groupId: string;
  readonly memberId: string;
  readonly maxAttempts: number | undefined;
  readonly address: SocketAddress;
  readonly link: ShareLink;
  readonly compression: Compression;
  readonly checkCrcs: boolean | undefined;
  readonly taker: RecordTaker;
  /** Awaited before the first fetch on a connection. @throws ShareError if the leader must not get that fetch */
  confirm(connection: BrokerConnection, partitions: ReadonlySet<SharedPartition>): Promise<void>;
  /** Called when the connection is closed and no partition needs a new one. */
  onIdle(): void;
  onFatal(error: Error): void;
}

const retryBounds = { minMs: 100, maxMs: 5000 };

/** Keeps a share session with the leader of some partitions, and opens another one when it ends. */
export class LeaderLink {
  readonly #options: LeaderLinkOptions;
  readonly #stop = new AbortController();
  readonly #backoff: Backoff;
  #partitions: ReadonlySet<SharedPartition> = new Set();
  #session: ShareSession | undefined;
  #running: Promise<void> | undefined;

  constructor(options: LeaderLinkOptions) {
    this.#options = options;
    this.#backoff = new Backoff(retryBounds, options.link.ports.random);
  }

  get isConnected(): boolean {
    return this.#session?.isOpening === false;
  }

  /** Holds a session until {@link end}, or until the connection closes and no partition is assigned. */
  start(): void {
    this.#running ??= this.#run().catch((thrown: unknown) => this.#options.onFatal(toError(thrown)));
  }

  /** Fetches from these partitions from now on. */
  assign(partitions: ReadonlySet<SharedPartition>): void {
    this.#partitions = partitions;
    this.#session?.assign(partitions);
  }

  /** See {@link ShareSession.allowsPrefetch}. */
  allowsPrefetch(isForced: boolean): boolean {
    return this.#session?.allowsPrefetch(isForced) ?? true;
  }

  /** Asks for records if some are wanted. */
  poke(): void {
    this.#session?.poke();
  }

  /** Like {@link poke}, but reserves the records before it returns. */
  fetch(): void {
    this.#session?.fetch();
  }

  /** See {@link ShareSession.hurry}. */
  hurry(): void {
    this.#session?.hurry();
  }

  /** Sends all acknowledgements, releases the other records, and closes the connection. */
  async end(): Promise<void> {
    this.#stop.abort();
    await this.#session?.end();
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
    const connection = await link.open(address, signal);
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
    this.#session = session;
    session.assign(this.#partitions);
    await connection.closed;
    this.#session = undefined;
    throw session.failure ?? new ShareError('SHARE_UNREACHABLE', `${connection.address} closed the connection`);
  }
}
