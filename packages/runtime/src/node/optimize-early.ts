import { setV8Flag } from './v8-flags.ts';

/**
 * Lets V8 optimize a function after fewer calls. The path of a request has hundreds of functions that run once per
 * batch or write, so with V8's defaults they stay in its slower tiers long after the load has begun. Call it after the
 * start, whose code runs only once. It affects the whole process, so only a program's entry point should call it.
 */
export function optimizeEarly(): void {
  setV8Flag('invocation-count-for-maglev', 50);
  setV8Flag('invocation-count-for-turbofan', 100);
  setV8Flag('minimum-invocations-after-ic-update', 30);
}
