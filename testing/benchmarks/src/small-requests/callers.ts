import { cpuTimeMs } from '../broker/process-usage.ts';
import { Latencies } from '../statistics.ts';
import type { Topic } from './replicated-system.ts';
import type { Sample } from './sample.ts';

/** Sends one record, and resolves with its latency in milliseconds. */
type Call = () => Promise<number>;

const deliveryTimeoutMs = 60_000;

/** Times a record until it is acknowledged. */
export function timeAcknowledgement(topic: Topic, recordBytes: number): Call {
  const value = Buffer.alloc(recordBytes, 'x');
  return async () => {
    const startMs = performance.now();
    await topic.send(value);
    return performance.now() - startMs;
  };
}

/** Times a record until a consumer's handler has it. The call also awaits the acknowledgement, and is for one caller. */
export async function timeDelivery(topic: Topic, recordBytes: number): Promise<Call> {
  let sequence = 0;
  let delivery: PromiseWithResolvers<number> | undefined;
  await topic.consume(
    (value) => {
      // A redelivered record must not end the wait for a later one.
      if (new DataView(value.buffer, value.byteOffset).getUint32(0) === sequence) delivery?.resolve(performance.now());
    },
    (error) => delivery?.reject(error),
  );
  return async () => {
    const value = Buffer.alloc(recordBytes, 'x');
    value.writeUInt32BE(++sequence);
    delivery = Promise.withResolvers();
    const { promise, reject } = delivery;
    using _timer = setTimeout(
      () => reject(new Error(`no record reached the handler within ${deliveryTimeoutMs} ms`)),
      deliveryTimeoutMs,
    );
    const startMs = performance.now();
    const [handledMs] = await Promise.all([promise, topic.send(value)]);
    return handledMs - startMs;
  };
}

/** Runs concurrent loops that each await one call after the other. */
export async function runCallers(
  call: Call,
  callers: number,
  pids: readonly number[],
  durationMs: number,
): Promise<Omit<Sample, 'system' | 'partitions'>> {
  const cpuMs = (): number => pids.reduce((sum, pid) => sum + cpuTimeMs(pid), 0);
  const latencies = new Latencies();
  let count = 0;
  const cpuBeforeMs = cpuMs();
  const startMs = performance.now();
  const loop = async (): Promise<void> => {
    do {
      latencies.add(await call());
      count++;
    } while (performance.now() - startMs < durationMs);
  };
  await Promise.all(Array.from({ length: callers }, loop));
  const perSecond = (count * 1000) / (performance.now() - startMs);
  const cpuUs = ((cpuMs() - cpuBeforeMs) * 1000) / count;
  const { p50Ms, p99Ms } = latencies.summary();
  return { perSecond, p50Ms, p99Ms, cpuUs };
}
