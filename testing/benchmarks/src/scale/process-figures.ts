import { readdirSync } from 'node:fs';
import type { BrokerProcesses } from '@streambus-testing/harness';
import { cpuTimeMs, residentBytes } from '../broker/process-usage.ts';

/** What a broker needs while no client asks anything of it. */
export interface IdleFigures {
  readonly residentBytes: number;
  /** Share of one processor. */
  readonly processorShare: number;
  readonly fileDescriptors: number;
}

const observedMs = 5000;

/** Observes idle brokers for five seconds. Each figure is the highest of all brokers. */
export async function measureIdle({ ids, of }: BrokerProcesses): Promise<IdleFigures> {
  const pids = ids.map((id) => of(id).pid);
  const usedBefore = pids.map(cpuTimeMs);
  await new Promise((resolve) => setTimeout(resolve, observedMs));
  const used = pids.map((pid, index) => cpuTimeMs(pid) - (usedBefore[index] ?? Number.NaN));
  return {
    residentBytes: Math.max(...pids.map(residentBytes)),
    processorShare: Math.max(...used) / observedMs,
    fileDescriptors: Math.max(...pids.map(openDescriptors)),
  };
}

/** Resolves when the brokers use less than a tenth of a processor each, or after the time. */
export async function whenIdle(cluster: BrokerProcesses, withinMs: number): Promise<void> {
  const deadline = performance.now() + withinMs;
  while (performance.now() < deadline && (await measureIdle(cluster)).processorShare > 0.1);
}

/** The CPU time that all brokers have used since they were started. */
export function cpuTimeMsOfAll({ ids, of }: BrokerProcesses): number {
  return ids.reduce((sum, id) => sum + cpuTimeMs(of(id).pid), 0);
}

function openDescriptors(pid: number): number {
  try {
    return readdirSync(`/proc/${pid}/fd`).length;
  } catch {
    return Number.NaN;
  }
}
