import { Session } from 'node:inspector';
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { type CpuProfile, explainTurn, type LongTurn } from './explain-turn.ts';

/**
 * Finds long turns of a Node process's event loop. Start any program with it: `node --import .../trace-turns.ts PROGRAM`.
 * At SIGUSR2 and at its end the process writes the turns since the last time to stderr, as a line `long turns: JSON`.
 *
 * A turn is one round of the event loop: pending I/O, timers and immediates all wait for its end. Its length is CPU
 * time, so that other work of the machine does not count.
 */
const longTurnMs = Number(process.env['LONG_TURN_MS'] ?? 10);
/** The profiler takes time itself, in collections of the heap above all. Without it, only collections are named. */
const isProfiled = process.env['LONG_TURN_CAUSES'] !== 'gc';
const keptTurns = 5;
const samplingIntervalUs = 500;

interface Turn {
  readonly startedUs: number;
  readonly endedUs: number;
  readonly processorMs: number;
}

/** A collection of V8's heap. Its time is elapsed time, unlike that of a turn. */
interface Collection {
  readonly startedUs: number;
  readonly ms: number;
  readonly kind: number;
}

type GcEntry = PerformanceEntry & { readonly detail: { readonly kind: number } };

const session = new Session();
session.connect();
if (isProfiled) {
  session.post('Profiler.enable');
  session.post('Profiler.setSamplingInterval', { interval: samplingIntervalUs });
  session.post('Profiler.start');
}

/** Microseconds of the profile's clock at the origin of performance entries. */
const originUs = Number(process.hrtime.bigint() / 1000n) - performance.now() * 1000;
const collectionNames: Readonly<Record<number, string>> = {
  [constants.NODE_PERFORMANCE_GC_MINOR]: 'young',
  [constants.NODE_PERFORMANCE_GC_MAJOR]: 'full',
  [constants.NODE_PERFORMANCE_GC_INCREMENTAL]: 'incremental',
};
const collections = new PerformanceObserver((list) => noteCollections(list.getEntries()));
collections.observe({ entryTypes: ['gc'] });

let collected: Collection[] = [];
let turns: Turn[] = [];
let count = 0;
let last = look();
// The timer is due in each round that takes longer than a millisecond, and runs once in it.
setInterval(() => {
  const now = look();
  const processorMs = now.processorMs - last.processorMs;
  if (processorMs > longTurnMs) {
    count++;
    turns.push({ startedUs: last.atUs, endedUs: now.atUs, processorMs });
    if (turns.length > 2 * keptTurns) turns = longestOf(turns);
  }
  last = now;
}, 1).unref();

process.on('SIGUSR2', report);
process.once('exit', report);

function look(): { readonly atUs: number; readonly processorMs: number } {
  const { user, system } = process.threadCpuUsage();
  return { atUs: Number(process.hrtime.bigint() / 1000n), processorMs: (user + system) / 1000 };
}

function longestOf(all: readonly Turn[]): Turn[] {
  return all.toSorted((one, other) => other.processorMs - one.processorMs).slice(0, keptTurns);
}

function noteCollections(entries: readonly PerformanceEntry[]): void {
  for (const { startTime, duration: ms, detail } of entries as readonly GcEntry[])
    collected.push({ startedUs: originUs + startTime * 1000, ms, kind: detail.kind });
}

function collectionsIn(turn: Turn): string[] {
  const found = collected.filter(({ startedUs }) => startedUs >= turn.startedUs && startedUs < turn.endedUs);
  return Array.from(
    Map.groupBy(found, ({ kind }) => kind),
    ([kind, ofKind]) => {
      const ms = ofKind.reduce((sum, collection) => sum + collection.ms, 0);
      return `${ms.toFixed(1)} ms: ${ofKind.length} ${collectionNames[kind] ?? 'other'} collections`;
    },
  );
}

function report(): void {
  noteCollections(collections.takeRecords());
  if (isProfiled) session.post('Profiler.stop', (_error, { profile }) => print(profile as CpuProfile));
  else print(undefined);
  if (isProfiled) session.post('Profiler.start');
  collected = [];
  turns = [];
  count = 0;
  last = look();
}

function print(profile: CpuProfile | undefined): void {
  const longest = longestOf(turns).map((turn): LongTurn => {
    const functions = profile === undefined ? [] : explainTurn(profile, turn.startedUs, turn.endedUs);
    return { ms: Math.round(turn.processorMs), causes: [...collectionsIn(turn), ...functions] };
  });
  process.stderr.write(`long turns: ${JSON.stringify({ count, longest })}\n`);
}
