import { cpuTimeMs } from '../broker/process-usage.ts';
import { Latencies } from '../statistics.ts';
import type { Topic } from './replicated-system.ts';

/** Sends one record, and resolves with its latency in milliseconds. */
type Call = (caller: number) => Promise<number>;

interface Sample {
  readonly count: number;
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** CPU time of all the system's servers per record, in microseconds. */
  readonly cpuUs: number;
}

/** Times a record until it is acknowledged. */
export function timeAcknowledgement(topic: Topic, recordBytes: number): Call {
  const value = Buffer.alloc(recordBytes, 'x');
  return async (caller) => {
    const startMs = performance.now();
    await topic.send(value, caller);
    return performance.now() - startMs;
  };
}

/** Runs concurrent loops that each await one call after the other. */
export async function runCallers(
  call: Call,
  callers: number,
  pids: readonly number[],
  durationMs: number,
): Promise<Sample> {
  const cpuMs = (): number => pids.reduce((sum, pid) => sum + cpuTimeMs(pid), 0);
  const latencies = new Latencies();
  let count = 0;
  const cpuBeforeMs = cpuMs();
  const startMs = performance.now();
  const loop = async (_: unknown, caller: number): Promise<void> => {
    do {
      latencies.add(await call(caller));
      count++;
    } while (performance.now() - startMs < durationMs);
  };
  await Promise.all(Array.from({ length: callers }, loop));
  const perSecond = (count * 1000) / (performance.now() - startMs);
  const cpuUs = ((cpuMs() - cpuBeforeMs) * 1000) / count;
  const { p50Ms, p99Ms } = latencies.summary();
  return { count, perSecond, p50Ms, p99Ms, cpuUs };
}
