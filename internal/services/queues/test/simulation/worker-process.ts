import { type ClientPorts, type Cluster, createCluster, ShareConsumer } from '@streambus/client';
import { createFrameCutter } from '@streambus/kafka';
import { type Clock, type Connection, fallbackTo, NetworkError, silentLogger } from '@streambus/runtime';
import type { World } from '../world.ts';
import type { Brokers } from './brokers.ts';

export const ways = ['queue.work', 'work', 'ShareConsumer'] as const;
export type Way = (typeof ways)[number];

/** @param context - reading its `signal` tells the client that the handler may stop early */
export type Handle = (
  offset: number,
  context: { readonly signal: AbortSignal; readonly attempt?: number },
) => Promise<void>;

/** A process with a worker of the real client. It can be frozen, cut off, slowed down and killed. */
export class WorkerProcess {
  readonly name: string;
  readonly clock: Clock;
  readonly errors: unknown[] = [];
  /** How late each response arrives. */
  latencyMs = 1;
  isCutOff = false;
  /** Whether the brokers see its connections come from another port than their own. */
  isBehindProxy = false;
  maxCrashes: number | undefined;
  readonly #world: World;
  readonly #brokers: Brokers;
  readonly #connections: AbortController[] = [];
  /** What waits for the process to run again: turns, timers and sockets. Undefined while it runs. */
  #frozen: (() => void)[][] | undefined;

  constructor(name: string, world: World, brokers: Brokers) {
    this.name = name;
    this.#world = world;
    this.#brokers = brokers;
    const { clock } = world;
    this.clock = {
      monotonicMs: () => clock.monotonicMs(),
      wallTimeMs: () => clock.wallTimeMs(),
      nextTurn: (callback) => clock.nextTurn(() => this.#run(0, callback)),
      setTimer: (delayMs, callback) => {
        let due: (() => void) | undefined = callback;
        const timer = clock.setTimer(delayMs, () => this.#run(1, () => due?.()));
        const cancel = (): void => {
          due = undefined;
          timer.cancel();
        };
        return { cancel };
      },
    };
  }

  get isFrozen(): boolean {
    return this.#frozen !== undefined;
  }

  /** @returns a function that closes the worker gracefully */
  work(way: Way, concurrency: number, handle: Handle): () => Promise<void> {
    const ports = this.#ports();
    const { addresses } = this.#brokers;
    const { maxCrashes } = this;
    const onError = (error: unknown): number => this.errors.push(error);
    // With the longer one, a connection outlasts the leases of a frozen worker.
    const requestTimeoutMs = this.#world.random.below(2) === 0 ? 30_000 : 180_000;
    if (way === 'ShareConsumer') {
      const consumer = new ShareConsumer(
        { brokers: addresses, groupId: 'workers', topics: ['jobs'], requestTimeoutMs, maxCrashes, onError },
        ports,
      );
      void consumer.run((record) => handle(record.offset, record as never), { concurrency });
      return () => consumer.stop();
    }
    const cluster = createCluster(addresses, { requestTimeoutMs }, ports);
    const group = { group: 'workers', from: 'end', uncommitted: true, maxCrashes } as const;
    const worker =
      way === 'work'
        ? cluster.work(
            'jobs',
            { ...group, concurrency, onError: (error, record) => onError(`offset ${record.offset}: ${error}`) },
            ({ offset }, context) => handle(offset, context),
          )
        : cluster
            .queue<number>('jobs')
            .work({ concurrency, maxCrashes, onError }, ({ data }, context) => handle(data, context));
    worker.done.catch(fallbackTo(undefined));
    return () => cluster.close();
  }

  /** A client in this process. */
  connect(): Cluster {
    return createCluster(this.#brokers.addresses, {}, this.#ports());
  }

  freeze(): void {
    this.#frozen = [[], [], []];
  }

  /** The three queues continue in any order. */
  thaw(): void {
    const queues = this.#frozen ?? [];
    this.#frozen = undefined;
    while (queues.length > 0) for (const run of queues.splice(this.#world.random.below(queues.length), 1).flat()) run();
  }

  kill(): void {
    this.freeze();
    this.isCutOff = true;
    this.resetConnections();
  }

  resetConnections(): void {
    for (const closed of this.#connections.splice(0)) closed.abort();
  }

  #ports(): ClientPorts {
    const dial: ClientPorts['dial'] = async ({ port }) => this.#connect(port);
    return { clock: this.clock, random: this.#world.random, logger: silentLogger, dial };
  }

  #run(queue: number, callback: () => void): void {
    if (this.#frozen === undefined) callback();
    else this.#frozen[queue]?.push(callback);
  }

  #connect(port: number): Connection {
    const closed = new AbortController();
    let events: Parameters<Connection['start']>[0] | undefined;
    const arrived: (() => void)[] = [];
    const deliver = (callback: () => void): void => {
      arrived.push(callback);
      this.#world.clock.setTimer(this.latencyMs, () => this.#run(2, arrived.shift() as () => void));
    };
    const respond = (chunks: readonly Uint8Array[]): void => {
      const bytes = Buffer.concat(chunks);
      if (!this.isCutOff && !closed.signal.aborted) deliver(() => events?.onData(bytes));
    };
    const peer = { name: this.name, port: this.isBehindProxy ? port + 1000 : port, closed, respond };
    const request = this.isCutOff ? undefined : this.#brokers.accept(port, peer);
    if (request === undefined) throw new NetworkError('NETWORK_REFUSED', `nothing listens on port ${port}`);
    this.#connections.push(closed);
    const end = (): void => {
      const last = events;
      events = undefined;
      last?.onClose(undefined);
    };
    closed.signal.addEventListener('abort', () => deliver(end));
    // A broker does not learn that a process which is cut off has closed a connection.
    const destroy = (): void => {
      this.clock.nextTurn(end);
      if (!this.isCutOff) closed.abort();
    };
    const cutter = createFrameCutter({ copies: true });
    const address = { host: '127.0.0.1', port };
    return {
      localAddress: address,
      remoteAddress: address,
      queuedBytes: 0,
      pause() {},
      resume() {},
      end: destroy,
      destroy,
      start: (given) => {
        events = given;
      },
      write: (chunks, onSent) => {
        if (!this.isCutOff) for (const frame of cutter.push(Buffer.concat(chunks as Uint8Array[]))) request(frame);
        onSent?.();
        return true;
      },
    };
  }
}
