import { describeQueue, type QueueDescription } from '@streambus/client/admin';
import type { BrokerCalls } from './broker-calls.ts';

/** Waits until a queue has no waiting or active job. It also waits for the queue, which is created at first use. */
export async function drainQueue(calls: BrokerCalls, name: string, timeoutMs: number): Promise<void> {
  let last: QueueDescription | undefined;
  await calls.until(
    timeoutMs,
    async () => {
      last = await describeQueue(calls.transport, name);
      return last.counts.waiting + last.counts.active === 0 || undefined;
    },
    () => explain(name, last),
  );
}

function explain(name: string, queue: QueueDescription | undefined): string {
  if (queue === undefined) return `the queue ${name} does not exist or has no leader`;
  const { waiting, active } = queue.counts;
  const state = queue.isPaused ? 'is paused and ' : '';
  return `the queue ${name} ${state}still has ${waiting} waiting and ${active} active jobs`;
}
