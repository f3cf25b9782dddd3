import { findV8Default, setV8Flag } from './v8-flags.ts';

/** The default is 3,000 in Node 22, 10,000 in Node 24, and 16,000 in Node 26. */
const maxDefault = 50_000;

/**
 * Lets V8 fully optimize a function after fewer calls. The path of a request has hundreds of functions that run once
 * per batch or write, so with V8's default they stay in its slower tiers long after the load has begun. Call it after
 * the start. It affects the whole process, so only a program's entry point should call it.
 */
export function optimizeEarly(): void {
  const candidates = Array.from({ length: maxDefault / 1000 }, (_, index) => 1000 * (index + 1));
  findV8Default('invocation-count-for-turbofan', candidates);
  setV8Flag('invocation-count-for-turbofan', 300);
}
