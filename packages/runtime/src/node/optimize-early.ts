import { OptimizerSchedule, periodMs } from './optimizer-schedule.ts';
import { realTimers } from './real-timers.ts';
import { type FlagOf, findV8Default, isV8FlagOn, setV8Flag } from './v8-flags.ts';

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
  let waitedMs = totalWaitingMs();
  const beginPeriod = (): void => {
    const beforeMs = waitedMs;
    waitedMs = totalWaitingMs();
    const openMs = schedule.advance(waitedMs - beforeMs);
    setV8Flag('turbofan', openMs > 0);
    if (!schedule.isOver)
      setTimeout(openMs < periodMs ? () => closeFor(periodMs - openMs) : beginPeriod, openMs).unref();
  };
  const closeFor = (durationMs: number): void => {
    setV8Flag('turbofan', false);
    setTimeout(beginPeriod, durationMs).unref();
  };
  beginPeriod();
}

/** The time in which the event loop was active without running. Unlike the machine's load, it shows a container's limit. */
function totalWaitingMs(): number {
  const { user, system } = process.threadCpuUsage();
  return performance.eventLoopUtilization().active - (user + system) / 1000;
}
