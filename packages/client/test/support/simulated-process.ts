import type { Clock, Connection, Network, Random } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { type Cluster, createCluster } from '../../src/index.ts';

/** A program with a client, which can be frozen, cut off, or get its responses late. */
export class SimulatedProcess {
  readonly logger = createRecordingLogger();
  readonly clock: Clock;
  readonly cluster: Cluster;
  /** How late each response arrives. */
  latencyMs = 0;
  readonly #random: Random;
  readonly #connections = new Set<Connection>();
  /** What waits for the process to run again. Undefined while it runs. */
  #frozen: (() => void)[][] | undefined;
  #isCutOff = false;

  constructor(clock: Clock, random: Random, network: Network, addresses: readonly string[]) {
    this.#random = random;
    this.clock = {
      monotonicMs: () => clock.monotonicMs(),
      wallTimeMs: () => clock.wallTimeMs(),
      nextTurn: (callback) => clock.nextTurn(() => this.#run(0, callback)),
      setTimer: (delayMs, callback) => {
        let isCancelled = false;
        const timer = clock.setTimer(delayMs, () => this.#run(1, () => isCancelled || callback()));
        return {
          cancel() {
            isCancelled = true;
            timer.cancel();
          },
        };
      },
    };
    const dial = async (...[address, timeoutMs]: Parameters<Parameters<typeof createCluster>[2]['dial']>) =>
      this.#wrap(clock, await network.connect(this.#isCutOff ? { ...address, port: 1 } : address, { timeoutMs }));
    this.cluster = createCluster(
      addresses,
      { timeoutMs: Infinity },
      { clock: this.clock, random, logger: this.logger, dial },
    );
  }

  /** @returns a function that ends it */
  freeze(): () => void {
    const queues: (() => void)[][] = [[], [], []];
    this.#frozen = queues;
    return () => {
      this.#frozen = undefined;
      // Turns, timers and sockets continue in any order.
      while (queues.length > 0)
        for (const callback of queues.splice(this.#random.below(queues.length), 1).flat()) callback();
    };
  }

  /** Open connections become silent, and new ones are refused. @returns a function that ends it */
  cutOff(): () => void {
    this.#isCutOff = true;
    return () => {
      this.#isCutOff = false;
      for (const connection of this.#connections) connection.destroy();
    };
  }

  #run(queue: number, callback: () => unknown): void {
    if (this.#frozen === undefined) callback();
    else this.#frozen[queue]?.push(callback);
  }

  #wrap(clock: Clock, connection: Connection): Connection {
    this.#connections.add(connection);
    const arrived: (() => void)[] = [];
    const deliver = (callback: () => void): void => {
      arrived.push(callback);
      clock.setTimer(this.latencyMs, () => this.#run(2, arrived.shift() as () => void));
    };
    return {
      localAddress: connection.localAddress,
      remoteAddress: connection.remoteAddress,
      queuedBytes: 0,
      start: ({ onData, onClose }) =>
        connection.start({
          onData: (chunk) => void (this.#isCutOff || deliver(onData.bind(undefined, Uint8Array.from(chunk)))),
          onClose: (error) => deliver(() => onClose(error)),
        }),
      write: (chunks, onSent) => this.#isCutOff || connection.write(chunks, onSent),
      pause: () => connection.pause(),
      resume: () => connection.resume(),
      end: () => connection.end(),
      destroy: () => connection.destroy(),
    };
  }
}
