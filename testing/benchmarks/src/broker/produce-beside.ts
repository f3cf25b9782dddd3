import type { BrokerProcess } from '@streambus-testing/harness';
import type { LatencySummary } from '../statistics.ts';
import { produceFrame } from './kafka-call.ts';
import { runProduceLoad } from './produce-load.ts';

/** What a producer notices of something else that the broker does. */
export type ProducerLatency = Pick<LatencySummary, 'p50Ms' | 'p99Ms'>;

/** Sends records of 1 KiB to the topic `beside`. @param depth - requests under way; by default one after the other */
export async function produceBeside(broker: BrokerProcess, windowMs: number, depth = 1): Promise<ProducerLatency> {
  const shape = { name: 'beside', recordBytes: 1024, recordsPerBatch: 1, depth };
  const { p50Ms, p99Ms } = await runProduceLoad({
    port: broker.port,
    pid: broker.pid,
    connections: 1,
    depth,
    frames: [produceFrame('beside', shape)],
    warmUpMs: 500,
    windowMs,
  });
  return { p50Ms, p99Ms };
}
