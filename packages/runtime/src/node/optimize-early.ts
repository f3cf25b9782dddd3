import { alignedDelayMs } from '../tools/aligned-delay.ts';
import { nodeClock } from './node-clock.ts';
import { OptimizerSchedule, periodMs } from './optimizer-schedule.ts';
import { realTimers } from './real-timers.ts';
import { type FlagOf, findV8Default, isV8FlagOn, setV8Flag } from './v8-flags.ts';

/** After a period with less CPU time, the next one is longer, and shares its wake-up with other checks. */
const maxIdleCpuMs = 25;
const idlePeriodMs = 1000;

let isStarted = false;

/**
 * Lets V8 fully optimize a function after fewer calls. The path of a request has hundreds of functions that run once
 * per batch or write, so with V8's default they stay in its slower tiers long after the load has begun. While the process
 * is short of CPU time, the compiling is spread over half a minute.
 *
 * Call it after the start. It affects the whole process, so only a program's entry point should call it.
 */
export function optimizeEarly(): void {
  if (isStarted) return;
  isStarted = true;
  // The default is 3,000 in Node 22, 10,000 in Node 24, and 16,000 in Node 26.
  lowerThreshold('invocation-count-for-turbofan', 300, 1000);
  // Without Maglev, as in Node 22, the functions that wait for TurboFan would not be optimized at all.
  const hasMaglev = Reflect.get(process.config.variables, 'v8_enable_maglev') === 1;
  if (!hasMaglev || !('threadCpuUsage' in process) || !isV8FlagOn('turbofan')) return;
  lowerThreshold('invocation-count-for-maglev', 60, 100);
  lowerThreshold('minimum-invocations-after-ic-update', 30, 100);
  scheduleTurboFan();
}

/** @param step - V8's default is one of the first 50 multiples of this */
function lowerThreshold(flag: FlagOf<number>, calls: number, step: number): void {
  const candidates = Array.from({ length: 50 }, (_, index) => step * (index + 1));
  findV8Default(flag, candidates);
  setV8Flag(flag, calls);
}

/** Switches TurboFan on and off. A higher threshold could not be taken back: each function keeps the one that it got. */
function scheduleTurboFan(): void {
  // Otherwise code that Maglev compiles while TurboFan is off would not count its calls, and never be replaced.
  setV8Flag('force-emit-interrupt-budget-checks', true);
  const { setTimeout } = realTimers();
  const schedule = new OptimizerSchedule();
  let totals = readTotals();
  let isOpen = true;
  const setOpen = (value: boolean): void => {
    if (value !== isOpen) setV8Flag('turbofan', value);
    isOpen = value;
  };
  const beginPeriod = (): void => {
    const before = totals;
    totals = readTotals();
    const openMs = schedule.advance(totals.waitingMs - before.waitingMs);
    setOpen(openMs > 0);
    if (schedule.isOver) return;
    const isIdle = totals.cpuMs - before.cpuMs < maxIdleCpuMs;
    if (openMs < periodMs) setTimeout(() => closeFor(periodMs - openMs), openMs).unref();
    else setTimeout(beginPeriod, isIdle ? alignedDelayMs(nodeClock, idlePeriodMs) : periodMs).unref();
  };
  const closeFor = (durationMs: number): void => {
    setOpen(false);
    setTimeout(beginPeriod, durationMs).unref();
  };
  beginPeriod();
}

/** The event loop waits while it is active without running. Unlike the machine's load, that shows a container's limit. */
function readTotals(): { readonly cpuMs: number; readonly waitingMs: number } {
  const { user, system } = process.threadCpuUsage();
  const cpuMs = (user + system) / 1000;
  return { cpuMs, waitingMs: performance.eventLoopUtilization().active - cpuMs };
}
