import { Latencies } from '../statistics.ts';

export const writeBytes = 256;
export const inFlightCounts = [1, 64, 1024] as const;

/** A closed loop: each of `inFlight` writers starts its next write when it has the response. */
export interface Load {
  readonly inFlight: number;
  readonly warmUpMs: number;
  readonly windowMs: number;
}

export interface Figures {
  readonly perSecond: number;
  readonly p99Ms: number;
}

/** A cluster of three, which is loaded at its leader. */
export interface Contender extends AsyncDisposable {
  readonly name: string;
  measure(load: Load): Promise<Figures>;
}

export async function runLoad(load: Load, write: (writer: number) => Promise<unknown>): Promise<Figures> {
  const latencies = new Latencies();
  const fromMs = performance.now() + load.warmUpMs;
  const untilMs = fromMs + load.windowMs;
  let writes = 0;
  const run = async (writer: number): Promise<void> => {
    for (let startMs = performance.now(); startMs < untilMs; ) {
      await write(writer);
      const endMs = performance.now();
      if (endMs >= fromMs && endMs < untilMs) {
        writes++;
        latencies.add(endMs - startMs);
      }
      startMs = endMs;
    }
  };
  await Promise.all(Array.from({ length: load.inFlight }, (_, writer) => run(writer)));
  return { perSecond: writes / (load.windowMs / 1000), p99Ms: latencies.summary().p99Ms };
}
