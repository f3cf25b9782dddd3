import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Latencies } from '../statistics.ts';
import { connectTo } from './kafka-call.ts';
import { cpuTimeMs } from './process-usage.ts';

/** What is sent, and to whom. */
export interface ProduceLoadOptions {
  readonly port: number;
  /** The process that listens there. */
  readonly pid: number;
  readonly connections: number;
  readonly depth: number;
  /** Requests of equal size, each with its length in front. The connections take them in turn. */
  readonly frames: readonly Buffer[];
  readonly warmUpMs: number;
  readonly windowMs: number;
}

/** What came of it. */
export interface ProduceLoadResult {
  readonly requestsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** CPU time of the server for one request. */
  readonly processorUs: number;
  /** Every request that was sent, the window's and the others. */
  readonly requests: number;
  /** The last response of each connection, without its length. */
  readonly lastResponses: readonly Buffer[];
}

interface Window {
  isOpen: boolean;
  requests: number;
  readonly latencies: Latencies;
}

/** Returns the next requests, at most `depth`, without copying them. */
type TakeFrames = (count: number) => Buffer;

function cycleFrames({ frames, depth }: ProduceLoadOptions): TakeFrames {
  const cycles = 1 + Math.ceil(depth / frames.length);
  const bytes = Buffer.concat(Array.from({ length: cycles }, () => frames).flat());
  const frameBytes = bytes.length / (cycles * frames.length);
  let next = 0;
  return (count) => {
    const start = next * frameBytes;
    next = (next + count) % frames.length;
    return bytes.subarray(start, start + count * frameBytes);
  };
}

/** One connection that keeps `depth` requests under way. It counts responses by their bytes: all have the length of the first. */
class LoadConnection {
  readonly #socket: Socket;
  readonly #takeFrames: TakeFrames;
  readonly #window: Window;
  /** When each request under way was sent; a ring, since responses come in order. */
  readonly #sentMs: Float64Array;
  #oldest = 0;
  #underWay = 0;
  #responseBytes = 0;
  #partial: Buffer = Buffer.alloc(0);
  #isStopping = false;
  readonly #done = Promise.withResolvers<void>();
  responseCount = 0;
  lastResponse: Buffer = Buffer.alloc(0);

  constructor(socket: Socket, options: ProduceLoadOptions, takeFrames: TakeFrames, window: Window) {
    this.#socket = socket;
    this.#takeFrames = takeFrames;
    this.#sentMs = new Float64Array(options.depth);
    this.#window = window;
    socket.on('data', (chunk: Buffer) => this.#onData(chunk));
    socket.on('error', (error) => this.#done.reject(error));
    socket.on('close', () => this.#done.reject(new Error('the server closed the connection')));
  }

  start(): void {
    this.#send(this.#sentMs.length);
  }

  /** Sends no more; resolves when all responses have arrived. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    if (this.#underWay > 0) await this.#done.promise;
    this.#done.promise.catch(() => {});
    this.#socket.destroy();
  }

  #send(count: number): void {
    const now = performance.now();
    for (let index = 0; index < count; index++) {
      this.#sentMs[(this.#oldest + this.#underWay + index) % this.#sentMs.length] = now;
    }
    this.#underWay += count;
    this.#socket.write(this.#takeFrames(count));
  }

  #onData(chunk: Buffer): void {
    const bytes = this.#partial.length === 0 ? chunk : Buffer.concat([this.#partial, chunk]);
    if (this.#responseBytes === 0 && bytes.length >= 4) this.#responseBytes = 4 + bytes.readInt32BE(0);
    const count = this.#responseBytes === 0 ? 0 : Math.floor(bytes.length / this.#responseBytes);
    const taken = count * this.#responseBytes;
    this.#partial = bytes.subarray(taken);
    if (count === 0) return;
    this.lastResponse = bytes.subarray(taken - this.#responseBytes + 4, taken);
    this.#onResponses(count);
    if (!this.#isStopping) this.#send(count);
    else if (this.#underWay === 0) this.#done.resolve();
  }

  #onResponses(count: number): void {
    const window = this.#window;
    const now = performance.now();
    for (let index = 0; index < count; index++) {
      if (window.isOpen) window.latencies.add(now - (this.#sentMs[this.#oldest] ?? now));
      this.#oldest = (this.#oldest + 1) % this.#sentMs.length;
    }
    if (window.isOpen) window.requests += count;
    this.#underWay -= count;
    this.responseCount += count;
  }
}

/** Loads a server with requests that were encoded before, so that as little as possible of the machine goes to the client. */
export async function runProduceLoad(options: ProduceLoadOptions): Promise<ProduceLoadResult> {
  const window: Window = { isOpen: false, requests: 0, latencies: new Latencies() };
  const sockets = await Promise.all(Array.from({ length: options.connections }, () => connectTo(options.port)));
  const takeFrames = cycleFrames(options);
  const connections = sockets.map((socket) => new LoadConnection(socket, options, takeFrames, window));
  for (const connection of connections) connection.start();
  await sleep(options.warmUpMs);
  const openedMs = performance.now();
  const usedMs = cpuTimeMs(options.pid);
  window.isOpen = true;
  await sleep(options.windowMs);
  window.isOpen = false;
  const seconds = (performance.now() - openedMs) / 1000;
  const processorUs = ((cpuTimeMs(options.pid) - usedMs) * 1000) / window.requests;
  await Promise.all(connections.map((connection) => connection.stop()));
  return {
    requestsPerSecond: window.requests / seconds,
    ...window.latencies.summary(),
    processorUs,
    requests: connections.reduce((sum, { responseCount }) => sum + responseCount, 0),
    lastResponses: connections.map(({ lastResponse }) => lastResponse),
  };
}
