import { setTimeout as sleep } from 'node:timers/promises';
import { cpuTimeMs } from '../broker/process-usage.ts';
import { median } from '../statistics.ts';
import type { StreamBus } from './streambus.ts';

/** The longest wait of an idle worker's fetch, and a multiple of the intervals of its other requests. */
const windowMs = 15_000;
const maxProbes = 20;

export interface IdleWorkerFigures {
  /** Of one core. */
  readonly clientPercent: number;
  readonly brokerPercent: number;
  /** The median time from `add` to the handler for the first job of a queue afterwards. */
  readonly startMs: number;
}

/** Spreads the workers of one client over empty queues, and measures the CPU time that they cost. */
export async function measureIdleWorkers(
  { connect, pid = 0 }: Pick<StreamBus, 'connect' | 'pid'>,
  plan: { readonly workers: number; readonly queues: number; readonly settleSeconds: number },
): Promise<IdleWorkerFigures> {
  await using cluster = connect();
  const queueOf = (index: number) => cluster.queue(`unused-${index % plan.queues}`);
  let started = Promise.withResolvers<number>();
  const handler = (): void => started.resolve(performance.now());
  await Promise.all(Array.from({ length: plan.workers }, (_, index) => queueOf(index).work(handler).ready));
  await sleep(plan.settleSeconds * 1000);
  const before = { ms: performance.now(), brokerMs: cpuTimeMs(pid), client: process.cpuUsage() };
  await sleep(windowMs);
  const { user, system } = process.cpuUsage(before.client);
  const percentOf = (cpuMs: number): number => (100 * cpuMs) / (performance.now() - before.ms);
  const shares = {
    clientPercent: percentOf((user + system) / 1000),
    brokerPercent: percentOf(cpuTimeMs(pid) - before.brokerMs),
  };
  const delays: number[] = [];
  for (let index = 0; index < Math.min(plan.queues, maxProbes); index++) {
    started = Promise.withResolvers();
    const addedMs = performance.now();
    await queueOf(index).add(index);
    delays.push((await started.promise) - addedMs);
  }
  return { ...shares, startMs: median(delays) };
}
