import { setTimeout as sleep } from 'node:timers/promises';

/** Far longer than any wait takes, even on a busy machine, and shorter than the timeout of a test. */
export const deadlineMs = process.env['TEST_SET'] === 'ordinary' ? 20_000 : 120_000;
const pollMs = 20;

/** Waits for a promise, or rejects with a description at the deadline. */
export async function within<Result>(
  limitMs: number,
  problem: string | (() => string),
  promise: Promise<Result>,
): Promise<Result> {
  const { promise: late, reject } = Promise.withResolvers<never>();
  const describe = typeof problem === 'string' ? () => problem : problem;
  const timer = setTimeout(() => reject(new Error(`after ${limitMs} ms: ${describe()}`)), limitMs);
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}

/** Polls until a value is accepted, and returns that value. */
export async function eventually<Value>(
  read: () => Value | Promise<Value>,
  accepts: (value: Value) => boolean,
): Promise<Value> {
  for (const untilMs = performance.now() + deadlineMs; ; await sleep(pollMs)) {
    const value = await read();
    if (accepts(value)) return value;
    if (performance.now() > untilMs) throw new Error(`after ${deadlineMs} ms it is still ${JSON.stringify(value)}`);
  }
}
