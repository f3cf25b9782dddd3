import type { BrokerProcesses } from '@streambus-testing/harness';
import { cpuTimeMsOfAll } from './process-figures.ts';

/** Costs of starting all brokers of a cluster at the same time. */
export interface StartFigures {
  readonly stoppedMs: number;
  /** Until all of them are ready. */
  readonly readyMs: number;
  /** Until one acknowledges a record. */
  readonly firstRecordMs: number;
  /** Of all brokers, until then. */
  readonly processorMs: number;
}

/** Ends all brokers, in order or by SIGKILL, and starts them again. */
export async function restart(
  cluster: BrokerProcesses,
  how: 'stop' | 'kill',
  writeFirstRecord: () => Promise<void>,
): Promise<StartFigures> {
  const { ids, of } = cluster;
  const endedMs = performance.now();
  await Promise.all(ids.map((id) => of(id)[how]()));
  const startedMs = performance.now();
  await Promise.all(ids.map((id) => cluster.start(id)));
  const readyMs = performance.now() - startedMs;
  await writeFirstRecord();
  return {
    stoppedMs: startedMs - endedMs,
    readyMs,
    firstRecordMs: performance.now() - startedMs,
    processorMs: cpuTimeMsOfAll(cluster),
  };
}
