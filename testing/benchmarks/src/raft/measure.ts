import { memoryUsage } from 'node:process';
import { decodeMessage, encodeMessage } from '@streambus/codec';
import {
  createMessage,
  EntryType,
  type LogIndex,
  logIndex,
  type Message,
  MessageType,
  nodeId,
  type Term,
  term,
} from '@streambus/raft';
import { createSeededRandom } from '@streambus/runtime/testing';
import { median } from '../statistics.ts';
import { BenchCluster, type Core } from './cluster.ts';

/** One size of cluster and batch. Times are CPU time of the whole process, collecting garbage included. */
export interface ClusterRow {
  readonly nodes: number;
  readonly batch: number;
  readonly entriesPerSecond: number;
  readonly nsPerStep: number;
  readonly allocatedBytesPerEntry: number;
}

/** One message, written and read. */
export interface CodecRow {
  readonly name: string;
  readonly encodeNs: number;
  readonly decodeNs: number;
}

const payload = new Uint8Array(128);

/** A cluster of one contender, which is measured in windows so that contenders can take turns. */
export class ClusterMeasurement {
  readonly #entriesPerSecond: number[] = [];
  readonly #nsPerStep: number[] = [];
  readonly #size: Pick<ClusterRow, 'nodes' | 'batch'>;
  readonly #cluster: BenchCluster;
  readonly #propose: () => void;

  constructor(core: Core, nodes: number, batch: number) {
    const cluster = new BenchCluster(core, nodes);
    const proposals = new Array<Uint8Array>(batch).fill(payload);
    this.#size = { nodes, batch };
    this.#cluster = cluster;
    this.#propose = () => cluster.propose(proposals);
  }

  warmUp(milliseconds: number): void {
    spend(milliseconds, this.#propose);
  }

  /** Returns the entries per second of this window. */
  measureWindow(milliseconds: number): number {
    const { applied, steps } = this.#cluster;
    const spentNs = spend(milliseconds, this.#propose);
    const entriesPerSecond = ((this.#cluster.applied - applied) / spentNs) * 1e9;
    this.#entriesPerSecond.push(entriesPerSecond);
    this.#nsPerStep.push(spentNs / (this.#cluster.steps - steps));
    return entriesPerSecond;
  }

  /** The medians of the windows. */
  finish(): ClusterRow {
    return {
      ...this.#size,
      entriesPerSecond: median(this.#entriesPerSecond),
      nsPerStep: median(this.#nsPerStep),
      allocatedBytesPerEntry: allocatedPerCall(this.#propose) / this.#size.batch,
    };
  }
}

/** The first start of a node on a long log with terms of equal length, and the terms that it reads from the storage. */
export function measureStart(core: Core, entries: number, terms: number): { ms: number; termReads: number } {
  let termReads = 0;
  const storage = new (class extends core.MemoryStorage {
    override term(index: LogIndex): Term {
      termReads += 1;
      return super.term(index);
    }
  })();
  storage.append(
    Array.from({ length: entries }, (_, at) => ({
      term: term(1 + Math.floor((at * terms) / entries)),
      index: logIndex(at + 1),
      type: EntryType.normal,
      data: payload,
    })),
  );
  const options = { id: nodeId(1), electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 };
  const random = createSeededRandom(1);
  const before = performance.now();
  kept.result = core.createRaft(options, { storage, random });
  return { ms: performance.now() - before, termReads };
}

export function measureCodec(name: string, message: Message, milliseconds: number): CodecRow {
  const bytes = encodeMessage(message);
  const perCall = (action: () => unknown): number => {
    let calls = 0;
    const counted = (): void => {
      for (let call = 0; call < 100; call += 1) kept.result = action();
      calls += 100;
    };
    spend(milliseconds / 2, counted);
    calls = 0;
    return spend(milliseconds, counted) / calls;
  };
  return { name, encodeNs: perCall(() => encodeMessage(message)), decodeNs: perCall(() => decodeMessage(bytes)) };
}

export function appendOf(count: number): Message {
  const entries = Array.from({ length: count }, (_, at) => ({
    term: term(3),
    index: logIndex(1001 + at),
    type: EntryType.normal,
    data: payload,
  }));
  const place = { logTerm: term(3), index: logIndex(1000), commit: logIndex(990) };
  return createMessage({ type: MessageType.append, from: nodeId(1), to: nodeId(2), term: term(3), ...place, entries });
}

export function heartbeat(): Message {
  const fields = { type: MessageType.heartbeat, from: nodeId(1), to: nodeId(2), term: term(3), commit: logIndex(990) };
  return createMessage(fields);
}

/** Keeps results alive, so that no call is left out. */
const kept: { result: unknown } = { result: undefined };

/** Repeats for that long on the processor; returns the nanoseconds it took. The clock is looked at ever less often. */
function spend(milliseconds: number, action: () => void): number {
  const before = process.cpuUsage();
  let calls = 1;
  for (let spentUs = 0; ; ) {
    for (let call = 0; call < calls; call += 1) action();
    const { user, system } = process.cpuUsage(before);
    if (user + system >= milliseconds * 1000) return (user + system) * 1000;
    if (user + system - spentUs < lookEveryUs) calls *= 2;
    spentUs = user + system;
  }
}

const lookEveryUs = 2000;

/** What the heap grows by between two collections. */
function allocatedPerCall(action: () => void): number {
  let allocated = 0;
  let calls = 0;
  for (let sample = 0; sample < 400; sample += 1) {
    const before = memoryUsage().heapUsed;
    for (let call = 0; call < 10; call += 1) action();
    const grown = memoryUsage().heapUsed - before;
    if (grown <= 0) continue;
    allocated += grown;
    calls += 10;
  }
  return allocated / calls;
}
