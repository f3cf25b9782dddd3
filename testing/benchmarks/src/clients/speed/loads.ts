import { setTimeout as wait } from 'node:timers/promises';
import type { DrivenClient } from '../driven-client.ts';

export interface Window {
  readonly records: number;
  readonly elapsedMs: number;
  /** The CPU time of the client's process. */
  readonly processorMs: number;
}

/** Records that have no response at a time: 20,000, as with librdkafka. */
const perCall = 1000;
const callsUnderWay = 20;

export async function produce(
  client: DrivenClient,
  recordBytes: number,
  leadMs: number,
  durationMs: number,
): Promise<Window> {
  const values = Array.from({ length: perCall }, () => Buffer.alloc(recordBytes, 'x'));
  let records = 0;
  let isOver = false;
  const send = async (): Promise<void> => {
    while (!isOver) {
      await client.send(values);
      records += perCall;
    }
  };
  const sending = Promise.all(Array.from({ length: callsUnderWay }, send));
  await Promise.race([sending, wait(leadMs)]);
  const end = beginWindow(() => records);
  await Promise.race([sending, wait(durationMs)]);
  const figures = end();
  isOver = true;
  await sending;
  return figures;
}

/** Measures from the first record to the last one, so that neither joining the group nor prefetching before it counts. */
export async function readOnce(client: DrivenClient, records: number, limitMs: number): Promise<Window> {
  const result = Promise.withResolvers<Window>();
  let count = 0;
  let end = (): void => {};
  const stop = await client.read(() => {
    if (++count === 1) {
      const endWindow = beginWindow(() => count);
      end = () => result.resolve(endWindow());
      setTimeout(end, limitMs);
    } else if (count === records) end();
  }, result.reject);
  return await result.promise.finally(stop);
}

/** Counts until the returned function is called. */
function beginWindow(count: () => number): () => Window {
  const beganMs = performance.now();
  const before = count();
  const usage = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(usage);
    return {
      records: count() - before,
      elapsedMs: performance.now() - beganMs,
      processorMs: (user + system) / 1000,
    };
  };
}
